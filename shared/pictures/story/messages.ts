/** The arrows between the marks of a story, and the messages that did not arrive. */
import type { NodeId } from "../../ids.ts";
import { clusterIn, isStore } from "../../trace/cluster.ts";
import { text } from "../../trace/detail.ts";
import type { RecordedEvent } from "../../trace/event.ts";
import { hiddenEnd } from "../../trace/gaps.ts";
import { type History, naturalOrder } from "../../trace/history.ts";
import { isWritten } from "../../trace/imported.ts";
import { isReply, requestOf } from "../../trace/requests.ts";
import { runsAlgorithm } from "../../kinds/algorithm/trace/session.ts";
import type { Chosen } from "./chosen.ts";
import type { Arrow, Mark, Stub, Value } from "./types.ts";
import { heldAt, type Values } from "./values.ts";
import { messageLabel, nameLabel, readValues } from "./labels.ts";
import { writtenMessageLabel } from "./written.ts";
import { meetsCut, messageWords } from "../../kinds/algorithm/story/messages.ts";
import { runsProgram } from "../../kinds/program/trace/session.ts";
import { programMessageWords } from "../../kinds/program/story/meaning.ts";
import { isHeld, runsSystem } from "../../kinds/system/trace/session.ts";
import { systemMessageWords } from "../../kinds/system/story/meaning.ts";

/** The messages that take a client's value to the replicas. */
const ofWrite: ReadonlySet<string> = new Set(["FORWARD", "REPLICATE", "PROPOSE", "APPEND"]);

export function carriedBy(send: RecordedEvent, values: Pick<Values, "written" | "carried">): Value | null {
  const request = requestOf(send);
  if (request !== undefined && ofWrite.has(send.name)) return values.written.get(request) ?? null;
  return values.carried?.(send) ?? null;
}

/** A message of a kind that the story has no words for goes by its own name. */
export function namedArrow(send: RecordedEvent, from: Mark, to: Mark, values: Values): Arrow {
  const value = carriedBy(send, values);
  return { from, to, value, label: `${nameLabel(send)} ${value?.text ?? ""}`.trim() };
}

/** A message of the store. `key`: the key that `values` are of. */
export function arrowOf(
  send: RecordedEvent,
  from: Mark,
  to: Mark,
  values: Values,
  key: string | null,
): Arrow {
  if (send.name === "READ_REPLY" && send.key === key) {
    const held = heldAt(values, send);
    const label = held.length === 0 || held.length > 2 ? null : held.map((value) => value.text).join(", ");
    return { from, to, value: held.length === 1 ? held[0]! : null, label };
  }
  if (send.name === "FORWARD_REPLY" && send.op === "get" && send.key === key) {
    const [read, ...others] = readValues(to.events.find(isReply) ?? send) ?? [];
    const value =
      heldAt(values, send).find(({ text: phrase }) => phrase === read && others.length === 0) ?? null;
    return { from, to, value, label: value?.text ?? null };
  }
  const isCarried = to.kind !== "write" && send.op !== "consensus" && to.value !== null;
  const value = isCarried ? to.value : carriedBy(send, values);
  // A repair that changes nothing is not worth a word.
  return { from, to, value, label: value === null && send.name !== "TELL" ? null : messageLabel(send) };
}

/** The chosen sends of a mark that have no arrow, grouped by what became of them. */
export function stubsOf(
  history: History,
  from: Mark,
  sends: readonly RecordedEvent[],
  values: Values,
  chosen: Pick<Chosen, "until" | "hides">,
): Stub[] {
  const until = chosen.until ?? Infinity;
  const isAlgorithm = runsAlgorithm(history);
  const fates = sends.flatMap((send): { send: RecordedEvent; event: RecordedEvent; fate: Stub["fate"] }[] => {
    if (send.message === undefined || send.peer === undefined) return [];
    const arrival = history.receives(send.message).find(({ at }) => at <= until);
    const lost = history.lost(send.message);
    const isLost = lost !== undefined && lost.at <= until;
    if (isHeld(send) && !isLost && (arrival === undefined || chosen.hides?.(arrival) === true))
      return [{ send, event: send, fate: "held" }];
    if (arrival !== undefined) return [];
    if (hiddenEnd(history, send) !== null) return [{ send, event: send, fate: "unknown" }];
    if (!isLost)
      return [{ send, event: send, fate: isAlgorithm && meetsCut(history, send) ? "held" : "under way" }];
    return [{ send, event: lost, fate: text(lost.detail?.["reason"]) === "blocked" ? "cut" : "lost" }];
  });
  // One step of an algorithm or a program may say different things to different nodes.
  const wordsOf = isAlgorithm
    ? messageWords
    : runsProgram(history)
      ? programMessageWords
      : runsSystem(history)
        ? systemMessageWords
        : null;
  const groups = Map.groupBy(fates, ({ fate, send }) =>
    wordsOf === null ? fate : `${fate} ${wordsOf(send).label}`,
  );
  return [...groups.values()].map((same) => ({
    from,
    fate: same[0]!.fate,
    receivers: [...new Set(same.map(({ send }) => send.peer as NodeId))].sort(naturalOrder),
    events: same.map(({ event }) => event),
    value: carriedBy(same[0]!.send, values),
    ...(wordsOf?.(same[0]!.send) ?? { label: stubLabel(history, same[0]!.send) }),
  }));
}

function stubLabel(history: History, send: RecordedEvent): string | null {
  if (!isStore(clusterIn(history))) return nameLabel(send);
  if (!isWritten(send)) return send.name === "TELL" ? messageLabel(send) : null;
  return writtenMessageLabel(history, send);
}
