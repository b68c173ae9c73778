/** Writes a scenario as YAML in the way people write it: short forms, durations with units, and no default values. */
import type { Latency } from "../text/settings/terms.ts";
import { queueMax } from "../overload/capacity.ts";
import { clientDefaults } from "../overload/client-settings.ts";
import { parseDuration } from "../text/parse-duration.ts";
import {
  type Action,
  clusterDefaults,
  loadDefaults,
  type Scenario,
  type ScenarioSource,
  type Step,
} from "./schema.ts";
import { yamlOf } from "./write/yaml.ts";
import { formatOf } from "../kinds/formats.ts";

type Fields = Readonly<Record<string, unknown>>;

/** Returns the text of a file from which `parseScenario` reads the same scenario. */
export function scenarioToYaml(scenario: Scenario): string {
  return yamlOf(sourceOf(scenario));
}

/** A comment, so that earlier versions still read the file. */
const minimisedMark = "# Minimised: the proof of its failure lists all steps.";

/** The file says that it is minimised, so its failure has the same proof wherever it is replayed. */
export const minimisedToYaml = (scenario: Scenario): string =>
  `${minimisedMark}\n${scenarioToYaml(scenario)}`;

export const isMinimisedYaml = (text: string): boolean => text.startsWith(minimisedMark);

function sourceOf(scenario: Scenario): ScenarioSource {
  const { name, about, lesson, setting, predict, answer, rarePaths, cluster, network } = scenario;
  const { byHand, exact, search, load, storm, planned, calm, steps, end, label, expect } = scenario;
  const { summary, choices, right, picture, proof, why, changes } = scenario;
  // A field is also written with the schema's default when the kind has another one.
  const { ownDefaults = [] } = formatOf(cluster);
  return given({
    name,
    aliases: scenario.aliases,
    lesson,
    summary,
    about,
    setting,
    assumes: scenario.assumes,
    predict,
    choices,
    right,
    answer,
    rarePaths,
    seed: scenario.seed,
    seedOffset: scenario.seedOffset,
    cluster: clusterSource(cluster),
    network: network && linkSource(network),
    byHand,
    exact,
    load: load && {
      ...loadSource(load),
      ...((ownDefaults.includes("clients") || load.workload !== undefined) && { clients: load.clients }),
      ...(ownDefaults.includes("mix") && load.workload === undefined && { mix: load.mix }),
    },
    storm: storm && timed(storm, ownDefaults.includes("every") ? {} : { every: 1_000 }),
    calm: calm === undefined ? undefined : durationText(calm),
    search,
    planned: planned && plannedSource(planned),
    steps: isEmpty(steps) ? undefined : steps.map(stepSource),
    whatIf: scenario.whatIf?.map((whatIf) =>
      Object.fromEntries(Object.entries(whatIf).map(([name, value]) => [name, timed(value)])),
    ),
    unstaged: scenario.unstaged,
    end: end === 0 ? undefined : durationText(end),
    label: isEmpty(label) ? undefined : label,
    expect: isEmpty(expect) ? undefined : expect.map(expectationSource),
    picture,
    proof,
    why,
    changes: changes?.map((change) => ({ ...change, expect: change.expect.map(expectationSource) })),
  } satisfies Record<keyof Scenario, unknown>) as unknown as ScenarioSource;
}

function clusterSource(cluster: Scenario["cluster"]): Fields {
  const { kind, nodes, replication, storage, system: _, ...others } = cluster;
  const format = formatOf(cluster);
  const numbered = format.numberedNodes?.(nodes.length) ?? nodes.map((_node, index) => `node-${index + 1}`);
  const areNumbered =
    !format.ownDefaults?.includes("nodes") && nodes.every((node, index) => node === numbered[index]);
  const settings = {
    ...others,
    replication: replication && timed(replication),
    storage: storage && given(storage),
    capacity: others.capacity && given(others.capacity, { queue: queueMax }),
  };
  return {
    ...given({ kind }),
    nodes: areNumbered ? nodes.length : nodes,
    ...timed(settings, clusterDefaults),
  };
}

const clientSource = (client: object | undefined) => client && timed(client, { ...clientDefaults });

function loadSource({ mix, prefixes, replay, client, ...others }: NonNullable<Scenario["load"]>): Fields {
  const shares = given(mix, loadDefaults.mix);
  return {
    ...timed({ ...others, client: clientSource(client) }, loadDefaults),
    ...(prefixes.join() === loadDefaults.prefixes.join() ? {} : { prefixes }),
    ...(isEmpty(shares) ? {} : { mix: shares }),
    ...(replay && { replay: replay.map((operation) => timed(operation)) }),
  };
}

