/**
 * Finds the messages that carry an element of a set. Bodies between nodes are free, and elements are small numbers, as
 * counters and clocks are. So the run itself must show which fields hold elements:
 *
 * - A field that once held something which no client had sent yet does not hold elements.
 * - A field that never did holds elements if its name says so, or if it held several while they were new. A counter
 *   that is slower than the clients does not do that, and a faster one runs ahead of them.
 *   One that keeps their pace does, so a single number does not count beside a field whose name says so.
 * - Any other field is doubtful.
 */
import type { TimeMs } from "../../../ids.ts";
import { bodyTextOf, isCut, visitAtoms } from "./atoms.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { lowerBound } from "../../../trace/event-log.ts";
import { detailOf } from "../../../events/typed.ts";

/** "maybe": the body was not recorded whole, or has the element in a doubtful field. */
type Carrying = "yes" | "no" | "maybe";

const tellingName = /(?:mess|msg|elem|val|item)[a-z_]*(?<!id|ids|count|index|seq)(?:\.@)?(?:\[\]|\{\})?$/i;
/** Among fewer elements, every one is among the newest. */
const elementsMin = 8;
const newestShare = 0.8;
const newMs = 3_000;
/** A counter may meet the newest element by chance, but not so often. */
const newMin = 3;
/** So much text is read of each type of message, from the beginning of the run and from the rest of it. */
const sampleLength = 300_000;
const typesMax = 20;

/** The element that a client's request adds, if it is a number or a text. */
export function elementOf(request: RecordedEvent): string | null {
  const type = request.type === "local" ? detailOf(request, "request").type : null;
  if (type !== "broadcast" && type !== "add") return null;
  let element: string | null = null;
  visitAtoms(request, (field, atom) => {
    if (field === (type === "add" ? "element" : "message")) element ??= atom;
  });
  return element;
}

const lengthOf = (send: RecordedEvent): number => bodyTextOf(send)?.length ?? 0;

function sampleOf(sends: readonly RecordedEvent[]): RecordedEvent[] {
  const stride = Math.ceil(sends.reduce((sum, send) => sum + lengthOf(send), 1) / sampleLength);
  let length = 0;
  return sends.filter((send, index) => (length += lengthOf(send)) < sampleLength || index % stride === 0);
}

export class Carriers {
  /** When each element was sent, and how many were sent before it. */
  readonly #elements = new Map<string, { readonly at: TimeMs; readonly rank: number }>();
  readonly #times: TimeMs[] = [];
  /** By the name of the message and the field. */
  readonly #fields = new Map<string, Carrying>();
  /** For each doubtful field, the elements that it held while they were new. */
  readonly #newOnes = new Map<string, Set<string>>();

  /** `events`: those of a run from its beginning, in the order of time. */
  constructor(events: readonly RecordedEvent[]) {
    for (const event of events) {
      const element = elementOf(event);
      if (element === null || this.#elements.has(element)) continue;
      this.#elements.set(element, { at: event.at, rank: this.#times.push(event.at) });
    }
    const byType = Map.groupBy(
      events.filter(({ type }) => type === "send"),
      ({ name }) => name,
    );
    for (const sends of byType.values().take(typesMax)) for (const send of sampleOf(sends)) this.#learn(send);
    const named = [...this.#fields].filter(
      ([name, carrying]) => carrying === "yes" && !this.#newOnes.has(name),
    );
    const types = new Set(named.map(([name]) => name.split(" ")[0]));
    for (const name of this.#newOnes.keys())
      if (this.#fields.get(name) === "yes" && types.has(name.split(" ")[0]) && !/[[{]/.test(name))
        this.#fields.set(name, "no");
  }

  #learn(send: RecordedEvent): void {
    const known = lowerBound(this.#times, (at) => at <= send.at);
    visitAtoms(send, (field, atom) => {
      const name = `${send.name} ${field}`;
      const before = this.#fields.get(name) ?? (tellingName.test(field) ? "yes" : "maybe");
      const element = this.#elements.get(atom);
      const isPossible = element !== undefined && element.at <= send.at;
      this.#fields.set(name, isPossible ? before : "no");
      if (!isPossible || before !== "maybe" || known < elementsMin) return;
      if (element.rank < known * newestShare || send.at - element.at > newMs) return;
      const newOnes = (this.#newOnes.get(name) ?? new Set<string>()).add(atom);
      this.#newOnes.set(name, newOnes);
      if (newOnes.size >= newMin) this.#fields.set(name, "yes");
    });
  }

  carries(send: RecordedEvent, element: string): Carrying {
    const found = new Set<Carrying>(isCut(send) ? ["maybe"] : []);
    if (bodyTextOf(send)?.includes(element)) {
      visitAtoms(send, (field, atom) => {
        if (atom === element) found.add(this.#fields.get(`${send.name} ${field}`) ?? "maybe");
      });
    }
    return found.has("yes") ? "yes" : found.has("maybe") ? "maybe" : "no";
  }
}
