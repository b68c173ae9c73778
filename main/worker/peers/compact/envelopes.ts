/**
 * Compact envelopes: the frequent messages without the names of their fields, many in one list. Packing and unpacking
 * each message with its names would cost a node more than replication itself.
 *
 * A node says in the handshake how many forms it can read, so an earlier release gets whole envelopes.
 */
import { asMessageId, asNodeId } from "../../../../shared/ids.ts";
import type { Envelope } from "../../../../shared/node/types.ts";
import type { MessageBody } from "../../../../shared/store/replica/types.ts";
import { forms } from "../../store/compact-forms.ts";
import type { ItemReader, ItemWriter } from "./items.ts";

const numberOfKind = new Map(forms.map(({ kind }, number) => [kind, number]));

/**
 * Adds the envelope to the writer's items, which must be sent then. Returns false, with nothing added, when none of the
 * first `known` forms fits.
 */
export function writeEnvelope(out: ItemWriter, envelope: Envelope, known: number): boolean {
  const { id, from, address, clock, body, cut = 0 } = envelope as Envelope<MessageBody>;
  const number = numberOfKind.get(body.kind);
  if (number === undefined || number >= known || !forms[number]!.fits(body)) return false;
  out.items.push(number, cut, id);
  out.name(from);
  out.name(address);
  out.clock(clock);
  forms[number]!.write(out, body);
  return true;
}

/** Throws FrameError. */
export function readEnvelopes(reader: ItemReader, items: readonly unknown[]): Envelope[] {
  const envelopes: Envelope[] = [];
  reader.begin(items);
  do envelopes.push(readEnvelope(reader));
  while (!reader.isAtEnd);
  return envelopes;
}

function readEnvelope(reader: ItemReader): Envelope {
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
