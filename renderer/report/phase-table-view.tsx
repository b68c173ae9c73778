/** The table of phases in a report. Many phases scroll, and a row unfolds by zone, side and node. */
import type { PhaseTable } from "../../shared/trace/impact/phase-table.ts";
import { PhaseRows } from "../requests/phase-rows.tsx";
import styles from "./phase-table-view.module.css";

/** More may not fit the page, and some systems hide scroll bars. */
const fittingMax = 6;

export function PhaseTableView({ table: { columns, rows, notes } }: { readonly table: PhaseTable }) {
  return (
    <div className={styles["phases"]}>
      {columns.length > fittingMax && <p>{columns.length} phases. The table scrolls sideways.</p>}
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
              <PhaseRows key={row.label} row={row} />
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
