/**
 * What a lab's node adds to the first event of a request: how the client asked. A session needs that to be saved as a
 * scenario. The core does not record it, so the traces of scenarios do not depend on it.
 */
import { withoutAbsent } from "../../fields.ts";
import type { RequestId, TimeMs } from "../../ids.ts";
import { tracedValue } from "../replication/traced-value.ts";
import type { ClientRequest } from "../replication/types.ts";
import type { TransactionStep } from "../strong/operations.ts";
import type { Detail } from "../../trace/event.ts";
import type { Emitted, StrongAsk } from "./types.ts";

/** `isLoad`: the request belongs to a background load. */
export type DataRequest = Omit<ClientRequest, "id"> & { readonly isLoad?: true };

export const withoutMark = ({ isLoad: _isLoad, ...request }: DataRequest): Omit<ClientRequest, "id"> =>
  request;

/** Keeps how clients asked, until the first event of each request comes. */
export class AskedDetails {
  readonly #details = new Map<RequestId, Detail>();

  noteData(id: RequestId, request: DataRequest): void {
    const detail = dataDetail(request);
    if (detail !== null) this.#details.set(id, detail);
  }

  /** For the two requests for which the core has no event, returns one for the host to add. */
  noteStrong(id: RequestId, asked: StrongAsk, token: string | undefined, at: TimeMs): Emitted | null {
    const detail = strongDetail(asked, token);
    if (detail === null) return null;
    if (asked.kind === "campaign" || asked.kind === "recover")
      return { at, type: "local", op: "consensus", name: "ordered", clock: null, detail };
    this.#details.set(id, detail);
    return null;
  }

  addedTo(event: Emitted): Emitted {
    if (this.#details.size === 0 || (event.name !== "request" && event.name !== "raft-request")) return event;
    const request = event.request ?? (event.detail?.["request"] as RequestId);
    const asked = this.#details.get(request);
    this.#details.delete(request);
    return asked === undefined ? event : { ...event, detail: { ...event.detail, ...asked } };
  }
}

/** Null for a request that leaves everything to the cluster's settings. */
function dataDetail(request: DataRequest): Detail | null {
  if (request.isLoad === true) return { load: true };
  const { quorum, sloppy, consistency, token, expected, session = {}, forward, waitFor } = request;
  const options = withoutAbsent({
    ...quorum,
    sloppy,
    consistency,
    token,
    if: expected && shortened(expected),
    session: Object.keys(session).length > 0 || undefined,
    forward,
    wait: waitFor,
  });
  return Object.keys(options).length === 0 ? null : { options };
}

/** The request as the action of a scenario, without its node. Null when there is no such action. */
function strongDetail(asked: StrongAsk, token: string | undefined): Detail | null {
  switch (asked.kind) {
    case "transaction": {
      const { compare, success, failure } = asked;
      const lists = {
        compare: compare.map(shortened),
        success: success.map(step),
        failure: failure.map(step),
      };
      const options = Object.fromEntries(Object.entries(lists).filter(([, list]) => list.length > 0));
      return { action: asked.kind, options: { ...options, ...withoutAbsent({ token }) } };
    }
    case "transfer":
    case "voters":
    case "campaign":
    case "cluster-snapshot": {
      const { kind, ...options } = asked;
      return { action: kind, options };
    }
    case "recover":
      return asked.isDryRun === true ? null : { action: asked.kind, options: {} };
    default:
      return null;
  }
}

const step = ({ kind, key, ...others }: TransactionStep): Detail => ({ [kind]: key, ...shortened(others) });

/** With the value as events have it. */
export const shortened = (fields: Detail): Detail =>
  typeof fields["value"] === "string" ? { ...fields, value: tracedValue(fields["value"]) } : fields;
