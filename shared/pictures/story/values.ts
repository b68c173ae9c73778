/** The versions of the followed key: their words and colours, and which node held which of them when. */
import type { Key, NodeId, RequestId, TimeMs } from "../../ids.ts";
import { memoise } from "../../memoise.ts";
import { copiesAt, keyPast } from "../../trace/store/copies.ts";
import { number, text } from "../../trace/detail.ts";
import type { RecordedEvent } from "../../trace/event.ts";
import { type History, lowerBound, timeOrder } from "../../trace/history.ts";
import { numberIn } from "../../trace/store/raft/state.ts";
import { strongVersions } from "../../trace/store/raft/versions.ts";
import { eventsOfKey, inTime } from "../../trace/subjects.ts";
import { listOf } from "../../trace/event-list.ts";
import { tonesInTurn, valueTones } from "./tones.ts";
import type { Value } from "./types.ts";
import { valueWords } from "./labels.ts";

/** From this event on, a node held these versions. */
interface Change {
  readonly event: RecordedEvent;
  readonly values: readonly Value[];
}

export interface Values {
  /** By node, oldest first. */
  readonly changes: ReadonlyMap<NodeId, readonly Change[]>;
  /** The version that a client's request wrote. */
  readonly written: ReadonlyMap<RequestId, Value>;
  /** True for a key that Raft keeps. */
  readonly isStrong?: boolean;
  /** The version that this event stored, kept for another node, or discarded. */
  at(event: RecordedEvent): Value | null;
}

export const noValues: Values = { changes: new Map(), written: new Map(), at: () => null };

/** `newFrom`: see `Chosen`. */
export function valuesOf(
  history: History,
  key: Key,
  until: TimeMs | null,
  newFrom: RecordedEvent | null = null,
): Values {
  const isStrong = eventsOfKey(history, key).findLast(({ name }) => name === "request")?.detail?.[
    "consistency"
  ];
  return isStrong === "strong"
    ? { ...strongValues(history, key, until, newFrom), isStrong: true }
    : eventualValues(history, key, until, newFrom);
}

/** What the node of this event held just then. */
export function heldAt({ changes }: Values, event: RecordedEvent): readonly Value[] {
  const own = changes.get(event.node) ?? [];
  return own[lowerBound(own, (change) => timeOrder(change.event, event) <= 0) - 1]?.values ?? [];
}

function eventualValues(
  history: History,
  key: Key,
  until: TimeMs | null,
  newFrom: RecordedEvent | null,
): Values {
  const copies = copiesAt(history, key, until);
  const writes = [...copies.writes.values()].sort((a, b) => a.at - b.at);
  const isNew = ({ request }: (typeof writes)[number]) => (request ?? 0) > newFrom!.id;
  // On a slide, a value that is written twice has the same colour both times.
  const inTurn = tonesInTurn(
    newFrom === null ? [] : [...new Set(writes.filter(isNew).map(({ value }) => value ?? ""))],
  );
  const toneOf =
    newFrom === null ? valueTones(copies) : (dot: string) => inTurn(copies.writes.get(dot)?.value ?? "");
  const values = new Map<string, Value>();
  const valueOf = (dot: string): Value => {
    if (!values.has(dot)) {
      const write = copies.writes.get(dot);
      const digest = text(history.event(write?.request ?? 0)?.detail?.["digest"]);
      const words = write?.op === "delete" ? "deleted" : valueWords(write?.value ?? digest);
      values.set(dot, {
        id: dot,
        text: words,
        tone: toneOf(dot),
        ...(write?.op === "delete" && { isTombstone: true }),
      });
    }
    return values.get(dot)!;
  };
  const order = (dot: string) => copies.writes.get(dot)?.at ?? 0;
  const changes = new Map<NodeId, Change[]>();
  for (const [node, held] of keyPast(history, key, until).held)
    changes.set(
      node,
      held.map(({ event, versions }) => ({
        event,
        values: versions
          .map(({ dot }) => dot)
          .sort((a, b) => order(a) - order(b))
          .map(valueOf),
      })),
    );
  const written = new Map<RequestId, Value>();
  for (const { dot, request } of copies.writes.values()) {
    const id = history.event(request ?? 0)?.request;
    if (id !== undefined) written.set(id, valueOf(dot));
  }
  return {
    changes,
    written,
    at({ name, key: its, detail }) {
      if (its !== key) return null;
      const dots = detail?.["dots"];
      if (name === "hint-kept") return Array.isArray(dots) ? valueOf(String(dots.at(-1))) : null;
      const dot = name === "stored" || name === "discarded" ? text(detail?.["dot"]) : null;
      return dot === null ? null : valueOf(dot);
    },
  };
}

const logsIn = memoise((history: History) =>
  listOf(history, ({ name, detail }) => name === "raft-log" && detail?.["reason"] !== "compacted"),
);

function strongValues(
  history: History,
  key: Key,
  until: TimeMs | null,
  newFrom: RecordedEvent | null,
): Values {
  const versions = strongVersions(history, key, until);
  const written = new Map<RequestId, Value>();
  const coloured =
    newFrom === null ? versions.slice(-1) : versions.filter(({ event }) => timeOrder(newFrom, event) < 0);
  const toneOf = tonesInTurn(coloured.map(({ request }) => request));
  for (const version of versions) {
    const tone = toneOf(version.request);
    const words = version.value === null ? "deleted" : valueWords(version.value);
    written.set(version.request, { id: String(version.index), text: words, tone });
  }
  const at = ({ name, detail }: RecordedEvent): Value | null => {
    const value = name === "raft-apply" ? written.get(text(detail?.["request"]) as RequestId) : undefined;
    return value?.id === String(number(detail?.["index"])) ? value : null;
  };
  const applied = eventsOfKey(history, key).filter((event) => at(event) !== null);
  // A start or a snapshot replaces the whole log. The node then holds what is committed in the new one.
  const group = versions[0]?.event.detail?.["group"];
  const replaced = logsIn(history)().filter(({ detail }) => detail?.["group"] === group);
  const heldAfter = (event: RecordedEvent): Value | null => {
    if (event.name !== "raft-log") return at(event);
    const [charter, commit, base] = [
      text(event.detail?.["charter"]),
      numberIn(event, "commit"),
      numberIn(event, "base"),
    ];
    const version = versions.findLast((each) => each.index <= (each.charter === charter ? commit : base));
    return (version && written.get(version.request)) ?? null;
  };
  const changes = new Map<NodeId, Change[]>();
  const all = inTime(applied, replaced).filter((event) => event.at <= (until ?? Infinity));
  for (const [node, events] of Map.groupBy(all, (event) => event.node))
    changes.set(
      node,
      events.map((event) => ({ event, values: [heldAfter(event)].filter((value) => value !== null) })),
    );
  return { changes, written, at };
}
