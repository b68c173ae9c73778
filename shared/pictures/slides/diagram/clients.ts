/** The client of each request. Nodes do not know their clients' names, so the names are taken from the scenario. */
import type { RequestId } from "../../../ids.ts";
import { styleOf } from "../../../kinds/stories.ts";
import type { Scenario } from "../../../scenario/schema.ts";
import { isRequest, requestOf } from "../../../trace/requests.ts";
import { type History, timeOrder } from "../../../trace/history.ts";
import { detailOf } from "../../../trace/typed.ts";

/** An action gets the first request after the beginning of its step that fits it, and that no other action has. */
export function clientsOf({ steps }: Scenario, history: History): ReadonlyMap<RequestId, string> {
  const requests = history.all.filter(isRequest).sort(timeOrder);
  const { look, clientOf } = styleOf(history);
  if (look.clientsAtNodes && clientOf !== undefined)
    return new Map(requests.map((event) => [requestOf(event)!, clientOf(event)]));
  const clients = new Map<RequestId, string>();
  for (const began of history.lab.filter(({ name }) => name === "step")) {
    const step = steps[detailOf(began, "step").number! - 1]!;
    for (const { name, value } of Array.from({ length: step.repeat?.times ?? 1 }, () => step.do).flat()) {
      if (name !== "put" && name !== "get" && name !== "delete") continue;
      const request = requests.find(
        (event) =>
          timeOrder(began, event) < 0 &&
          event.node === value.node &&
          event.op === name &&
          event.key === value.key &&
          !clients.has(requestOf(event)!),
      );
      if (request !== undefined) clients.set(requestOf(request)!, value.client ?? "client");
    }
  }
  return clients;
}
