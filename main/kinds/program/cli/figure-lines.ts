/** The figures of a run as small tables. */
import type {
  Figures,
  OperationFigures,
  SetFigures,
} from "../../../../shared/kinds/program/scenario/figures.ts";

/** The first column stands at the left, and numbers at the right. */
function table(head: readonly string[], rows: readonly (readonly (string | number)[])[]): string[] {
  const cells = [head, ...rows.map(([name, ...numbers]) => [`  ${name}`, ...numbers.map(String)])];
  const width = (column: number) =>
    Math.max(column === 0 ? 16 : 10, ...cells.map((row) => row[column]!.length));
  return cells.map((row) =>
    row
      .map((cell, column) => (column === 0 ? cell.padEnd(width(0)) : cell.padStart(width(column))))
      .join("  "),
  );
}

/** Rounds down, so that only a run without any failure shows 1. */
const fraction = ({ count, "ok-count": ok }: OperationFigures): number =>
  Math.floor((1e4 * ok) / count) / 1e4;

export function figureLines({ stats, net, workload }: Figures): string[] {
  if (stats.count === 0 && (net?.servers["msg-count"] ?? 0) === 0) return [];
  return [
    ...(stats.count === 0 ? [] : operationLines(stats)),
    ...(net === null ? [] : messageLines(net)),
    ...(workload === undefined || workload["attempt-count"] === 0 ? [] : setLines(workload)),
  ];
}

function operationLines(stats: Figures["stats"]): string[] {
  const columns = ["count", "ok-count", "fail-count", "info-count"] as const;
  const kinds = Object.entries(stats["by-f"]);
  const rows = kinds.length === 1 ? kinds : [...kinds, ["all", stats] as const];
  return table(
    ["operations", ...columns, "ok-fraction"],
    rows.map(([name, figures]) => [name, ...columns.map((column) => figures[column]), fraction(figures)]),
  );
}

function messageLines(net: NonNullable<Figures["net"]>): string[] {
  const columns = ["send-count", "recv-count", "msg-count"] as const;
  return table(
    ["messages", ...columns, "msgs-per-op"],
    (["clients", "servers", "all"] as const).map((name) => [
      name,
      ...columns.map((column) => net[name][column]),
      net[name]["msgs-per-op"]?.toFixed(2) ?? "-",
    ]),
  );
}

function setLines(set: SetFigures): string[] {
  const counts = (["stable", "lost", "stale", "never-read"] as const).map(
    (name) => `${set[`${name}-count`]} ${name}`,
  );
  const latencies = Object.entries(set["stable-latencies"])
    .sort(([a], [b]) => Number(a) - Number(b))
    .map(([quantile, ms]) => `${quantile}: ${ms} ms`);
  return [
    `values            ${counts.join(", ")}`,
    ...(latencies.length === 0 ? [] : [`stable-latencies  ${latencies.join(", ")}`]),
  ];
}
