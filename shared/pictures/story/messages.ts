/** The arrows between the marks of a story, and the messages that did not arrive. */
import type { Key, NodeId } from "../../ids.ts";
import { styleOf } from "../../kinds/stories.ts";
import type { RecordedEvent } from "../../trace/event.ts";
import { hiddenEnd } from "../../trace/gaps.ts";
import { type History, naturalOrder } from "../../trace/history.ts";
import { isWritten } from "../../trace/imported.ts";
import { detailOf } from "../../trace/typed.ts";
import type { Chosen } from "./chosen.ts";
import type { Ends } from "./style.ts";
import type { Arrow, Mark, Stub } from "./types.ts";
import { carriedBy, type Values } from "./values.ts";
import { writtenArrow } from "./written.ts";
import { isHeld } from "../../trace/outside.ts";

/** `key`: the key that `values` are of. */
export function arrowOf(
  history: History,
  send: RecordedEvent,
  ends: Ends,
  values: Values,
  key: Key | null,
): Arrow {
  if (isWritten(send)) return writtenArrow(history, send, ends.from, ends.to);
  const style = styleOf(history);
  if (style.arrow !== null) return style.arrow(send, ends, values, key);
  return {
    ...ends,
    value: values.carried?.(send) ?? null,
    ...style.messageWords(send, history),
    ...((isHeld(send) || style.waitsAtCut?.(history, send) === true) && { wasHeld: true }),
  };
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
  const style = styleOf(history);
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
      return [{ send, event: send, fate: style.waitsAtCut?.(history, send) === true ? "held" : "under way" }];
    return [{ send, event: lost, fate: detailOf(lost, "lost").reason === "blocked" ? "cut" : "lost" }];
  });
  // One step of an algorithm or a program may say different things to different nodes.
  const groups = Map.groupBy(fates, ({ fate, send }) =>
    style.look.messagesMatterAlike ? `${fate} ${style.messageWords(send, history).label}` : fate,
  );
  return [...groups.values()].map((same) => ({
    from,
    fate: same[0]!.fate,
    receivers: [...new Set(same.map(({ send }) => send.peer as NodeId))].sort(naturalOrder),
    events: same.map(({ event }) => event),
    value: carriedBy(same[0]!.send, values),
    ...style.messageWords(same[0]!.send, history),
  }));
}
