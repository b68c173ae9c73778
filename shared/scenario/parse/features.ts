/** Checks that a scenario fits its kind of node: the kind's own settings and requests, and the features in ../needs.ts. */
import type { z } from "zod";
import { kindNamed, kinds } from "../../kinds/cores.ts";
import { oncePer } from "../../memoise.ts";
import { describeNeed, missingFeature, type Requirement } from "../../node/features.ts";
import type { NodeKind } from "../../node/types.ts";
import { listed } from "../../text/listed.ts";
import { suggestion } from "../../text/names.ts";
import { type Path, type Problem, describeValue } from "../../text/settings/problem.ts";
import { parseBySchema } from "../../text/settings/shape.ts";
import { normaliseSpelling } from "../../text/spelling.ts";
import * as needs from "../needs.ts";
import {
  type Action,
  clusterDefaults,
  type Expectation,
  loadDefaults,
  type Scenario,
  scenarioSchema,
  type ScenarioSource,
} from "../schema.ts";
import { operationNames } from "../schema/expectations.ts";
import { shotsOf } from "../slide-labels.ts";
import { allActionsOf } from "./names.ts";
import { checkedType, isWaiver } from "../workload/named.ts";
import { formatOf, kindFormat } from "../../kinds/formats.ts";

/** A part of the file, and the features that it needs. `what` describes a value, and by default it is the field. */
type Use = readonly [path: Path, needs: readonly Requirement[], what?: string];
type Traits = Pick<NodeKind, "name" | "features" | "settings" | "requests">;
type Table = Readonly<Record<string, readonly Requirement[]>>;

/** With the `source` of its file, the settings of the cluster that stand there count even if they are the defaults. */
export function* featureProblems(scenario: Scenario, source?: unknown): Generator<Problem> {
  const { kind: name } = scenario.cluster;
  const format = formatOf(scenario.cluster);
  const known = [...new Set([...kinds.map(({ name }) => name), ...kindFormat.names])];
  if (name !== undefined && !known.includes(name) && !format.isFile?.(name)) {
    const choice =
      suggestion(name, known) ||
      `: choose ${listed([...known, "the path of an algorithm's or a system's file"], "or")}`;
    yield { path: ["cluster", "kind"], message: `there is no kind of node "${name}"${choice}` };
    return;
  }
  const kind: Traits = format.traits ? { ...format.traits, name: name! } : kindNamed(name);
  yield* ownProblems(scenario, kind);
  for (const [path, needed, what = describeValue(path)] of usesOf(
    withoutDefaultChecks(scenario, source),
    writtenSettings(source),
  )) {
    const missing = missingFeature(kind.features, needed);
    if (missing !== undefined)
      yield {
        path,
        message: `${what} is not possible, because the kind "${kind.name}" has no ${describeNeed(missing)}`,
      };
  }
}

/** A default check needs only what its load needs, and the refusal must name the line of that. */
export const withoutDefaultChecks = (scenario: Scenario, source: unknown): Scenario =>
  source === undefined
    ? scenario
    : { ...scenario, expect: scenario.expect.slice(0, spelt(source).expect?.length ?? 0) };

function* ownProblems(scenario: Scenario, kind: Traits): Generator<Problem> {
  const { settings } = scenario.cluster;
  const { refusals = {} } = formatOf(scenario.cluster);
  const path = ["cluster", "settings"];
  if (refusals.settings === undefined)
    yield* shapeProblems(kind.settings, settings ?? {}, path, `the settings of the ${kind.name}`);
  else if (settings !== undefined) yield { path, message: refusals.settings };
  for (const { action, path: at } of allActionsOf(scenario)) {
    if (action.name !== "call") continue;
    if (refusals.call !== undefined) yield { path: at, message: refusals.call };
    else
      yield* shapeProblems(
        kind.requests,
        action.value.request,
        [...at, "call", "request"],
        `the request to the ${kind.name}`,
      );
  }
}

/** The value reaches the node as it is written, so other spellings are refused too. */
function shapeProblems(schema: z.ZodType, source: unknown, base: Path, whole: string): Problem[] {
  if (schema.safeParse(source).success) return [];
  const shape = parseBySchema(schema, { source }, whole);
  if ("problems" in shape)
    return shape.problems.map(({ path, message }) => ({ path: [...base, ...path], message }));
  return [{ path: base, message: `${whole} must be spelled exactly: write ${JSON.stringify(shape.value)}` }];
}