function plannedSource({
  faults,
  operations,
  client,
  followsMembers,
  loads,
  until,
  restarts,
  awaitLoss,
}: NonNullable<Scenario["planned"]>): Fields {
  return given({
    client: clientSource(client),
    followsMembers,
    loads: loads?.map((load) => timed({ ...load, client: clientSource(load.client) })),
    faults: isEmpty(faults)
      ? undefined
      : faults.map((fault) => ({
          at: durationText(fault.at),
          do: actionSource(fault.do),
          ...(fault.awaitLoss !== undefined && { awaitLoss: durationText(fault.awaitLoss) }),
        })),
    operations: isEmpty(operations)
      ? undefined
      : operations.map(({ at, client, do: action, once }) => ({
          at: durationText(at),
          client,
          do: actionSource(action),
          ...given({ once }),
        })),
    until: until === undefined ? undefined : durationText(until),
    awaitLoss: awaitLoss === undefined ? undefined : durationText(awaitLoss),
    restarts,
  });
}

export function stepSource({ do: actions, repeat, show, ...others }: Step): Fields {
  const acts = actions.map(actionSource);
  return {
    ...timed(others),
    do: acts.length === 1 ? acts[0] : acts,
    ...(show === undefined ? {} : { show: show.about === null ? show.panel : show }),
    ...(repeat === undefined ? {} : { repeat: timed(repeat, { every: 0 }) }),
  };
}

function expectationSource(expectation: Scenario["expect"][number]): Fields {
  if ("check" in expectation) return { check: given(expectation.check, { is: "valid" }) };
  if ("always" in expectation && expectation.always.is) return { always: expectation.always.name };
  if ("at-end" in expectation && expectation["at-end"].is) return { "at-end": expectation["at-end"].name };
  if ("spread" in expectation) return { spread: given(expectation.spread, { "s-curve": false }) };
  if ("next-write" in expectation) return { "next-write": timed(expectation["next-write"]) };
  return expectation;
}

function actionSource(action: Action): Fields {
  return { [action.name]: valueSource(action) };
}

function valueSource(action: Action): unknown {
  switch (action.name) {
    case "restart":
      return action.value.clock === "keep" ? action.value.node : action.value;
    case "link":
      return linkSource(action.value);
    case "zone-latency":
      return durationText(action.value);
    case "broadcast":
      return given(action.value, { order: "unordered" });
    case "clock":
      return timed(action.value, { drift: 0 });
    case "flap":
    case "pass-time":
    case "kill-leader":
    case "pause-leader":
    case "isolate-leader":
    case "rule":
      return timed(action.value);
    case "disk": {
      const { fail } = action.value;
      return timed({ ...action.value, fail: fail && given(fail, { nth: 1, lasts: "once" }) });
    }
    default:
      return typeof action.value === "string" ? action.value : given(action.value);
  }
}

function linkSource({ latency, ...others }: { latency?: Latency | null | undefined }): Fields {
  return { ...given(others), ...(latency === undefined ? {} : { latency: latencySource(latency) }) };
}

function latencySource(latency: Latency | null): unknown {
  switch (latency?.kind) {
    case undefined:
      return null;
    case "constant":
      return durationText(latency.ms);
    case "uniform":
      return { min: durationText(latency.minMs), max: durationText(latency.maxMs) };
    case "exponential":
      return { mean: durationText(latency.meanMs) };
  }
}

/** Names of fields that contain durations. If such a field contains something else, it is not a number. */
const durations: ReadonlySet<string> = new Set([
  "after",
  "at",
  "backoff",
  "by",
  "deadline",
  "down",
  "every",
  "antiEntropyInterval",
  "for",
  "hintLifetime",
  "longest",
  "offset",
  "requestTimeout",
  "slow",
  "timeout",
  "tombstoneLifetime",
  "up",
  "within",
  "zoneLatency",
]);

/** The fields that differ from the defaults, with durations as text. */
const timed = (fields: object, usual: Fields = {}): Fields =>
  Object.fromEntries(
    Object.entries(given(fields, usual)).map(([name, value]) => [
      name,
      durations.has(name) && typeof value === "number" ? durationText(value) : value,
    ]),
  );

const given = (fields: object, usual: Fields = {}): Fields =>
  Object.fromEntries(
    Object.entries(fields).filter(([name, value]) => value !== undefined && value !== usual[name]),
  );

const isEmpty = (items: object) => Object.keys(items).length === 0;

const unitsMs = { h: 3_600_000, m: 60_000, s: 1_000, ms: 1 };

/**
 * Uses the largest unit that needs no decimals or only a few. If no text is exact, returns the number of milliseconds.
 */
function durationText(ms: number): string | number {
  const sign = ms < 0 ? "-" : "";
  const size = Math.abs(ms);
  for (const [unit, unitMs] of Object.entries(unitsMs)) {
    if (size < unitMs && unit !== "ms") continue;
    const amount = size / unitMs;
    const text = `${amount}${unit}`;
    const isShort =
      Number.isInteger(amount) || (unit === "s" && Number.isInteger(amount * 10)) || unit === "ms";
    if (isShort && parseDuration(text) === size) return `${sign}${text}`;
  }
  return ms;
}
