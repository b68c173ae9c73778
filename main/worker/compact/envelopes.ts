/**
 * Compact envelopes: the frequent messages without the names of their fields. Packing and unpacking those names would
 * cost a node more than replication itself.
 *
 * A node says in the handshake how many forms it can read, so an earlier release gets whole envelopes.
 */
import { asMessageId, asNodeId } from "../../../shared/ids.ts";
import type { Envelope } from "../../../shared/replica/types.ts";
import { forms } from "./forms.ts";
import type { Item, ItemReader, ItemWriter } from "./items.ts";

const numberOfKind = new Map(forms.map(({ kind }, number) => [kind, number]));

/** Returns null when none of the first `known` forms fits. Otherwise the result must be sent. */
export function compactEnvelope(out: ItemWriter, envelope: Envelope, known: number): Item[] | null {
  const { id, from, address, clock, body, cut = 0 } = envelope;
  const number = numberOfKind.get(body.kind);
  if (number === undefined || number >= known || !forms[number]!.fits(body)) return null;
  out.items = [number, cut, id];
  out.name(from);
  out.name(address);
  out.clock(clock);
  forms[number]!.write(out, body);
  return out.items;
}

/** Throws FrameError. */
export function wholeEnvelope(reader: ItemReader, items: readonly unknown[]): Envelope {
  reader.begin(items);
  const form = forms[reader.number()] ?? reader.refuse();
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