function* usesOf(scenario: Scenario, written: readonly string[]): Generator<Use> {
  const { cluster, load, storm, steps, label, expect } = scenario;
  const unwritten = Object.entries(clusterDefaults).filter(([field]) => !written.includes(field));
  yield* fieldUses(cluster, ["cluster"], needs.clusterNeeds, Object.fromEntries(unwritten));
  if (load !== undefined) {
    // A load needs keys unless it consists of actions, or of the requests of a workload.
    yield* fieldUses(load, ["load"], needs.loadNeeds, {
      ...loadDefaults,
      ...((load.actions !== undefined || formatOf(cluster).hasOwnWorkload) && { for: load.for }),
    });
    yield* fieldUses(load.mix, ["load", "mix"], needs.mixNeeds, loadDefaults.mix);
  }
  if (scenario.planned?.client !== undefined) yield [["planned", "client"], needs.loadNeeds.client];
  for (const [index, { client }] of scenario.planned?.loads?.entries() ?? [])
    if (client !== undefined) yield [["planned", "loads", index, "client"], needs.loadNeeds.client];
  yield* fieldUses(scenario.network ?? {}, ["network"], needs.linkNeeds);
  for (const field of ["byHand", "exact", "search", "assumes"] as const)
    if (scenario[field]) yield [[field], needs.actionNeeds.fire];
  if (storm?.traitors !== undefined) yield [["storm", "traitors"], needs.actionNeeds.betray];
  for (const [index, fault] of (storm?.faults ?? []).entries())
    yield [["storm", "faults", index], needs.faultNeeds[fault], `the fault "${fault}"`];
  for (const [index, { when = {}, show }] of steps.entries()) {
    yield* fieldUses(when, ["steps", index, "when"], needs.conditionNeeds);
    if (show !== undefined)
      yield [["steps", index, "show"], needs.panelNeeds[show.panel], `the view "${show.panel}"`];
  }
  for (const { action, path } of allActionsOf(scenario)) yield* actionUses(action, [...path, action.name]);
  for (const [name, wanted] of Object.entries(label)) {
    if ("action" in wanted && Object.hasOwn(needs.actionNeeds, wanted.action))
      yield [
        ["label", name, "action"],
        (needs.actionNeeds as Table)[wanted.action]!,
        `the action "${wanted.action}"`,
      ];
  }
  for (const [index, expectation] of expect.entries())
    yield* expectationUses(expectation, ["expect", index], formatOf(cluster).hasOwnOperations === true);
  for (const { shot, path } of shotsOf(scenario))
    yield* fieldUses(shot.picture ?? {}, [...path, "picture"], needs.figureNeeds);
}

/** The fields that differ from `usual`. */
function* fieldUses(
  fields: object,
  path: Path,
  table: Table,
  usual: Readonly<Record<string, unknown>> = {},
): Generator<Use> {
  for (const [name, value] of Object.entries(fields))
    if (value !== usual[name] && Object.hasOwn(table, name)) yield [[...path, name], table[name]!];
}

function* actionUses({ name, value }: Action, path: Path): Generator<Use> {
  yield [path, needs.actionNeeds[name]];
  if (name === "restart" && value.clock === "lose")
    yield [[...path, "clock"], needs.faultNeeds["lose-clock"]];
  if (name === "link") yield* fieldUses(value, path, needs.linkNeeds);
  if (name === "put" || name === "get" || name === "delete" || name === "get-all")
    yield* fieldUses(value, path, needs.requestNeeds);
}

/** An expectation about the results of an action needs what that action needs. */
function* expectationUses(expectation: Expectation, path: Path, hasOwnNames: boolean): Generator<Use> {
  if (isWaiver(expectation)) return;
  yield* fieldUses(expectation, path, needs.expectationNeeds);
  const f = operationNames.find((name) => "operations" in expectation && expectation.operations.f === name);
  if (f !== undefined && !hasOwnNames) {
    const needed = f === "cas" || f === "add" || f === "read" ? needs.mixNeeds.add : needs.actionNeeds[f];
    yield [[...path, "operations", "f"], needed, `the operation "${f}"`];
  }
  if (!("check" in expectation)) return;
  const { model, only } = expectation.check;
  if (only !== undefined) yield [[...path, "check", "only"], needs.actionNeeds.transaction];
  const type = checkedType({ model });
  if (model !== "set" && (type === "set" || type === "counter" || type === "echo"))
    yield [[...path, "check", "model"], needs.mixNeeds.add, `the model "${model}"`];
  if (type === "lists" || type === "registers")
    yield [[...path, "check", "model"], needs.mixNeeds.cas, `the model "${model}"`];
}

/** The source of a file that has the shape of a scenario, correctly spelt. */
export const spelt = (source: unknown): ScenarioSource => speltOnce(source as object);

const speltOnce = oncePer((source) => normaliseSpelling(scenarioSchema, source).source as ScenarioSource);

const writtenSettings = (source: unknown): string[] =>
  source === undefined ? [] : Object.keys(spelt(source).cluster);
