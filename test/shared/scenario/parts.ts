/** Every part of the scenario format, with its schema, its needs and an example. The reference is made of them. */
import { z } from "zod";
import { type Feature, featuresMeeting, type Requirement } from "../../../shared/node/features.ts";
import { handActions } from "../../../shared/scenario/schema/by-hand.ts";
import * as needs from "../../../shared/scenario/needs.ts";
import { conditionSchemas, scenarioSchema, stormFaults } from "../../../shared/scenario/schema.ts";
import { actionSchemas } from "../../../shared/scenario/schema/actions.ts";
import { expectationSchemas } from "../../../shared/scenario/schema/expectations.ts";

export interface Part {
  readonly name: string;
  readonly schema: z.ZodType;
  readonly requirements: readonly Requirement[];
  /** For each requirement, the first feature that meets it. */
  readonly needs: readonly Feature[];
  /** As it stands in a file. */
  readonly example: string;
  /** A whole file for this kind of node, with the example in its last line. */
  fileFor(kind: string): string;
}

/** The labels, snapshots, rules and answers that the examples name. */
const head = `name: example
label: { a: { node: A }, b: { node: B } }
`;
const steps = `steps:
  - do: [{ snapshot: before }, { snapshot: after }, { rule: { do: hold, message: NONE, name: slow } }]
  - do: { put: { node: A, key: x, value: v } }
  - do: { get: { node: A, key: x, as: read } }
`;
const heldRead = "  - do: { hold: all }\n  - { background: true, do: { get: { node: A, key: x } } }\n";
/** The examples name the messages of an algorithm. */
const ofRead = (example: string) => example.replace(/message: .* }/, "message: READ, from: A, to: B }");
const cluster = (kind: string) => `cluster:\n  kind: ${kind}\n  nodes: [A, B, C, D]\n`;
const programSettings = "  settings: { command: [./node.py], workload: broadcast }\n";

const usualFeature = (need: Requirement): Feature => featuresMeeting(need)[0];

function partsOf<Name extends string>(
  table: Readonly<Record<Name, readonly Requirement[]>>,
  schemas: Readonly<Record<NoInfer<Name>, z.ZodType>>,
  values: Readonly<Record<NoInfer<Name>, string>>,
  lines: (example: string, name: Name) => string,
): Part[] {
  // The reference lists the parts in the order of their examples.
  return (Object.keys(values) as Name[]).map((name) => {
    const example = `${name}: ${values[name]}`;
    const fileFor = (kind: string) => {
      // A setting of the cluster replaces the usual one.
      const zones = kind === "store" && /zone/.test(name) ? "  zones: [eu-a, eu-b]\n" : "";
      const usual = (cluster(kind) + zones).replace(new RegExp(`^  ${name}: .*\n`, "m"), (line) =>
        table === (needs.clusterNeeds as object) ? "" : line,
      );
      const body = lines(example, name);
      if (kind === "program") return `${head}${usual}${programSettings}${body.replace(steps, "")}`;
      if (kind === "etcd")
        return `${head}${usual}${body.replace(steps, body.includes("expect:") ? "" : "steps:\n")}`;
      const isByHand = (name in handActions || name === "fire") && table === (needs.actionNeeds as object);
      if (isByHand && (kind === "register" || kind === "store"))
        return `${head}${usual}${steps}${heldRead}  - do: [{ ${ofRead(example)} }, { hold: all }, { release: all }]`;
      if (kind === "register" || !table[name].map(usualFeature).includes("algorithm"))
        return `${head}${usual}${body}`;
      // An algorithm has no keys to read.
      const own = body.replace(steps, body.includes("expect:") ? "" : "steps:\n");
      return `${head}${isByHand ? "byHand: true\n" : ""}${usual}${own}`;
    };
    return {
      name,
      schema: schemas[name],
      requirements: table[name],
      needs: table[name].map(usualFeature),
      example,
      fileFor,
    };
  });
}

