import { useEffect, useMemo, useRef } from "react";
import { isStep, type Row, rowsOfKind, type Side, sides } from "../../shared/trace/compare/comparison.ts";
import { valuesOf } from "../../shared/trace/compare/likeness.ts";
import { sentenceOf } from "../../shared/trace/words/sentences.ts";
import { Aloud } from "../base/ui/aloud.tsx";
import { Link } from "../base/ui/event-parts.tsx";
import { ScrollPart } from "../base/ui/scroll-part.tsx";
import { Sign } from "../base/ui/sign.tsx";
import { plural } from "../base/format.ts";
import styles from "./compare.module.css";
import { type Shown, useComparing } from "./comparing.ts";

/** Rows that are drawn before and after the chosen one. */
const reach = 100;
const choose = (row: Row) => useComparing.setState({ row });

/**
 * The differences of the chosen kind, step by step. Without a kind, all events of both runs: in one column up to the
 * first difference, and in two from there on.
 */
export function RowTable({ shown }: { readonly shown: Shown }) {
  const { comparison } = shown;
  const { row: chosen, kind } = useComparing();
  const rows = useMemo(() => rowsOfKind(comparison, kind), [comparison, kind]);
  const joined = kind === null ? comparison.joined : 0;
  // An event that was chosen on a timeline may be of another kind.
  const place = chosen === null ? 0 : Math.max(0, rows.indexOf(chosen));
  const [start, end] = [Math.max(0, place - reach), place + reach];
  const current = useRef<HTMLTableRowElement>(null);
  useEffect(() => {
    if (chosen !== null) current.current?.scrollIntoView({ block: "center" });
  }, [chosen]);
  return (
    <ScrollPart label="Events of both runs" className={styles["rows"]}>
      {start > 0 && <Link onClick={() => choose(rows[start - 1]!)}>{plural(start, "earlier event")}</Link>}
      <table>
        <thead>
          <tr>
            {sides.map((side) => (
              <th key={side}>
                <Aloud>{shown.runs[side].title}</Aloud>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.slice(start, end).map((row, index) => {
            const beginsStep = isStep((row.left ?? row.right)!);
            const isJoined = start + index < joined || (beginsStep && row.how === "same");
            return (
              <tr
                key={start + index}
                ref={row === chosen ? current : null}
                aria-current={row === chosen}
                data-how={beginsStep && kind !== null && kind !== "lab" ? "same" : row.how}
                data-step={beginsStep}
              >
                {sides.slice(0, isJoined ? 1 : 2).map((side) => (
                  <td key={side} colSpan={isJoined ? 2 : 1}>
                    <Cell shown={shown} row={row} side={side} isChosen={row === rows[place]} />
                  </td>
                ))}
              </tr>
            );
          })}
        </tbody>
      </table>
      {end < rows.length && (
        <Link onClick={() => choose(rows[end]!)}>{plural(rows.length - end, "later event")}</Link>
      )}
    </ScrollPart>
  );
}

function Cell(props: {
  readonly shown: Shown;
  readonly row: Row;
  readonly side: Side;
  readonly isChosen: boolean;
}) {
  const { shown, row, side } = props;
  const event = row[side];
  if (event === null) return null;
  const sentences = sides.map((each) => row[each] && sentenceOf(row[each], shown.runs[each].eventLog));
  // The sentence about an answer has all that the client was told.
  const values = row.kind === "answers" && sentences[0] !== sentences[1] ? [] : valuesOf(row.changes, side);
  return (
    <button type="button" tabIndex={props.isChosen ? 0 : -1} onClick={() => choose(row)}>
      <Sign op={event.op} />
      <span>
        {sentenceOf(event, shown.runs[side].eventLog)}
        {values.length > 0 && <code>{values.join(", ")}</code>}
      </span>
      {row.how !== "same" && <small>{row.how.startsWith("only") ? "only here" : row.how}</small>}
    </button>
  );
}
