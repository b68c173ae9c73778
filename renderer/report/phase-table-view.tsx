/** The table of phases in a report. Many phases scroll, and a row unfolds by zone, side and node. */
import { ChevronRight } from "lucide-react";
import { useState } from "react";
import type { PhaseCell, PhaseRow, PhaseTable } from "../../shared/trace/impact/phase-table.ts";
import styles from "./phase-table-view.module.css";

const Cells = ({ cells }: { readonly cells: readonly PhaseCell[] }) =>
  cells.map(({ text, isBad }, column) => (
    <td key={column} data-bad={isBad}>
      {text}
    </td>
  ));

function UnfoldingRow({ label, cells, parts }: PhaseRow) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <tr>
        <th scope="row">
          {parts.length === 0 ? (
            label
          ) : (
            <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
              <ChevronRight aria-hidden />
              {label}
            </button>
          )}
        </th>
        <Cells cells={cells} />
      </tr>
      {isOpen &&
        parts.map((part, place) => (
          <tr key={place} data-part>
            <th scope="row">{part.label}</th>
            <Cells cells={part.cells} />
          </tr>
        ))}
    </>
  );
}

export function PhaseTableView({ table: { columns, rows, notes } }: { readonly table: PhaseTable }) {
  return (
    <div className={styles["phases"]}>
      {/* Its buttons take the focus, so the keyboard can scroll it. */}
      <div>
        <table>
          <thead>
            <tr>
              <td aria-label="Measurement" />
              {columns.map(({ name, from, when, faults }) => (
                <th key={from} scope="col" data-faulty={faults.length > 0}>
                  {name}
                  <small>{when}</small>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <UnfoldingRow key={row.label} {...row} />
            ))}
          </tbody>
        </table>
      </div>
      {notes.map((note) => (
        <p key={note}>{note}</p>
      ))}
    </div>
  );
}