const actions = partsOf(
  needs.actionNeeds,
  actionSchemas,
  {
    put: "{ node: A, key: x, value: milk }",
    get: "{ node: B, key: x, as: second read }",
    delete: "{ node: A, key: x }",
    fill: "{ node: A, keys: 20 }",
    "get-all": "{ node: B, keys: 20 }",
    call: "{ node: A, request: { kind: state, key: x } }",
    act: "{ node: A, action: propose, value: milk }",
    crash: "{ node: A, sends: 1 }",
    betray: "C",
    deliver: "{ message: PREPARE, from: A, to: B }",
    drop: "{ message: PROMISE, from: B, to: A }",
    duplicate: "{ message: ACCEPT, from: A, to: C, nth: 2 }",
    fire: "{ node: A, timer: prepare }",
    hold: "all",
    "deliver-all": "{}",
    "pass-time": "{ for: 10s }",
    release: "all",
    kill: "A",
    pause: "A",
    resume: "A",
    stop: "A",
    restart: "A",
    partition: "{ groups: [[A, B], [C, D]] }",
    isolate: "A",
    cut: "{ from: A, to: B }",
    flap: "{ from: A, to: B, up: 200ms, down: 100ms }",
    heal: "all",
    link: "{ from: A, latency: { min: 5ms, max: 50ms }, loss: 0.1 }",
    clog: "{ from: A, to: B }",
    reset: "{ from: A, to: B }",
    "lose-answers": "{ from: A, to: B, after: COMMIT, share: 0.5 }",
    rule: "{ do: drop, message: REPLICATE, from: A, key: x, nth: 2 }",
    "end-rule": "slow",
    "kill-zone": "eu-a",
    "pause-zone": "eu-a",
    "resume-zone": "eu-a",
    "restart-zone": "eu-a",
    "isolate-zone": "eu-a",
    "zone-latency": "20ms",
    clock: "{ node: B, offset: -5s }",
    snapshot: "healed",
    note: "The network is whole again.",
    pace: "slow",
    wipe: "A",
    "old-disk": "{ node: A, of: before }",
    disk: "{ node: B, fail: { operation: sync } }",
    add: "E",
    remove: "D",
    compare: "{ node: A, with: B }",
    settings: "{ n: 4, r: 3, w: 3 }",
    capacity: "{ rate: 20, queue: 10 }",
    local: "{ node: A, text: thinks }",
    tell: "{ node: A, to: B, text: hello }",
    broadcast: "{ node: A, text: hello, order: causal }",
    mint: "{ node: A }",
    transaction: "{ node: A, compare: [{ key: x, version: 0 }], success: [{ put: x, value: ann }] }",
    append: "{ node: A, keys: [x, y], value: word }",
    reduce: "{ node: A, name: counter.add, args: { name: visits, by: 2 } }",
    query: "{ node: A, name: counter.value, args: { name: visits }, consistency: strong }",
    transfer: "{ to: B }",
    voters: "{ node: A, nodes: [A, B, C] }",
    campaign: "{ node: B }",
    recover: "{ node: A }",
    "cluster-snapshot": "{ node: A }",
    "kill-leader": "{ for: 1s }",
    "pause-leader": "{ for: 1s }",
    "isolate-leader": "{}",
  },
  (example) => `${steps}  - do: { ${example} }`,
);

const { context, orBlind, token, n, r, w, sloppy, consistency, if: condition } = needs.requestNeeds;

const requestOptions = partsOf(
  { context, orBlind, token, n, r, w, sloppy, consistency, if: condition },
  actionSchemas.put.shape,
  {
    context: "read",
    orBlind: "true",
    token: "order-17",
    n: "4",
    r: "1",
    w: "3",
    sloppy: "true",
    consistency: "causal",
    if: "{ version: 0 }, consistency: strong",
  },
  (example) => `${steps}  - do: { put: { node: A, key: x, value: v, ${example} } }`,
);

const conditions = partsOf(
  needs.conditionNeeds,
  conditionSchemas,
  {
    event: "{ node: A, name: reply }",
    idle: "true",
    calm: "true",
    settled: "[A, B, C, D]",
    leader: "[B, C]",
    "caught-up": "true",
    role: "{ is: master, count: 2 }",
  },
  (example) => `${steps}  - { when: { ${example} }, do: { note: now } }`,
);

const faults = Object.entries(stormFaults).map(([name, description]): Part => ({
  name,
  schema: z.literal(name).describe(description),
  requirements: needs.faultNeeds[name as keyof typeof stormFaults],
  needs: needs.faultNeeds[name as keyof typeof stormFaults].map(usualFeature),
  example: `faults: [${name}]`,
  fileFor: (kind) => `${head}${cluster(kind)}storm: { for: 4s, every: 300ms, faults: [${name}] }`,
}));

