/** The expectation `figures`: limits on the messages and the latencies of programs, as exercises set them. */
import { countsIn } from "../counts.ts";
import { listed } from "../../../text/listed.ts";
import { asSentence } from "../../../text/phrases.ts";
import { type Judge, perSubject, result, type Subject } from "../../../scenario/expectations/subject.ts";
import { programSettingsOf } from "./cluster.ts";
import { type Figures, figuresOf } from "./figures.ts";
import { historyOf } from "../../../scenario/workload/history.ts";

interface Limit {
  readonly name: string;
  readonly unit: string;
  of(figures: Figures): number | null | undefined;
}

const limits = {
  msgsPerOp: { name: "the servers' msgs-per-op", unit: "", of: ({ net }) => net?.servers["msgs-per-op"] },
  stableMedian: {
    name: "the median stable latency",
    unit: " ms",
    of: ({ workload }) => workload?.["stable-latencies"]["0.5"],
  },
  stableLatency: {
    name: "the longest stable latency",
    unit: " ms",
    of: ({ workload }) => workload?.["stable-latencies"]["1"],
  },
} satisfies Record<string, Limit>;

const figuresIn = perSubject((subject: Subject) => {
  const { workload } = programSettingsOf(subject.scenario.cluster);
  return figuresOf(workload, historyOf(subject.record, subject.client), countsIn(subject.record.final));
});

export const judgeFigures: Judge<"figures"> = (wanted, subject) => {
  const rows = Object.entries(limits).flatMap(([field, limit]) => {
    const most = wanted[field as keyof typeof limits];
    return most === undefined ? [] : [{ ...limit, most, value: limit.of(figuresIn(subject)) ?? null }];
  });
  const words = listed(rows.map(({ name, most, unit }) => `${name} is at most ${most}${unit}`));
  const found = rows.map(({ name, unit, value, most }) => {
    if (value === null) return asSentence(`${name} could not be measured`);
    const place = value > most ? "over" : "within";
    return asSentence(
      `${name} is ${Number(value.toFixed(2))}${unit}, which is ${place} the limit of ${most}${unit}`,
    );
  });
  const isOver = rows.some(({ value, most }) => value !== null && value > most);
  const isKnown = rows.every(({ value }) => value !== null);
  return result(words, isOver ? "violated" : isKnown ? "holds" : "unknown", found.join(" "));
};
