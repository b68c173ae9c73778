/** The numbers that a node has compared. A decisive one has a frame and bold type, beside its colour. */
import { useLayoutEffect, useState } from "react";
import type { Key } from "../../shared/ids.ts";
import { valueLabel } from "../../shared/pictures/story/labels.ts";
import type { Compared } from "../../shared/trace/decisions/decision.ts";
import { colourOf } from "../base/colours.ts";
import { Aloud } from "../base/ui/aloud.tsx";
import { useScrollFocus } from "../base/ui/use-scroll-focus.ts";
import { useSteadyModel } from "../base/use-steady-model.ts";
import { useCopies, useShownKeys } from "../cluster/use-copies.ts";
import { toneOf } from "../waiting/message-chips.ts";
import styles from "./compared-table.module.css";
import { NodeHeading } from "./node-heading.tsx";
import type { Comparison } from "../../shared/explain/explanation.ts";
import { cx } from "../base/ui/cx.ts";
import { WholeNames } from "../base/ui/whole-names.tsx";
import { comparisonAt } from "../../shared/explain/causes/comparison.ts";
import { useLab } from "../base/store.ts";
import { labelledTable } from "../../shared/trace/keys/actor-labels.ts";
import { useSize } from "../base/ui/use-size.ts";
import { withBriefValues } from "../../shared/events/traced-value.ts";

interface Props {
  readonly compared: Compared;
  readonly about: Key | undefined;
  readonly className?: string | undefined;
  /** Further columns continue in a table below. Without it, they scroll. */
  readonly columnsMax?: number;
}

/** With more columns than this, the headings are the nodes' short names. */
const wholeNamesMax = 3;

export function ComparedTable({ compared, about, className, columnsMax = Infinity }: Props) {
  const eventLog = useLab((state) => state.eventLog);
  const { title, columns, rows } = labelledTable(eventLog, compared);
  const [shown] = useCopies(useSteadyModel(), useShownKeys());
  // A step of Raft names no key.
  const key = about ?? shown?.key;
  const nodes = columns.flatMap((column) => ("node" in column ? column.node : []));
  const parts = Math.max(1, Math.ceil(columns.length / columnsMax));
  const width = Math.ceil(columns.length / parts);
  const starts = Array.from({ length: parts }, (_, part) => part * width);
  return (
    <div ref={useScrollFocus<HTMLDivElement>()} className={cx(styles["compared"], className)}>
      {starts.map((start) => (
        <table key={start}>
          <thead>
            <tr>
              <th scope="col">{title}</th>
              {columns.slice(start, start + width).map((column, index) =>
                "node" in column ? (
                  <NodeHeading
                    key={index}
                    node={column.node}
                    among={nodes}
                    isWhole={columns.length <= wholeNamesMax}
                  />
                ) : (
                  <th key={index} scope="col">
                    {column.name}
                  </th>
                ),
              )}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ role, value, dot, cells }, index) => {
              const isOfKey = key !== undefined && value !== undefined;
              const { strong, soft } = colourOf(
                isOfKey
                  ? toneOf(shown, { key, ...(dot !== undefined && { dot }), content: { op: "put", value } })
                  : "value-old",
              );
              const look = { color: strong, background: soft };
              return (
                <tr key={index}>
                  <th scope="row">
                    {role}{" "}
                    {value !== undefined && (
                      <span className={styles["value"]} style={look} title={value}>
                        {valueLabel(value, Infinity)}
                      </span>
                    )}
                  </th>
                  {cells.slice(start, start + width).map(({ text, isDecisive }, column) => (
                    <td key={column}>
                      {isDecisive ? (
                        <b style={look}>
                          {text}
                          <Aloud>, decisive</Aloud>
                        </b>
                      ) : (
                        text
                      )}
                    </td>
                  ))}
                </tr>
              );
            })}
          </tbody>
        </table>
      ))}
    </div>
  );
}

/** The table of an explanation, with what follows from it. Columns that do not fit continue below. */
export function ComparisonView(props: { readonly comparison: Comparison }) {
  const eventLog = useLab((state) => state.eventLog);
  const { at } = useSteadyModel();
  const comparison = comparisonAt(eventLog, props.comparison, at);
  const [box, size] = useSize<HTMLDivElement>();
  const basis = JSON.stringify([size?.width, comparison.columns, comparison.rows]);
  const [fit, setFit] = useState({ basis, columnsMax: comparison.columns.length });
  const columnsMax = fit.basis === basis ? fit.columnsMax : comparison.columns.length;
  useLayoutEffect(() => {
    const { scrollWidth, clientWidth } = box.current!.firstElementChild!;
    if (scrollWidth > clientWidth && columnsMax > 1) setFit({ basis, columnsMax: columnsMax - 1 });
  }, [box, basis, columnsMax]);
  return (
    <div ref={box} className={styles["comparison"]} data-part="comparison">
      <ComparedTable compared={comparison} about={comparison.key} columnsMax={columnsMax} />
      <p>
        <WholeNames text={withBriefValues(comparison.conclusion)} />
      </p>
    </div>
  );
}
