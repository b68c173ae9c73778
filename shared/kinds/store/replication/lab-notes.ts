/**
 * What a node notes for a lab, so that a recording can say what the node decided and why (../trace/decisions).
 *
 * The notes are fields of events that the node emits anyway. An event of their own would tick the node's clock, and so
 * change its dots. Outside a lab, this class is not called.
 */
import { formatDot, type KeyState, sameDot, type Version } from "../../../clock/dotted.ts";
import { stampOf } from "../../../clock/hybrid.ts";
import { entriesText, type VectorClock } from "../../../clock/vector-clock.ts";
import type { Detail } from "../../../events/event.ts";
import type { Key, RequestId } from "../../../ids.ts";
import type { Emitted, NodeOutput, Tagged } from "../../../node/types.ts";
import { heldRow } from "./listing.ts";
import type { ReplicationMessage } from "./messages.ts";
import { type Pending, respondents } from "./pending.ts";
import type { ConflictStrategy } from "./settings.ts";

/** A batch of more keys than this does not list its versions. */
const carriedKeysMax = 4;
/** Most ignored keys that the event of one message lists. */
const ignoredKeysMax = 16;

const dotsOf = ({ versions }: KeyState): string[] => versions.map(({ dot }) => formatDot(dot));

export class LabNotes {
  /** The write whose version is about to be stored. */
  #written: { readonly version: Version; readonly context: VectorClock } | null = null;
  readonly #ignored: Detail[] = [];
  readonly #quorums = new Map<RequestId | undefined, Detail>();

  /** This node has made a version of a client's write, which replaces everything in `context`. */
  wrote(version: Version, context: VectorClock): void {
    this.#written = { version, context };
  }

  /** The further fields of the event "stored" for a version that the node has gained. */
  stored(before: KeyState, version: Version, strategy: ConflictStrategy): Detail {
    const written = this.#written;
    const isOwnWrite = written !== null && sameDot(written.version.dot, version.dot);
    return {
      had: dotsOf(before),
      ...(isOwnWrite && { context: entriesText(written.context) }),
      ...(strategy === "last-write-wins" && { stamp: { ...stampOf(version) } }),
    };
  }

  /** The node has merged the state `got` of a message into its own. It is noted if that changes no version. */
  merged(key: Key, had: KeyState, got: KeyState, result: KeyState): void {
    if (got.versions.length === 0 || this.#ignored.length >= ignoredKeysMax) return;
    if (had === result || dotsOf(had).join() === dotsOf(result).join())
      this.#ignored.push({ key, had: dotsOf(had), got: dotsOf(got) });
  }

  /** The coordinator answers this operation now. */
  answered(pending: Pending): void {
    const { request, placement, needed, holdersNeeded = 0, successful, failed, nonOwnerAcks } = pending;
    const counted = respondents(pending);
    const asked = request.op === "get" ? placement.owners : [...placement.owners, ...placement.pending];
    const silent = asked.filter(
      (node) => !successful.includes(node) && !failed.includes(node) && !nonOwnerAcks.includes(node),
    );
    const standIns = counted.filter((node) => !successful.includes(node));
    const quorum = {
      needed,
      ...(silent.length > 0 && { silent }),
      ...(failed.length > 0 && { unavailable: [...failed] }),
      ...(standIns.length > 0 && { standIns }),
      ...(holdersNeeded > 0 && { holdersNeeded }),
      ...(placement.pending.length + (placement.others?.length ?? 0) > 0 && { isRingChanging: true }),
    };
    this.#quorums.set(request.id, { quorum });
  }

  /** Adds the notes of a step to its events, and forgets them. */
  addedTo<Body extends Tagged>(output: NodeOutput<Body>): NodeOutput<Body> {
    const sent = new Map<string | undefined, Detail>();
    for (const { envelope } of output.messages) {
      const detail = carriedIn(envelope.body as Tagged as ReplicationMessage);
      if (detail !== null) sent.set(envelope.id, detail);
    }
    this.#written = null;
    if (sent.size + this.#ignored.length + this.#quorums.size === 0) return output;
    const ignored = this.#ignored.splice(0);
    const notesFor = ({ type, name, message, request }: Emitted): Detail | undefined => {
      if (type === "receive") return ignored.length > 0 ? { ignored } : undefined;
      if (name === "reply") return this.#quorums.get(request);
      if (name === "FORWARD_REPLY") return { ...sent.get(message), ...this.#quorums.get(request) };
      return type === "send" ? sent.get(message) : undefined;
    };
    const events = output.events.map((event) => {
      const notes = notesFor(event);
      return notes === undefined ? event : { ...event, detail: { ...event.detail, ...notes } };
    });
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
      return { answered: successful, ...(op === "get" && { versions: dotsOf(state) }) };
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
