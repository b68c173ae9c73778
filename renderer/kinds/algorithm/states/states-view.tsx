/** The states of all nodes of an algorithm at one moment, side by side. */
import { Table2 } from "lucide-react";
import { type RefObject, useEffect } from "react";
import type { NodeId } from "../../../../shared/ids.ts";
import { isSameJson } from "../../../../shared/text/canonical.ts";
import {
  nodeAt,
  type NodeAt,
  type Snapshot,
  snapshotBefore,
} from "../../../../shared/kinds/algorithm/trace/states.ts";
import { inOwnOrder } from "../../../../shared/trace/cluster.ts";
import type { Detail, Json } from "../../../../shared/events/event.ts";
import { timeOrder } from "../../../../shared/trace/event-log.ts";
import { valueText } from "../../../../shared/trace/words/words.ts";
import { useNodeColours } from "../../../base/colours.ts";
import { Aloud } from "../../../base/ui/aloud.tsx";
import { EmptyState } from "../../../base/ui/empty-state.tsx";
import { useScrollFocus } from "../../../base/ui/use-scroll-focus.ts";
import { Standing, Value } from "./parts.tsx";
import styles from "./states.module.css";
import { type Moment, useMoment } from "../../../base/use-moment.ts";

const nodesAt = ({ eventLog, upTo }: Moment): NodeAt[] =>
  inOwnOrder<NodeId>(eventLog, eventLog.lanes).map((node) => nodeAt(eventLog, node, upTo));

type Part = "state" | "disk";

interface Column extends NodeAt {
  /** Its state before its last change. */
  readonly before: Snapshot | null;
  /** Whether its last change is the latest of all. */
  readonly isLatest: boolean;
}

export function StatesSubtitle() {
  const { upTo } = useMoment();
  return typeof upTo === "object" && upTo !== null ? "after the selected step" : "the last change is marked";
}

export function StatesView(props: { readonly isLarge?: boolean; readonly isInColumn?: boolean }) {
  const { isLarge = false, isInColumn = false } = props;
  const moment = useMoment();
  const box = useScrollFocus<HTMLDivElement>();
  const colourOf = useNodeColours();
  const nodes = nodesAt(moment);
  const latest = nodes
    .flatMap(({ snapshot }) => snapshot?.event ?? [])
    .sort(timeOrder)
    .at(-1);
  const columns = nodes.map((node): Column => ({
    ...node,
    before: node.snapshot && snapshotBefore(moment.eventLog, node.snapshot),
    isLatest: node.snapshot?.event === latest,
  }));
  useChangeInSight(box, latest?.id);
  const rowsOf = (part: Part) =>
    [...new Set(nodes.flatMap(({ snapshot }) => Object.keys(snapshot?.[part] ?? {})))].map((name) => (
      <tr key={`${part} ${name}`}>
        <th scope="row">
          {part === "disk" && <span className={styles["absent"]}>disk.</span>}
          {name}
        </th>
        {columns.map((column) => (
          <Cell key={column.node} {...{ column, part, name, isLarge }} />
        ))}
      </tr>
    ));
  return (
    <div ref={box} className={styles["scrolled"]} data-large={isLarge} data-in-column={isInColumn}>
      {latest === undefined ? (
        <EmptyState icon={Table2} title="The state of each node appears here when it has started" />
      ) : (
        <table className={styles["table"]} aria-label="States of the nodes">
          <thead>
            <tr>
              <th scope="col">
                <Aloud>Field</Aloud>
              </th>
              {columns.map((column) => (
                <th key={column.node} scope="col">
                  <span className={styles["head"]}>
                    <i style={{ background: colourOf(column.node).strong }} />
                    {column.node} <Standing {...column} />
                  </span>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>{[...rowsOf("state"), ...rowsOf("disk")]}</tbody>
        </table>
      )}
    </div>
  );
}

/** Only the table is scrolled: `scrollIntoView` would move the window around it too. */
function useChangeInSight(box: RefObject<HTMLDivElement | null>, change: number | undefined): void {
  useEffect(() => {
    const [frame, cell] = [box.current, box.current?.querySelector('[data-changed="latest"]')];
    if (change === undefined || !frame || !cell || frame.matches(":hover")) return;
    const [outer, inner] = [frame.getBoundingClientRect(), cell.getBoundingClientRect()];
    const top = outer.top + (frame.querySelector("thead")?.offsetHeight ?? 0);
    frame.scrollTop += inner.top < top ? inner.top - top : Math.max(0, inner.bottom - outer.bottom);
  }, [box, change]);
}

const fieldOf = (fields: Detail | undefined, name: string): Json | undefined =>
  fields !== undefined && Object.hasOwn(fields, name) ? fields[name] : undefined;

function Cell(props: {
  readonly column: Column;
  readonly part: Part;
  readonly name: string;
  readonly isLarge: boolean;
}) {
  const { column, part, name, isLarge } = props;
  const [value, was] = [fieldOf(column.snapshot?.[part], name), fieldOf(column.before?.[part], name)];
  if (column.snapshot === null || (column.isDown && part === "state"))
    return <td className={styles["absent"]}>–</td>;
  const isChanged = column.before !== null && !column.isDown && !isSameJson(was, value);
  return (
    <td
      data-changed={isChanged ? (column.isLatest ? "latest" : "own") : undefined}
      title={isChanged && was !== undefined ? `Before: ${valueText(was).slice(0, 200)}` : undefined}
    >
      <Value of={value} most={isLarge ? 600 : 60} />
      {isChanged && column.isLatest && <Aloud>, just changed</Aloud>}
    </td>
  );
}
