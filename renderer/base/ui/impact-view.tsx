/** What the clients saw before, during and after a fault. The outline and a run's report show it. */
import type { ImpactTable } from "../../../shared/trace/impact/table.ts";
import styles from "./impact-view.module.css";

export function ImpactView({ table: { headline, columns, rows, notes } }: { readonly table: ImpactTable }) {
  return (
    <div className={styles["impact"]}>
      <table>
        <caption>{headline}</caption>
        <thead>
          <tr>
            <td aria-label="Measurement" />
            {columns.map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ label, isPart, cells }, place) => (
            <tr key={`${place} ${label}`}>
              <th scope="row" data-part={isPart}>
                {label}
              </th>
              {cells.map(({ text, isBad }, index) => (
                <td key={columns[index]} data-bad={isBad}>
                  {text}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {notes.map((note) => (
        <p key={note}>{note}</p>
      ))}
    </div>
  );
}
