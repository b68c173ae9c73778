/**
 * What a node notes for a lab, so that a recording can say what the node decided and why (../trace/decisions).
 *
 * The notes are fields of events that the node emits anyway. An event of their own would tick the node's clock, and so
 * change its dots. Outside a lab, this class is not called.
 */
import {
  deduplicatedVersions,
  formatDot,
  type KeyState,
  sameDot,
  type Version,
} from "../../../clock/dotted.ts";
import { stampOf } from "../../../clock/hybrid.ts";
import { entriesText, type VectorClock } from "../../../clock/vector-clock.ts";
import type { Detail } from "../../../events/event.ts";
import { tracedValue } from "../../../events/traced-value.ts";
import type { Key, RequestId } from "../../../ids.ts";
import type { Emitted, NodeOutput, Tagged } from "../../../node/types.ts";
import type { LabNotes, NotedFields } from "../replication/effects.ts";
import { heldRow } from "../replication/listing.ts";
import type { ReplicationMessage } from "../replication/messages.ts";
import type { ConflictStrategy } from "../replication/settings.ts";
import { valuesShown } from "../replication/shown.ts";

/** A batch of more keys than this does not list its versions. */
const carriedKeysMax = 4;
/** Most ignored keys that the event of one message lists. */
const ignoredKeysMax = 16;

/** The events that have the field `stale`. */
const refusingEvents: ReadonlySet<string> = new Set([
  "request",
  "FORWARD",
  "READ",
  "READ_REPLY",
  "reply",
  "FORWARD_REPLY",
]);

const dotsOf = ({ versions }: KeyState): string[] => versions.map(({ dot }) => formatDot(dot));

/** What a client has got in a response. */
export const responseDetail = (state: KeyState): { context: string[]; versions: string[] } => ({
  context: entriesText(state.context),
  versions: dotsOf(state),
});

export class StepNotes implements LabNotes {
  readonly #tracesOptions: () => boolean;
  /** The write whose version is about to be stored. */
  #written: { readonly version: Version; readonly context: VectorClock } | null = null;
  readonly #ignored: Detail[] = [];
  readonly #quorums = new Map<RequestId | undefined, Detail>();
  readonly #refusals = new Map<RequestId | undefined, Detail>();

  /** While `tracesOptions` is true, each stored version has its stamp, which the timeline then prints. */
  constructor(tracesOptions: () => boolean) {
    this.#tracesOptions = tracesOptions;
  }

  wrote(version: Version, context: VectorClock): void {
    this.#written = { version, context };
  }

  stored(before: KeyState, version: Version, strategy: ConflictStrategy): NotedFields {
    const written = this.#written;
    const isOwnWrite = written !== null && sameDot(written.version.dot, version.dot);
    const stamp = strategy === "last-write-wins" && { ...stampOf(version) };
    return {
      had: dotsOf(before),
      ...(isOwnWrite && { context: entriesText(written.context) }),
      ...(stamp && isOwnWrite && { writeStamp: stamp }),
      ...(stamp && this.#tracesOptions() && { stamp }),
    };
  }

  merged(key: Key, had: KeyState, got: KeyState, result: KeyState): void {
    if (got.versions.length === 0 || this.#ignored.length >= ignoredKeysMax) return;
    if (had === result || dotsOf(had).join() === dotsOf(result).join())
      this.#ignored.push({ key, had: dotsOf(had), got: dotsOf(got) });
  }

  refusedStale(request: RequestId, needs: VectorClock, has: KeyState): void {
    const stale = { needs: entriesText(needs), has: entriesText(has.context), dots: dotsOf(has) };
    this.#refusals.set(request, { stale });
  }

  answered(request: RequestId, quorum: NotedFields): void {
    this.#quorums.set(request, { quorum });
  }

  /** Adds the notes of a step to its events, and forgets them. */
  addedTo<Body extends Tagged>(output: NodeOutput<Body>): NodeOutput<Body> {
    const sent = new Map<string | undefined, Detail>();
    for (const { envelope } of output.messages) {
      const detail = carriedIn(envelope.body as Tagged as ReplicationMessage);
      if (detail !== null) sent.set(envelope.id, detail);
    }
    this.#written = null;
    if (sent.size + this.#ignored.length + this.#quorums.size + this.#refusals.size === 0) return output;
    const ignored = this.#ignored.splice(0);
    const notesFor = ({ type, name, message, request }: Emitted): Detail | undefined => {
      if (type === "receive") return ignored.length > 0 ? { ignored } : undefined;
      if (name === "reply") return this.#quorums.get(request);
      if (name === "FORWARD_REPLY") return { ...sent.get(message), ...this.#quorums.get(request) };
      return type === "send" ? sent.get(message) : undefined;
    };
    const refusalAt = new Map(
      [...this.#refusals].map(([request, refusal]) => [
        output.events.findLast((event) => event.request === request && refusingEvents.has(event.name)),
        refusal,
      ]),
    );
    const events = output.events.map((event) => {
      const [notes, refusal] = [notesFor(event), refusalAt.get(event)];
      return (notes ?? refusal) === undefined
        ? event
        : { ...event, detail: { ...event.detail, ...notes, ...refusal } };
    });
    this.#refusals.clear();
    this.#quorums.clear();
    return { ...output, events };
  }
}

/** The further fields of the "send" event of a message. */
function carriedIn(body: ReplicationMessage): Detail | null {
  switch (body.kind) {
    case "REPLICATE":
    case "READ_REPLY":
      return { versions: dotsOf(body.state) };
    case "FORWARD_REPLY": {
      const { outcome, op } = body;
      if (!outcome.ok) return { error: outcome.error.code, answered: outcome.error.successful };
      const { state, successful } = outcome.result;
      if (op !== "get") return { answered: successful };
      const versions = deduplicatedVersions(state).map(({ dot }) => formatDot(dot));
      return { answered: successful, versions, values: valuesShown(outcome.result).map(tracedValue) };
    }
    case "HINTS":
    case "HANDOVER":
    case "REPAIR":
    case "REPAIRED":
    case "CATCH_UP":
      return body.items.length > carriedKeysMax
        ? null
        : { carries: body.items.map(([key, state]) => heldRow(key, state)) };
    default:
      return null;
  }
}
