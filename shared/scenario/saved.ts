/** What a run does for a scenario that was saved from a session, so that its events read like those of that session. */
import { clientPattern } from "../node/key-problems.ts";
import { clientsOf } from "./planned-loads.ts";
import type { Scenario } from "./schema.ts";

export const holdsMessages = ({ steps }: Scenario): boolean =>
  steps.some((step) => step.do.some(({ name }) => name === "hold"));

/**
 * Whether the nodes record who asked and how, as those of a lab do. That costs time in a hunt, so a scenario asks for it.
 * One that holds messages back needs it to say what its requests wait for. So does one with retries or request queues.
 */
export const isTracedLikeSession = (scenario: Scenario): boolean =>
  scenario.cluster.traceClients === true ||
  holdsMessages(scenario) ||
  clientsOf(scenario.planned ?? scenario.load).length > 0 ||
  scenario.cluster.capacity !== undefined ||
  scenario.steps.some((step) => step.do.some(({ name }) => name === "capacity"));

/** The name that a scenario's client had in its session. Undefined for one that was made up when it was saved. */
export function recordedName(client: string | undefined): string | undefined {
  if (client === undefined || /^(client-|session-\d+$)/.test(client)) return undefined;
  const name = client.replace(/ \(\d+\)$/, "");
  return clientPattern.test(name) ? name : undefined;
}
