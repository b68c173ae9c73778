/**
 * The labels of an algorithm's nodes, as the values that their lanes show.
 *
 * A label is drawn as a value. So bands, colours, slides and exports need no second model. A label gets its colour when
 * it first appears, because a recording does not have the code that could list all labels.
 */
import type { NodeId } from "../../../ids.ts";
import { memoise } from "../../../memoise.ts";
import type { Chosen } from "../../../pictures/story/chosen.ts";
import { inOwnOrder } from "../../../trace/cluster.ts";
import { listOf } from "../../../trace/event-list.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { blindSpot } from "../../../trace/gaps.ts";
import { type EventLog, lowerBound } from "../../../trace/event-log.ts";
import { shortened } from "../../../pictures/story/labels.ts";
import { stepOf } from "../../../trace/steps.ts";
import type { ValueTone } from "../../../pictures/story/tones.ts";
import type { Value } from "../../../pictures/story/types.ts";
import type { Change, Values } from "../../../pictures/story/values.ts";
import { detailOf, isLocal } from "../../../events/typed.ts";

/** Green comes late, because a reader takes it for "good". */
const tones: readonly ValueTone[] = ["value-3", "value-2", "value-4", "value-5", "value-1", "value-6"];
const lettersMax = 32;

/** A start ends the label of the life before it. */
const changesLabel = (event: RecordedEvent): boolean => isLocal(event, "label", "start");
const labelAfter = (event: RecordedEvent): string => detailOf(event, "label").text ?? "";

/** The label with which most nodes begin. Where two are as frequent, the first nodes have the special role. */
function restingLabel(eventLog: EventLog): string | undefined {
  const firsts = inOwnOrder(eventLog, eventLog.lanes).flatMap((node) => {
    const start = eventLog.lane(node).slice(0, 3).find(changesLabel);
    return start?.name === "start"
      ? stepOf(eventLog, start).filter(changesLabel).slice(1).map(labelAfter)
      : [];
  });
  const count = (label: string) => firsts.filter((other) => other === label).length;
  return firsts.toSorted((a, b) => count(a) - count(b)).at(-1);
}

/** A label gets its colour when it first appears: the one that no lane has shown for the longest time. */
class Colouring {
  readonly resting: string | undefined;
  readonly tones = new Map<string, ValueTone>();
  readonly #shown = new Map<NodeId, ValueTone | undefined>();
  #unused = tones;
  read = 0;

  constructor(resting: string | undefined) {
    this.resting = resting;
    if (resting !== undefined) this.tones.set(resting, "value-old");
  }

  take(event: RecordedEvent): void {
    const label = labelAfter(event);
    const shown = [...this.#shown.values()];
    this.#unused = this.#unused.toSorted((a, b) => Number(shown.includes(a)) - Number(shown.includes(b)));
    if (label !== "" && !this.tones.has(label)) this.tones.set(label, this.#unused[0]!);
    this.#shown.set(event.node, this.tones.get(label));
  }
}

const labelsIn = memoise((eventLog: EventLog) => {
  const changes = listOf(eventLog, changesLabel);
  let [colouring, first] = [new Colouring(undefined), changes()[0]];
  return () => {
    const [all, resting] = [changes(), restingLabel(eventLog) ?? colouring.resting];
    if (resting !== colouring.resting || first !== all[0])
      [colouring, first] = [new Colouring(resting), all[0]];
    for (; colouring.read < all.length; colouring.read++) colouring.take(all[colouring.read]!);
    return { all, tones: colouring.tones };
  };
});

/** The same label has the same colour on all lanes and in all views. The resting one is grey. */
export const labelTone = (eventLog: EventLog, label: string): ValueTone =>
  labelsIn(eventLog)().tones.get(label) ?? "value-old";

export function labelValues(eventLog: EventLog, { from, to, labelTones: chosen, leftOut }: Chosen): Values {
  const { all: recorded, tones: usual } = labelsIn(eventLog)();
  const isDrawn = (event: RecordedEvent) => event.name === "start" || leftOut?.has(event.id) !== true;
  const all = leftOut === undefined ? recorded : recorded.filter(isDrawn);
  const valueOf = (id: string): Value | null => {
    const tone = chosen?.get(id) ?? usual.get(id) ?? "value-old";
    return id === "" ? null : { id, text: shortened(id, lettersMax), tone };
  };
  const at = (event: RecordedEvent) =>
    changesLabel(event) && isDrawn(event) ? valueOf(labelAfter(event)) : null;
  const [start, end] = [lowerBound(all, (each) => each.at < from), lowerBound(all, (each) => each.at <= to)];
  const changes = new Map<NodeId, Change[]>();
  for (const node of eventLog.lanes) {
    const isOwn = (event: RecordedEvent) => event.node === node && changesLabel(event);
    const before =
      all.findLast((event, index) => index < start && isOwn(event)) ?? eventLog.lasting.findLast(isOwn);
    const events = [...(before === undefined ? [] : [before]), ...all.slice(start, end).filter(isOwn)];
    changes.set(
      node,
      events.map((event) => ({ event, values: [at(event)].filter((value) => value !== null) })),
    );
  }
  /** A message has the colour of a label that its body names, or the one that a slide gives it. */
  const carried = (send: RecordedEvent): Value | null => {
    const fields = Object.values(send.detail ?? {}).filter((field) => typeof field === "string");
    const id =
      [...fields, send.name].find((word) => chosen?.has(word)) ?? fields.find((word) => usual.has(word));
    return id === undefined ? null : valueOf(id);
  };
  const isUnknown: Values["isUnknown"] = (event, since) =>
    blindSpot(eventLog, event.node, since?.event.at ?? -Infinity, event.at) !== null;
  return { changes, written: new Map(), at, carried, isUnknown };
}
