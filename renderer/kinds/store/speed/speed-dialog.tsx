import {
  measuredConsistencies,
  speedPlanSchema,
  type SpeedRow,
  speedSetting,
  throughputClients,
} from "../../../../shared/contract/speed.ts";
import type { WindowCommand } from "../../../base/commands.ts";
import { refusalOf } from "../../../base/joined.ts";
import { closeOverlay, useLab } from "../../../base/store.ts";
import { Button } from "../../../base/ui/button.tsx";
import { Dialog } from "../../../base/ui/dialog.tsx";
import { duration, groupedCount, plural } from "../../../base/format.ts";
import { Bar } from "../../../scenarios/bar.tsx";
import styles from "./speed.module.css";

export const speedCommand: WindowCommand = {
  id: "speed",
  needsInstall: true,
  title: "Benchmark cluster sizes…",
  group: "Cluster",
  keywords: "measure one node against several latency throughput chart",
  live: true,
  refusal: ({ lab }) => refusalOf(lab, ["speed.start"]),
  run: (state) => state.openOverlay("store.speed"),
};

const plan = speedPlanSchema.parse({});

/** Starts the measurement, and draws its bars as they arrive. It goes on while the dialog is closed. */
export function SpeedDialog() {
  const speed = useLab(({ lab }) => lab?.studio.speed);
  const run = useLab((state) => state.run);
  const { nodes = plan.nodes, rows = [], status, words } = speed ?? {};
  const isRunning = status === "running";
  const button = (
    <Button
      data-focus
      variant={isRunning ? "plain" : "primary"}
      onClick={() => void (isRunning ? run("speed.cancel", {}) : run("speed.start", plan))}
    >
      {isRunning ? "Cancel" : status === undefined ? "Measure" : "Measure again"}
    </Button>
  );
  return (
    <Dialog title="Benchmark of cluster sizes" size="large" onClose={closeOverlay} actions={button}>
      <div className={styles["speed"]}>
        <p>{speedSetting}</p>
        <Chart nodes={nodes} rows={rows} />
        {isRunning && (
          <Bar
            label="Measurements done"
            value={rows.length}
            max={nodes.length * measuredConsistencies.length}
          />
        )}
        <output data-status={status}>
          {words ??
            "It starts clusters of its own, at real speed, and takes about a minute. Other work on this machine makes the measurements worse."}
        </output>
      </div>
    </Dialog>
  );
}

/** A table whose cells are bars, so that screen readers get the same figures. */
function Chart({ nodes, rows }: { readonly nodes: readonly number[]; readonly rows: readonly SpeedRow[] }) {
  const bar = (row: SpeedRow, field: "medianMs" | "writesPerSecond") => (
    <span
      className={styles["bar"]}
      data-consistency={row.consistency}
      style={{ width: `${(55 * row[field]) / (Math.max(...rows.map((each) => each[field])) || 1)}%` }}
    />
  );
  return (
    <table aria-label="Latency and throughput">
      <thead>
        <tr>
          <th scope="col" colSpan={2} className={styles["cluster"]}>
            Cluster
          </th>
          <th scope="col">
            Latency <small>1 client; median (99th percentile)</small>
          </th>
          <th scope="col">
            Throughput <small>{throughputClients} clients; writes a second</small>
          </th>
        </tr>
      </thead>
      {nodes.map((count) => (
        <tbody key={count}>
          {measuredConsistencies.map((consistency, place, { length }) => {
            const row = rows.find((each) => each.nodes === count && each.consistency === consistency);
            return (
              <tr key={consistency}>
                {place === 0 && (
                  <th scope="rowgroup" rowSpan={length}>
                    {plural(count, "node")}
                  </th>
                )}
                <td>{consistency}</td>
                {row === undefined ? (
                  <td colSpan={2}>
                    <small>not measured yet</small>
                  </td>
                ) : (
                  <>
                    <td>
                      {bar(row, "medianMs")} {duration(row.medianMs)} <small>({duration(row.p99Ms)})</small>
                    </td>
                    <td>
                      {bar(row, "writesPerSecond")} {groupedCount(row.writesPerSecond)}{" "}
                      {row.failed > 0 && <small>({groupedCount(row.failed)} failed)</small>}
                    </td>
                  </>
                )}
              </tr>
            );
          })}
        </tbody>
      ))}
    </table>
  );
}
