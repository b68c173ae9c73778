/** What a slide points at in a figure of Raft: words at a node, and messages between two nodes. */
import type { Said } from "../../../../scenario/schema/pictures/diagram.ts";
import { outcomeLabel, requestLabel } from "../../../../pictures/story/labels.ts";
import { labLane, type RecordedEvent } from "../../../../events/event.ts";
import { filledIn } from "../../../../pictures/slides/diagram/fill-in.ts";
import type { Shot } from "../../../../pictures/slides/shot.ts";
import { fieldOf } from "../../../../events/typed.ts";

interface Message {
  readonly from: string;
  readonly to: string;
  readonly isLost: boolean;
}

export interface Remark {
  readonly event: RecordedEvent;
  /** Null for a fault of the whole network. */
  readonly node: string | null;
  /** The message that the event sends or receives. The words stand along it, unless they are on the mark. */
  readonly message: Message | null;
  readonly text: string | null;
  readonly note: string | null;
  readonly colour: string;
  readonly isHighlighted: boolean;
}

const tones = { good: "value-1", bad: "danger" } as const;

/** One for each event under `say` or `look` that has happened. */
export function remarksOf(say: Readonly<Record<string, Said>> = {}, shot: Shot): Remark[] {
  const said = new Map<RecordedEvent, Said>();
  for (const [name, label] of Object.entries(say)) {
    const event = shot.labelled(name);
    if (event !== undefined) said.set(event, filledIn(label, event, shot));
  }
  return [...new Set([...said.keys(), ...shot.look])]
    .filter(({ id }) => shot.eventLog.event(id) !== undefined)
    .map((event) => {
      const { text: label = null, note = null, tone, on } = said.get(event) ?? {};
      const [isHighlighted, message] = [shot.look.includes(event), messageOf(event, shot)];
      const usual = message?.isLost === true ? "cut" : isHighlighted ? "text" : "text-2";
      return {
        event,
        node: event.node === labLane ? (fieldOf(event, "node") ?? null) : event.node,
        message: on === "mark" ? null : message,
        text: label,
        note,
        colour: tone === undefined ? usual : tones[tone],
        isHighlighted,
      };
    });
}

function messageOf({ type, node, peer, message }: RecordedEvent, { eventLog }: Shot): Message | null {
  if (peer === undefined || message === undefined) return null;
  const [from, to] = type === "receive" ? [peer, node] : [node, peer];
  return { from, to, isLost: eventLog.lost(message) !== undefined };
}

/** A reply without words of the lesson says what the client was told: "read: old". */
export function withOutcome(remark: Remark): Remark {
  const { event } = remark;
  return remark.text === null && event.name === "reply"
    ? { ...remark, text: `${requestLabel({ ...event, detail: {} }, false)}: ${outcomeLabel(event)}` }
    : remark;
}

/** The remark as one sentence that names its place, once. Empty when it has no words. */
export function describeRemark({ node, message, text: label, note }: Remark): string {
  const place = message === null ? node : `${message.from} to ${message.to}`;
  const said = [label, note].filter(Boolean).join(", ");
  return said === "" || place === null || said.split(" ").includes(place) ? said : `${place}: ${said}`;
}

/** Joins sentences for a screen reader, without the empty ones. */
export const spoken = (sentences: readonly string[]): string =>
  sentences.filter(Boolean).join(". ").replaceAll("?. ", "? ");
