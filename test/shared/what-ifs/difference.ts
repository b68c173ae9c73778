/** Checks that the table of a what-if equals the difference of its two runs, as the readers in ./rows find it. */
import { isDeepStrictEqual as isSame } from "node:util";
import type { TopicKind } from "../../../shared/pictures/slides/what-if/topic.ts";
import { papersAreRight } from "./papers.ts";
import { propertiesAreRight } from "./properties.ts";
import { crashedIn } from "./results.ts";
import { labels, outputs } from "./rows/algorithms.ts";
import {
  clocks,
  crossings,
  heldBack,
  ids,
  orders,
  received,
  shown,
  snapshots,
  timestamps,
} from "./rows/application.ts";
import { beliefs, down, hearings, spreads, verdicts } from "./rows/membership.ts";
import { commits, leaders } from "./rows/raft.ts";
import { type Compared, isUp, mismatch, type RowCheck } from "./rows/reader.ts";
import { bootstraps, copies, exchanges, handovers, hints, readRepairs } from "./rows/replicas.ts";
import { requests } from "./rows/requests.ts";

/** A new kind of row does not compile until it has a check here. */
export const rowChecks: Readonly<Record<TopicKind, RowCheck>> = {
  request: requests,
  property: propertiesAreRight,
  down,
  copies,
  hint: hints,
  "read repair": readRepairs,
  handover: handovers,
  exchange: exchanges,
  bootstrap: bootstraps,
  verdicts,
  belief: beliefs,
  spread: spreads,
  hearing: hearings,
  leaders,
  commit: commits,
  clock: clocks,
  order: orders,
  timestamps,
  snapshot: snapshots,
  crossing: crossings,
  ids,
  shows: shown,
  "holds back": heldBack,
  receives: received,
  result: papersAreRight,
  outputs,
  label: labels,
};

function* differences(compared: Compared): Generator<string> {
  const isGone = (node: string) =>
    crashedIn(compared.runs).includes(node) && !isUp(compared.runs.right, node);
  for (const { topic, left, right, difference } of compared.comparison.rows) {
    const isLate = Math.abs(left.waitedMs! - right.waitedMs!) >= 50;
    const lesser = isSame(left.quorum ?? [], right.quorum ?? []) ? (isLate ? "time" : "none") : "quorum";
    const isLesser =
      difference === "crash"
        ? topic.about.nodes?.every(isGone) === true
        : difference === "staging" && crashedIn(compared.runs).length === 0;
    const said = isLesser ? "value" : difference;
    yield* mismatch(
      `wrong difference: ${topic.name}`,
      said,
      isSame(left.value, right.value) ? lesser : "value",
    );
  }
}

export const tableIsDifference = (compared: Compared): string[] => [
  ...Object.entries(rowChecks).flatMap(([kind, check]) => check(compared, kind as TopicKind)),
  ...compared.comparison.rows
    .filter(({ topic }) => !Object.hasOwn(rowChecks, topic.about.kind))
    .map(({ topic }) => `unchecked row: ${topic.name}`),
  ...differences(compared),
];
