/** Finds contradictions in the store's settings, actions, conditions and expectations. */
import { withoutAbsent } from "../../../fields.ts";
import { problemOfSettings, replicationDefaults } from "../replication/settings.ts";
import { strongSettingsOf } from "../replication/strong-settings.ts";
import type { Path, Problem } from "../../../text/settings/problem.ts";
import { nothingToDo } from "../../../faults/row.ts";
import { actionsOf, allActionsOf, asOf, type Names, undefinedName } from "../../../scenario/parse/names.ts";
import type { Condition, Expectation, Scenario } from "../../../scenario/schema.ts";
import { quorumOf } from "./quorum.ts";
import { isStrong } from "./strong.ts";
import { zoneProblems } from "./zone-problems.ts";

/**
 * Most nodes of a cluster with gossip. Each event has a clock with an entry for every node, and the number of events
 * before the cluster is at rest grows with the square of its size. 100 nodes need 1.6 GB, and 200 would need 12 GB.
 */
const membersMax = 100;
/** Reserved for an empty context, so it cannot be the name of an operation. */
const blind = "blind";

export function* storeProblems(scenario: Scenario, names: Names): Generator<Problem> {
  yield* clusterProblems(scenario.cluster);
  if (scenario.cluster.modules !== undefined && scenario.changes !== undefined)
    yield {
      path: ["changes"],
      message: `slides play "changes" without your code, so a scenario with "modules" cannot have them`,
    };
  yield* zoneProblems(scenario, names);
  yield* loadProblems(scenario);
  yield* stormProblems(scenario);
  for (const [index, { when }] of scenario.steps.entries())
    if (when !== undefined) yield* conditionProblems(when, ["steps", index, "when"], scenario, names);
  yield* requestProblems(scenario);
  for (const { action, path } of allActionsOf(scenario)) {
    const { name, value } = action;
    yield* groupProblems(value, [...path, name], scenario);
    if (name === "settings") yield* nothingToDo(value, [...path, name]);
    if (name === "compare" && value.node === value.with)
      yield { path: [...path, name, "with"], message: `${value.node} cannot compare with itself` };
  }
  for (const [index, expectation] of scenario.expect.entries())
    yield* expectationProblems(expectation, ["expect", index, Object.keys(expectation)[0]!], scenario, names);
}

function* clusterProblems(cluster: Scenario["cluster"]): Generator<Problem> {
  const { nodes, gossip, replication = {}, requestTimeout } = cluster;
  if (gossip && nodes.length > membersMax) {
    yield {
      path: ["cluster", "nodes"],
      message: `a cluster of ${nodes.length} nodes does not fit into memory: take at most ${membersMax}, or "gossip: false", with which nodes do not look for each other`,
    };
  }
  yield* quorumProblems(cluster, nodes.length, ["cluster"]);
  const message = problemOfSettings(
    { ...replicationDefaults, ...withoutAbsent(replication) },
    requestTimeout,
  );
  if (message !== null) yield { path: ["cluster", "replication"], message: message.replace(/\.$/, "") };
}

interface PartOfQuorum {
  readonly n?: number | undefined;
  readonly r?: number | undefined;
  readonly w?: number | undefined;
}

/** `usual`: the values for absent fields. Without it, majorities of `n`. */
export function* quorumProblems(
  { n, r, w }: PartOfQuorum,
  nodes: number,
  path: Path,
  usual: PartOfQuorum = {},
): Generator<Problem> {
  if (n !== undefined && n > nodes) {
    yield { path: [...path, "n"], message: `n = ${n} replicas need ${n} nodes, and there are ${nodes}` };
    return;
  }
  const copies = n ?? usual.n ?? Math.min(3, nodes);
  for (const [name, wanted] of [
    ["r", r ?? (n === undefined ? undefined : usual.r)],
    ["w", w ?? (n === undefined ? undefined : usual.w)],
  ] as const) {
    if (wanted === undefined || wanted <= copies) continue;
    const at = (name === "r" ? r : w) === undefined ? "n" : name;
    yield {
      path: [...path, at],
      message: `${name} = ${wanted} can never be met: a key has n = ${copies} ${copies === 1 ? "replica" : "replicas"}`,
    };
  }
}

function* loadProblems({ load, cluster }: Scenario): Generator<Problem> {
  if (load === undefined) return;
  const consistency = load.consistency === "any" ? undefined : load.consistency;
  if (load.mix.cas && !load.prefixes.some((prefix) => isStrong({ key: `${prefix}1`, consistency }, cluster)))
    yield { path: ["load", "mix", "cas"], message: `"cas" needs strong keys: add "consistency: strong"` };
  if (load.workload === "lin-kv" && !isStrong({ key: "0", consistency }, cluster))
    yield { path: ["load", "workload"], message: `lin-kv needs strong keys: add "consistency: strong"` };
  if (load.client !== undefined) yield* clientProblems(load);
  const { n, r, w } = load;
  const fixed = { n, r: r === "any" ? undefined : r, w: w === "any" ? undefined : w };
  yield* quorumProblems(fixed, cluster.nodes.length, ["load"], cluster);
}

