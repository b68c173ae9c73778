/**
 * Compares the answers that the user of a session got with those that the clients of its saved scenario get. It reads
 * neither the session's events nor the file's expectations, from which the product makes its own comparison.
 */
import type { DataAnswer } from "../../../../shared/contract/contract.ts";
import { refusalOf } from "../../../../shared/lab/answers.ts";
import type { SavedScenario } from "../../../../shared/formats/saved-scenario/saved-scenario.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import type { CallRecord } from "../../../../shared/scenario/run.types.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import type { Action } from "../session.ts";

export interface Difference {
  readonly text: string;
  /** The request failed both times, with different codes. */
  readonly isOnlyCode: boolean;
  /** No note names the request. */
  readonly isSilent: boolean;
}

const success = (name: string, values: readonly string[]) =>
  name === "data.get" ? `read ${JSON.stringify(values.toSorted())}` : "ok";

function seen({ name, answer, error }: Action): string {
  if (error !== undefined) return `error ${error.code}`;
  const values = (answer as DataAnswer).values.map(({ value }) => value);
  return success(name, values);
}

function played({ name }: Action, call: CallRecord | undefined): string {
  if (call?.answer == null) return "missing";
  const { answer } = call;
  if (answer.ok) return success(name, answer.values);
  // The lab has fewer codes than a node.
  return `error ${answer.code === "unreachable" ? answer.code : refusalOf(answer).code}`;
}

const isCallOf = ({ name, params }: Action, { call: { node, request } }: CallRecord) =>
  request.kind === "data" &&
  name === `data.${request.op}` &&
  params["node"] === node &&
  params["key"] === request.key &&
  params["value"] === request.value;

/** Plays the file as `lightcone simulate` does. `holds`: it ran to its end, and met its own expectations. */
export function replay(
  actions: readonly Action[],
  { text, notes }: SavedScenario,
): { differences: Difference[]; holds: boolean } {
  const scenario = parseScenario(text, "saved.yaml");
  const options = { seed: 1, version: "", buggify: false, hasher: null, keepEvents: "judged" } as const;
  const { record, verdict } = simulate({ scenario, ...options });
  const calls = new Set(record.calls);
  const differences: Difference[] = [];
  for (const action of actions.filter(({ name }) => name.startsWith("data."))) {
    const call = calls.values().find((each) => isCallOf(action, each));
    if (call !== undefined) calls.delete(call);
    if (action.answer === undefined && action.error === undefined) continue;
    const before = seen(action);
    const after = played(action, call);
    if (before === after) continue;
    const { key, node } = action.params as { key: string; node: string };
    const names = call === undefined ? ["ends early", `${key} at ${node} was refused`] : [`"${call.as}"`];
    differences.push({
      text: `${action.name} ${JSON.stringify(action.params)}: ${before}, then ${after}`,
      isOnlyCode: before.startsWith("error") && after.startsWith("error"),
      isSilent: !notes.some((note) => names.some((name) => note.includes(name))),
    });
  }
  const keys = new Set(actions.map(({ params }) => params["key"]));
  for (const { as, call } of calls)
    if (call.request.kind === "data" && keys.has(call.request.key))
      differences.push({ text: `nobody asked for "${as}"`, isOnlyCode: false, isSilent: true });
  const holds = verdict.broken === null && verdict.results.every((each) => each.verdict === "holds");
  return { differences, holds };
}
