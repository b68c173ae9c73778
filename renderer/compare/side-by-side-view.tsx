/** A table of runs side by side, with a bar for each figure. The pale end of a bar is the range over the seeds. */
import { useEffect, useId, useRef } from "react";
import { barWidth, sideBySidePage } from "../../shared/report/side-by-side/page.ts";
import type { Row } from "../../shared/report/side-by-side/rows.ts";
import type { SideBySide } from "../../shared/report/side-by-side/table.ts";
import { saveText } from "../base/host/save.ts";
import { listenOn } from "../base/listen.ts";
import { Button } from "../base/ui/button.tsx";
import styles from "./side-by-side.module.css";

export interface ColumnAction {
  readonly label: string;
  readonly run: () => unknown;
  /** Why it is not possible now. */
  readonly problem?: string | undefined;
}

interface Props {
  readonly table: SideBySide;
  /** They stand below the column. */
  readonly actionsOf: (column: number) => readonly ColumnAction[];
}

/** These keys scroll the table. They must not start the load or move the cursor of the session behind it. */
function keepScrollKeys(event: KeyboardEvent): void {
  if (/^( |Home|End|Page.+|Arrow.+)$/.test(event.key)) event.stopPropagation();
}

export function SideBySideView({
  table: { headline, warning, conditions, columns, sections, notes },
  actionsOf,
}: Props) {
  const id = useId();
  const page = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const ending = new AbortController();
    listenOn(page.current!, ending.signal)("keydown", keepScrollKeys);
    page.current!.focus();
    return () => ending.abort();
  }, []);
  return (
    <div ref={page} tabIndex={-1} className={styles["page"]}>
      <h2 id={id}>{headline}</h2>
      {warning !== null && <p className={styles["warning"]}>{warning}</p>}
      <p>{conditions}</p>
      <table aria-labelledby={id} style={{ maxWidth: `${16 + 20 * columns.length}em` }}>
        <thead>
          <tr>
            <td aria-label="Measurement" />
            {columns.map(({ title, about }, column) => (
              <th key={column} scope="col">
                {title}
                {about !== "" && <small>{about}</small>}
              </th>
            ))}
          </tr>
        </thead>
        {sections.map(({ title, rows }) => (
          <tbody key={title}>
            <tr>
              <th scope="rowgroup" colSpan={columns.length + 1}>
                {title}
              </th>
            </tr>
            {rows.map((row, index) => (
              <FigureRow key={index} {...row} />
            ))}
          </tbody>
        ))}
        <tfoot>
          <tr>
            <td aria-label="Actions" />
            {columns.map(({ title }, column) => (
              <td key={column}>
                {actionsOf(column).map(({ label, run, problem }) => (
                  <button
                    key={label}
                    type="button"
                    aria-label={`${label}: ${title}`}
                    disabled={problem !== undefined}
                    title={problem}
                    onClick={() => run()}
                  >
                    {label}
                  </button>
                ))}
              </td>
            ))}
          </tr>
        </tfoot>
      </table>
      {notes.map((note) => (
        <p key={note}>{note}</p>
      ))}
    </div>
  );
}

function FigureRow({ label, tone, cells }: Row) {
  return (
    <tr data-tone={tone}>
      <th scope="row">{label}</th>
      {cells.map(({ text, bar }, column) => (
        <td key={column}>
          <div>
            {bar === null ? text : <b>{text}</b>}
            {bar !== null && (
              <svg aria-hidden>
                <rect width={barWidth(bar.high)} height="100%" rx={2} opacity={0.4} />
                <rect width={barWidth(bar.low)} height="100%" rx={2} />
              </svg>
            )}
          </div>
        </td>
      ))}
    </tr>
  );
}

export function ExportButton({ table, name }: { readonly table: SideBySide; readonly name: string }) {
  return <Button onClick={() => saveText(sideBySidePage(table), `${name}.html`)}>Export as a page</Button>;
}