function* clientProblems({
  retries,
  consistency,
  workload,
  mix,
}: NonNullable<Scenario["load"]>): Generator<Problem> {
  if (retries > 0)
    yield {
      path: ["load", "retries"],
      message: `"retries" is the share of writes that are sent again later, and "client" has its own: write "client: { retries: 3 }"`,
    };
  if (consistency === "causal" || consistency === "any")
    yield {
      path: ["load", "consistency"],
      message: `a causal session waits for its previous request, and with "client" no request waits: choose eventual or strong`,
    };
  const message = `"client" sends only put, get, delete and cas`;
  if (workload !== undefined) yield { path: ["load", "workload"], message: `${message}: use "mix"` };
  for (const name of ["mint", "append"] as const)
    if (mix[name]) yield { path: ["load", "mix", name], message: `${message}: leave "${name}" out` };
}

function* stormProblems({ storm, cluster }: Scenario): Generator<Problem> {
  if (storm === undefined) return;
  const { n } = quorumOf(cluster);
  const forGood = storm.faults.indexOf("lose-node");
  if (forGood >= 0 && cluster.nodes.length <= n) {
    yield {
      path: ["storm", "faults", forGood],
      message: `"lose-node" needs more than n = ${n} nodes, because n nodes must remain after the loss`,
    };
  }
}

/** `owner`: an action, a condition or an expectation, which may name a Raft group. */
function* groupProblems(owner: unknown, path: Path, { cluster }: Scenario): Generator<Problem> {
  const { group } = owner as { readonly group?: number };
  if (group === undefined) return;
  const last = strongSettingsOf(cluster.replication?.raft).splits.length;
  const message = `there is no Raft group ${group}: the last one is ${last}, and "splits" makes more`;
  if (group > last) yield { path: [...path, "group"], message };
}

function* conditionProblems(
  when: Condition,
  path: Path,
  scenario: Scenario,
  names: Names,
): Generator<Problem> {
  const { gossip, nodes } = scenario.cluster;
  if ("leader" in when && when.leader !== true) yield* names.inFields(when, ["leader"], path);
  yield* groupProblems(when, path, scenario);
  if (!("settled" in when)) return;
  const message = `without gossip the nodes never hear of each other: "settled" cannot come true`;
  if (!gossip && nodes.length > 1) yield { path: [...path, "settled"], message };
  else if (when.settled !== true) yield* names.inFields(when, ["settled"], path);
}

/** Checks what a request needs from the steps before it: earlier answers, and enough nodes for its quorum. */
function* requestProblems(scenario: Scenario): Generator<Problem> {
  const { cluster } = scenario;
  const present = new Set<string>(cluster.nodes);
  const operations = new Set<string>();
  for (const { action, path } of actionsOf(scenario)) {
    const { name, value } = action;
    const at = (...parts: Path): Path => [...path, name, ...parts];
    const nodes = Math.max(cluster.nodes.length, present.size);
    if (name === "add") present.add(value);
    if (name === "remove") present.delete(value);
    if (name === "settings") yield* quorumProblems(value, nodes, at(), cluster);
    if (name === "put" || name === "get" || name === "delete") {
      const expected = name === "get" ? undefined : value.if;
      if (expected !== undefined && !isStrong(value, cluster))
        yield { path: at("if"), message: `"if" needs a strong key: add "consistency: strong"` };
      if (expected !== undefined && "read" in expected)
        yield* undefinedName("operation", expected.read, operations, at("if", "read"), " before it");
      if (value.context !== blind)
        yield* undefinedName("operation", value.context, operations, at("context"), " before it");
      yield* quorumProblems(value, nodes, at(), cluster);
    }
    const as = asOf(action);
    const message = `"${blind}" is reserved for the empty context: give the operation another name`;
    if (as === blind) yield { path: at("as"), message };
    else if (as !== undefined) operations.add(as);
  }
}

function* expectationProblems(
  expectation: Expectation,
  path: Path,
  scenario: Scenario,
  names: Names,
): Generator<Problem> {
  const at = (...parts: Path): Path => [...path, ...parts];
  if ("stamps" in expectation) {
    const { length } = scenario.cluster.nodes;
    for (const [label, stamp] of Object.entries(expectation.stamps)) {
      yield* names.unknownLabels([label], at(label));
      if (stamp.length === length) continue;
      yield {
        path: at(label),
        message: `the stamp of "${label}" has ${stamp.length} numbers, and the cluster has ${length} nodes`,
      };
    }
  }
  if ("earlier-by-wall-clock" in expectation) {
    yield* names.unknownLabels(expectation["earlier-by-wall-clock"], path);
  }
  if ("moved" in expectation) {
    const { from, to, ring, modulo } = expectation.moved;
    yield* undefinedName("snapshot", from, names.snapshots, at("from"));
    yield* undefinedName("snapshot", to, names.snapshots, at("to"));
    for (const [field, [low, high]] of Object.entries({ ring, modulo })) {
      if (low > high)
        yield { path: at(field), message: `"${field}" goes from ${low} to ${high}, which is an empty range` };
    }
  }
  if ("leader" in expectation) yield* names.inFields(expectation.leader, ["is"], path);
  yield* groupProblems(Object.values(expectation)[0], path, scenario);
}
