/** The load in a saved scenario: its requests, which are each planned once, its settings over time, and its outcome. */
import type { RecordedEvent } from "../../events/event.ts";
import { type DetailOf, detailOf, isLab } from "../../events/typed.ts";
import { withoutAbsent } from "../../fields.ts";
import type { NodeId } from "../../ids.ts";
import { clientIn, inSlowMotion, policyOf } from "../../overload/client-settings.ts";
import type { PlannedLoad } from "../../scenario/planned-loads.ts";
import type { Expectation } from "../../scenario/schema.ts";
import { attemptsOf } from "../../trace/clients/attempts.ts";
import type { Request } from "./requests.ts";

/** Those of a configured client. Their replies say only whether they have succeeded. */
export const retriedRequests = (events: readonly RecordedEvent[]): Request[] =>
  events.flatMap((event) => {
    const attempts = attemptsOf(event);
    const [first] = attempts;
    const { op, key = "", value } = detailOf(event, "client-request");
    if (first === undefined) return [];
    return {
      op: op as Request["op"],
      node: first.node as NodeId,
      key,
      at: first.from,
      detail: { load: true, ...withoutAbsent({ value }) },
      reply: { ok: attempts.at(-1)!.error === undefined },
      answeredAt: event.at,
      dots: [],
      copies: [],
      wasDivergent: false,
    };
  });

/** Each change, at the time of its event. With `keepsPace`, the client waits as long as it did in slow motion. */
export function loadChanges(events: readonly RecordedEvent[], keepsPace: boolean): PlannedLoad[] {
  const changes: PlannedLoad[] = [];
  let load: DetailOf<"load"> = {};
  let isSlow = false;
  let before = "";
  for (const event of events) {
    if (isLab(event, "load")) load = detailOf(event, "load");
    else if (isLab(event, "pace")) isSlow = keepsPace && detailOf(event, "pace").pace === "slow";
    else continue;
    const chosen = clientIn(load.clientSettings);
    const client = chosen && { client: policyOf(isSlow ? inSlowMotion(chosen) : chosen) };
    if (load.running === true) {
      const settings = {
        rate: load.opsPerSecond ?? 0,
        ...(load.to ? {} : { to: "running" as const }),
        ...client,
      };
      if (JSON.stringify(settings) !== before) changes.push({ at: event.at, ...settings });
      before = JSON.stringify(settings);
    } else if (before !== "") {
      // The last request may be planned for the same millisecond, so the client stays.
      changes.push({ at: event.at, rate: 0, ...withoutAbsent({ client: changes.at(-1)!.client }) });
      before = "";
    }
  }
  return changes;
}

/**
 * About as many requests succeed as in the session. The outcome of a single request of the load depends on timing, so
 * none is expected. The margin is small where almost all have succeeded, or almost none. Empty without a load.
 */
export function loadOutcome(requests: readonly Request[]): Expectation[] {
  if (!requests.some(({ detail }) => detail.load === true)) return [];
  const ok = requests.filter(({ reply }) => reply?.ok === true).length;
  const open = requests.filter(({ reply }) => reply === null).length;
  const margin = 2 + Math.ceil(Math.min(ok, requests.length - ok) / 4 + requests.length / 200);
  return [
    { operations: { outcome: "ok", "at-least": Math.max(0, ok - margin), "at-most": ok + open + margin } },
  ];
}
