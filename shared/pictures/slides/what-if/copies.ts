/** The topic of what the running nodes hold of a key in the end. */
import type { NodeId } from "../../../ids.ts";
import { listed } from "../../../text/listed.ts";
import { isLocal } from "../../../events/typed.ts";
import { contentOf, contentText, type KeyVersions, type Stored } from "../../../trace/keys/versions.ts";
import { writtenBy } from "./call-events.ts";
import { byNode, nodeWords, type Result, type Runs, type SettledRun, type Topic, upInBoth } from "./topic.ts";
import { listedOr } from "./words.ts";

/** The whole values of these versions, sorted. A deletion has none. Events have only the beginning of a long value. */
export function wholeValues(
  run: SettledRun,
  known: Pick<KeyVersions, "writes" | "reported">,
  dots: readonly string[],
): string[] {
  const valueOf = (dot: string): string | string[] => {
    const content = contentOf(known, dot);
    if (content?.op === "delete") return [];
    const request = known.writes.get(dot)?.request;
    const id = request == null ? undefined : run.eventLog.event(request)?.request;
    return writtenBy(run, id)[0] ?? contentText(content);
  };
  return dots.flatMap(valueOf).sort();
}

const dotsIn = (stored: Stored | undefined): string[] => stored?.versions.map(({ dot }) => dot) ?? [];

/** A node's copy in the end, with the event that has last changed it. Null when the events do not tell the copy. */
export function finalCopy(run: SettledRun, known: KeyVersions, node: NodeId): Result<string[] | null> {
  if (known.unknownAt?.includes(node)) return { value: null };
  const history = known.stored.get(node) ?? [];
  const last = history.findLast(
    (stored, index) =>
      isLocal(stored.event, "discarded") || dotsIn(stored).join() !== dotsIn(history[index - 1]).join(),
  );
  return { value: wholeValues(run, known, dotsIn(history.at(-1))), events: [last?.event] };
}

export function copyTopics(
  runs: Runs,
  key: string,
  held: (run: SettledRun, node: NodeId) => Result<readonly string[] | null>,
): Topic[] {
  const cell = (values: readonly string[] | null): string =>
    values === null ? "an unknown value" : listedOr(values.map(runs.quoted));
  const predicate = (values: readonly string[] | null): string =>
    `holds ${cell(values)} for ${runs.short(key)}`;
  return byNode(runs, upInBoth(runs), held, (nodes) => ({
    about: { kind: "copies", key, nodes },
    name: `${runs.short(key)} at ${listed(nodes)} in the end`,
    cell,
    ...nodeWords(runs, nodes, predicate, "In the end"),
    answers: (event) =>
      event.key === key && nodes.includes(event.node) && isLocal(event, "stored", "discarded"),
  }));
}
