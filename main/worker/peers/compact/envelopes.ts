/**
 * Compact envelopes: the frequent messages without the names of their fields, many in one list. Packing and unpacking
 * each message with its names would cost a node more than replication itself.
 *
 * A node says in the handshake how many forms it can read, and gets the others as whole envelopes.
 */
import { asMessageId, asNodeId } from "../../../../shared/ids.ts";
import type { Envelope, Tagged } from "../../../../shared/node/types.ts";
import type { ItemReader, ItemWriter } from "./items.ts";

/** How the body of one kind of message is written, field by field. */
export interface Form<Body extends Tagged> {
  readonly kind: Body["kind"];
  fits(body: Body): boolean;
  write(out: ItemWriter, body: Body): void;
  read(from: ItemReader): Body;
}

export class CompactForms {
  /** The kinds of message that have a form. */
  readonly kinds: readonly string[];
  readonly #forms: readonly Form<Tagged>[];
  readonly #numberOfKind: ReadonlyMap<string, number>;

  /** The index of a form is its number on the wire. */
  constructor(forms: readonly Form<Tagged>[]) {
    this.#forms = forms;
    this.kinds = forms.map(({ kind }) => kind);
    this.#numberOfKind = new Map(this.kinds.map((kind, number) => [kind, number]));
  }

  /**
   * Adds the envelope to the writer's items, which must be sent then. Returns false, with nothing added, when none of
   * the first `known` forms fits.
   */
  write(out: ItemWriter, envelope: Envelope, known: number): boolean {
    const { id, from, address, clock, body, cut = 0 } = envelope;
    const number = this.#numberOfKind.get(body.kind);
    if (number === undefined || number >= known || !this.#forms[number]!.fits(body)) return false;
    out.items.push(number, cut, id);
    out.name(from);
    out.name(address);
    out.clock(clock);
    this.#forms[number]!.write(out, body);
    return true;
  }

  /** Throws FrameError. */
  read(reader: ItemReader, items: readonly unknown[]): Envelope[] {
    const envelopes: Envelope[] = [];
    reader.begin(items);
    do envelopes.push(this.#readOne(reader));
    while (!reader.isAtEnd);
    return envelopes;
  }

  #readOne(reader: ItemReader): Envelope {
    const form = this.#forms[reader.number()] ?? reader.refuse();
    const cut = reader.number();
    const envelope = {
      id: asMessageId(reader.text()),
      from: asNodeId(reader.name()),
      address: reader.name(),
      clock: reader.clock(),
      body: form.read(reader),
    };
    return cut === 0 ? envelope : { cut, ...envelope };
  }
}
