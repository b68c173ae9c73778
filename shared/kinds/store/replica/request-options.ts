/**
 * What a lab's node adds to the events of a request: who asked and how, and the context that was answered. A session
 * needs that to be saved as a scenario. Other nodes do not record it, so the traces of scenarios do not depend on it.
 */
import { withoutAbsent } from "../../../fields.ts";
import type { RequestId, TimeMs } from "../../../ids.ts";
import { tracedValue } from "../../../events/traced-value.ts";
import type { TransactionStep } from "../strong/operations.ts";
import type { Detail } from "../../../events/event.ts";
import type { Emitted } from "../../../node/types.ts";
import type { DataRequest, Output, StoreRequest, StrongAsk } from "./types.ts";
import { entriesText } from "../../../clock/vector-clock.ts";
import { contextSeen } from "../replication/session.ts";
import { responseDetail } from "./step-notes.ts";
import type { OperationResult } from "../replication/types.ts";

/** Keeps how clients asked, until the first event of each request comes. */
export class RequestOptions {
  readonly #details = new Map<RequestId, Detail>();
  /** The requests whose answers will be described. */
  readonly #unanswered = new Set<RequestId>();
  /** The events of this step for the two requests that have no event of their own. */
  readonly #ordered: Emitted[] = [];

  note(id: RequestId, request: StoreRequest, at: TimeMs): void {
    if (request.kind !== "data" && request.kind !== "strong") return;
    if (request.kind === "data" && !isOfScenarioLoad(request)) this.#unanswered.add(id);
    const detail = request.kind === "data" ? dataDetail(request) : strongDetail(request.asked, request.token);
    if (request.restore !== undefined)
      return void this.#details.set(id, { ...detail, restore: request.restore });
    if (detail === null) return;
    if (detail["action"] === "campaign" || detail["action"] === "recover")
      this.#ordered.push({ at, type: "local", op: "consensus", name: "ordered", clock: null, detail });
    else this.#details.set(id, detail);
  }

  addedTo(output: Output): Output {
    const isAnswering = this.#unanswered.size > 0 && output.replies.length > 0;
    if (this.#details.size + this.#ordered.length === 0 && !isAnswering) return output;
    const answers = new Map<RequestId | undefined, Detail>();
    for (const { request, outcome } of output.replies)
      if (this.#unanswered.delete(request) && outcome.ok)
        answers.set(request, answerDetail(outcome.result as OperationResult));
    const events = output.events.map((event) =>
      event.name === "reply" && answers.has(event.request)
        ? { ...event, detail: { ...event.detail, ...answers.get(event.request) } }
        : this.#completed(event),
    );
    return { ...output, events: [...this.#ordered.splice(0), ...events] };
  }

  #completed(event: Emitted): Emitted {
    if (event.name !== "request" && event.name !== "raft-request") return event;
    const request = event.request ?? (event.detail?.["request"] as RequestId);
    const asked = this.#details.get(request);
    this.#details.delete(request);
    return asked === undefined ? event : { ...event, detail: { ...event.detail, ...asked } };
  }
}

const isOfLoad = ({ isLoad, attempt }: DataRequest): boolean => isLoad === true || attempt !== undefined;

/** A scenario's own client keeps its answers. Those of the lab's load are checked from the recording. */
const isOfScenarioLoad = ({ isLoad, attempt }: DataRequest): boolean =>
  isLoad !== true && attempt !== undefined;

/** Null for a request without a client that leaves everything to the cluster's settings. */
function dataDetail(request: DataRequest): Detail | null {
  const { attempt, queuedMs } = request;
  if (isOfLoad(request)) return { load: true, ...withoutAbsent({ attempt: attempt?.id, queuedMs }) };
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
  const seen = consistency === "causal" ? entriesText(contextSeen(session, request.key)) : [];
  const detail = {
    ...withoutAbsent({ client: request.client, queuedMs }),
    ...(Object.keys(options).length > 0 && { options }),
    ...(seen.length > 0 && { sessionContext: seen }),
  };
  return Object.keys(detail).length === 0 ? null : detail;
}

function answerDetail({ state, session, raft }: OperationResult): Detail {
  if (raft !== undefined) return {};
  return {
    ...responseDetail(state),
    ...(session !== undefined && { session: Object.keys(session).length > 0 }),
  };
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