const loadShape = scenarioSchema.shape.load.unwrap().shape;

const loadOptions = partsOf(
  needs.loadNeeds,
  loadShape,
  {
    for: "2s",
    actions: "{ propose: { times: 3, values: [milk, eggs] } }",
    clients: "5",
    rate: "40",
    minOperations: "100",
    workload: "unique-ids",
    replay: "[{ id: 1, at: 20ms, client: 1, f: read }]",
    keys: "10",
    prefixes: "[cart-, visits-]",
    mix: "{ put: 3, get: 1 }",
    stick: "true",
    contexts: "0.5",
    retries: "0.2",
    client: "{ timeout: 1s, retries: 2 }",
    n: "4",
    r: "any",
    w: "1",
    sloppy: "any",
    consistency: "causal",
  },
  (example, name) => `load: { ${name === "for" ? "" : "for: 1s, "}${example} }`,
);

const mix = partsOf(
  needs.mixNeeds,
  loadShape.mix.unwrap().shape,
  { put: "3", get: "2", delete: "1", mint: "1", cas: "1", add: "1", read: "1", append: "1" },
  (example, name) => `load: { for: 1s, mix: { ${example} }${name === "cas" ? ", consistency: strong" : ""} }`,
);

const clusterSettings = partsOf(
  needs.clusterNeeds,
  scenarioSchema.shape.cluster.shape,
  {
    kind: "register",
    settings: "{ writeBack: false }",
    nodes: "[A, B, C]",
    preset: "lab",
    gossip: "false",
    membership: "{ probeInterval: 500 }",
    n: "3",
    r: "2",
    w: "2",
    virtualNodes: "8",
    zones: "[eu-a, eu-b]",
    zoneAware: "false",
    zoneLatency: "2ms",
    requestTimeout: "5s",
    traceClients: "true",
    capacity: "{ rate: 200 }",
    replication: "{ hints: false }",
    modules: "[./stock.js]",
    clocks: "memory",
    storage: "{ sync: off }",
  },
  (example) => `  ${example}`,
);

const expectations = partsOf(
  needs.expectationNeeds,
  expectationSchemas,
  {
    event: "{ node: A, type: lost, count: 0 }",
    order: "[a, b]",
    before: "[a, b]",
    concurrent: "[a, b]",
    past: "{ of: b, is: [a] }",
    operations: "{ as: read, values: [], count: 1 }",
    always: "one value is chosen",
    "at-end": "{ name: every proposer knows, is: true }",
    workload: "{ availability: total }",
    figures: "{ msgsPerOp: 30, stableMedian: 400ms, stableLatency: 600ms }",
    check: "{ model: kv }",
    "next-write": "{ after: a, within: 1500ms }",
    stamps: "{ a: [1, 0, 0, 0], b: [1, 1, 0, 0] }",
    "earlier-by-wall-clock": "[b, a]",
    "sorted-by": "{ clock: lamport, reversals: { count: 0 } }",
    "lamport-without-cause": "{ at-least: 1 }",
    "delivery-violations": "{ of: causal, count: 0 }",
    held: "{ node: C, count: 1 }",
    "unique-ids": "true",
    "no-lost-writes": "true",
    "latest-values": "true",
    "causal-sessions": "true",
    "fresh-reads": "true",
    "lost-writes": "{ key: x, count: 1 }",
    "stale-reads": "{ at-most: 2 }",
    state: "{ node: C, key: x, values: [milk, eggs] }",
    "explained-reads": "true",
    converged: "true",
    exchange: "{ node: A, outcome: repaired, keys: { count: 1 } }",
    moved: "{ from: before, to: after, keys: 1000, ring: [0.1, 0.3], modulo: [0.7, 0.9] }",
    membership: "both",
    settled: "true",
    "same-view": "{ node: A, about: C, statuses: [suspect, dead], after: [a, b] }",
    spread: "{ about: D, status: dead, rounds: 5 }",
    "raft-invariants": "hold",
    leader: "{ is: [B, C] }",
    "new-terms": "{ after: a, count: 0 }",
    "caught-up": "true",
    "consistent-cuts": "true",
  },
  (example) => `${steps}expect:\n  - ${example}`,
);

export const parts = {
  clusterSettings,
  actions,
  requestOptions,
  conditions,
  loadOptions,
  mix,
  faults,
  expectations,
};
