/** The tables of a report: its evidence, its latencies and its errors. */
import type { ReactNode } from "react";
import { describeError } from "../../shared/checks/evidence/error-counts.ts";
import { labelled, msText, requestRows, shownLatencies } from "../../shared/report/timing.ts";
import type { Report, Timing } from "../../shared/report/types.ts";
import { capitalised } from "../../shared/text/phrases.ts";
import styles from "./report.module.css";

export function Section({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <section aria-label={title}>
      <h2>{title}</h2>
      {children}
    </section>
  );
}

export function EvidenceSection({
  report: { evidence, timing, faults, warnings, figures },
}: {
  readonly report: Report;
}) {
  const rows = [
    ...requestRows(timing),
    ...evidence.flat(),
    ...labelled("effects", faults),
    ...labelled("warnings", warnings),
  ];
  if (rows.length + figures.length === 0) return null;
  return (
    <Section title="Evidence">
      <dl className={styles["rows"]}>
        {rows.map(([label, text], index) => (
          <div key={index}>
            <dt>{capitalised(label)}</dt>
            <dd>{text}</dd>
          </div>
        ))}
      </dl>
      {figures.length > 0 && <pre>{figures.join("\n")}</pre>}
    </Section>
  );
}

const rowsMax = 30;

function Table(props: {
  readonly caption: string;
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
}) {
  const { caption, head, rows } = props;
  if (rows.length === 0) return null;
  return (
    <table>
      <caption>
        {caption}
        {rows.length > rowsMax && `: the ${rowsMax} most frequent of ${rows.length}`}
      </caption>
      <thead>
        <tr>
          {head.map((name) => (
            <th key={name}>{name}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.slice(0, rowsMax).map((cells, index) => (
          <tr key={index}>
            {cells.map((cell, column) => (
              <td key={column}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

const outcomeWords = { fail: "did not happen", unknown: "may have happened" };

export function TimingTables({ timing }: { readonly timing: Timing }) {
  const hasAttempts = timing.requests !== undefined;
  return (
    <div className={styles["tables"]}>
      <Table
        caption={
          hasAttempts
            ? "Latency of successful requests, including retries"
            : "Latency of successful operations"
        }
        head={["Operation", "Count", "Median", "95 %", "99 %", "Slowest"]}
        rows={shownLatencies(timing).map(({ f, count, median, p95, p99, max }) => [
          f,
          String(count),
          ...[median, p95, p99, max].map(msText),
        ])}
      />
      <Table
        caption={hasAttempts ? "Errors of attempts" : "Errors"}
        head={["Operation", "Count", "Error", "Outcome"]}
        rows={timing.errors.map((each) => [
          each.f,
          String(each.count),
          describeError(each),
          outcomeWords[each.outcome],
        ])}
      />
    </div>
  );
}
