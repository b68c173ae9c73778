/** The requests of a configured client in a saved scenario: each is planned once, and the plan's client retries it. */
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf, isLab } from "../../events/typed.ts";
import { withoutAbsent } from "../../fields.ts";
import type { NodeId } from "../../ids.ts";
import { clientIn, describeClient, policyOf, type RetryPolicy } from "../../overload/client-settings.ts";
import { attemptsOf } from "../../trace/clients/attempts.ts";
import type { Request } from "./requests.ts";
import type { Warn } from "./types.ts";

/** They have no replies, because their outcomes depend on timing, and a scenario must not expect them. */
export const retriedRequests = (events: readonly RecordedEvent[]): Request[] =>
  events.flatMap((event) => {
    const [first] = attemptsOf(event);
    const { op, key = "", value } = detailOf(event, "client-request");
    if (first === undefined) return [];
    return {
      op: op as Request["op"],
      node: first.node as NodeId,
      key,
      at: first.from,
      detail: { load: true, ...withoutAbsent({ value }) },
      reply: null,
      answeredAt: event.at,
      dots: [],
      copies: [],
      wasDivergent: false,
    };
  });

/** One for each request of a configured client that has ended. */
function policiesIn(events: readonly RecordedEvent[]): RetryPolicy[] {
  let policy: RetryPolicy | undefined;
  return events.flatMap((event) => {
    const client = clientIn(detailOf(event, "load").clientSettings);
    if (client !== undefined) policy = policyOf(client);
    return isLab(event, "client-request") ? (policy ?? []) : [];
  });
}

/** A plan has one client: that of most requests. Undefined if the session had none. */
export function plannedClient(events: readonly RecordedEvent[]): RetryPolicy | undefined {
  const groups = [...Map.groupBy(policiesIn(events), describeClient).values()];
  return groups.sort((a, b) => b.length - a.length)[0]?.[0];
}

export function warnOfClients(
  events: readonly RecordedEvent[],
  requests: readonly Request[],
  warn: Warn,
): void {
  const client = plannedClient(events);
  if (client === undefined) return;
  const own = policiesIn(events).filter((each) => describeClient(each) === describeClient(client));
  if (own.length < requests.filter(({ detail }) => detail.load === true).length)
    warn(`The load had several clients. All its requests are played with one: ${describeClient(client)}.`);
}
