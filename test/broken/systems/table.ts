/**
 * Correct and wrong systems, with the verdict that each must get: the proof that a run can fail, and that it need not.
 *
 * A wrong answer is "invalid". Silence and missing evidence are "unknown". The mistakes are in test/programs/wrong
 * and in server/mistakes.mjs.
 *
 * `.ci/run full` runs the servers, the programs under faults, and the rows marked `live`. The gate judges a recording of
 * each other row, so run `npm run record:systems` after adding one.
 * `test:long` runs those live too, and ./main.ts repeats rows under load.
 *
 * A load without faults continues up to a count of operations, so a busy machine meets the same mistakes. If a mistake
 * needs a certain leader or read, let the steps bring that about, because a random load will sometimes miss it. A
 * mistake notes when it fires (test/programs/wrong/fired.mjs), and `npm run -s bench -- proofs` counts the proofs that
 * show such a step.
 */
import type { Case } from "./case.ts";
import { idleFaults } from "./idle-faults.ts";
import { program, type Script, server } from "./rows.ts";
import { till } from "./till.ts";
import { shops } from "./shop.ts";

const one = "--node-count 1 --time-limit 2 --rate 75 --final-wait 0.2";
const two = `${one} --node-count 2`;
/** For programs that gossip twice a second. */
const gossip = `${two} --final-wait 1.5`;
/** Long enough for the clients to leave their first keys. */
const manyKeys = `${two} --time-limit 4 --rate 100`;

/** The programs repeat a lost message after a second, so the final wait allows for a few hops of that. */
const partition = "--node-count 3 --time-limit 3 --final-wait 3 --nemesis partition --nemesis-interval 1";
const total = `${partition} --availability total`;
const kill = "--time-limit 3 --nemesis kill --nemesis-interval 1";
/** Requests overlap only when a call of a service takes time. */
const overlap = "--concurrency 4n --time-limit 3 --rate 150 --latency 10";
const level = (name: string): string => `--consistency-models ${name}`;

/** The first cut that the seed draws lasts to the end of the load, so only the lab's additional cut heals earlier. */
const oneCut = { flags: "--node-count 3 --final-wait 2 --nemesis partition", isLive: false };

const live = { isLive: true } as const;

const isolated = (node: string, duration: string): object[] => [
  { do: { isolate: node } },
  { after: duration, do: { heal: "cuts" } },
];
const wait = { after: "1s", do: { note: "the load has begun" } };

const broadcastAt = (node: string, message: number): object => ({
  call: { node, request: { kind: "broadcast", message } },
});
/** On a busy machine the load sends little. So the steps send two messages with one msg_id through n1. */
const endCut: Script = {
  name: "n2 cut off",
  loadFor: "2s",
  steps: [
    { do: [{ isolate: "n2" }, broadcastAt("n0", 1000), broadcastAt("n1", 1001)] },
    { after: "2500ms", do: { heal: "cuts" } },
  ],
};
/** Whichever node leads, it is cut off once. */
const eachCut: Script = {
  name: "each node cut off",
  loadFor: "9s",
  steps: [wait, wait, ...["n0", "n1", "n2"].flatMap((node) => isolated(node, "2500ms"))],
};
const untilWritten = (key: number): object => ({
  do: { call: { node: "n0", request: { kind: "write", key, value: 1 } } },
  repeat: { times: 50, every: "100ms", until: "ok" },
});
const onceN2 = (type: string, name: string, action: object, nth = 1): object => ({
  when: { event: { node: "n2", type, name, nth } },
  within: "30s",
  do: action,
});
/**
 * n2 misses a write, and then stands for election. At first nobody hears it, so it follows another node even if it has
 * won the first election. The load never touches the key, so it cannot hide the loss.
 */
const staleCandidate: Script = {
  name: "n2 misses a write",
  loadFor: "1s",
  steps: [
    { do: ["n0", "n1"].map((to) => ({ cut: { from: "n2", to } })) },
    untilWritten(1000),
    { do: { note: "n0 or n1 leads" } },
    onceN2("receive", "APPEND", { isolate: "n2" }),
    untilWritten(1001),
    { do: { note: "n2 lacks the write" } },
    onceN2("send", "REQUEST_VOTE", { heal: "cuts" }, 3),
    { after: "1s", do: { note: "n2 stands again" } },
    {
      do: { call: { node: "n2", request: { kind: "read", key: 1001 } } },
      repeat: { times: 10, every: "200ms" },
    },
  ],
};
/** The node is cut off first, so nobody else has its last writes. */
const nodeRestart: Script = {
  name: "n1 restarts",
  loadFor: "3s",
  steps: [
    wait,
    { do: { isolate: "n1" } },
    { after: "1s", do: [{ kill: "n1" }, { restart: "n1" }, { heal: "cuts" }] },
  ],
};

const echo = program("echo", "echo", one, [
  ["none", "valid", undefined, { flags: total }],
  ["quoted", "invalid", /The echo of .* was .* \* n0 echo/, live],
  ["node-adds-newline", "invalid", /The echo of .* was .* \* n1 echo/, { flags: "--node-count 2" }],
  ["null-late", "invalid", /n0/],
  ["answers-previous", "invalid", /The echo of .* was .* \* n0 echo/],
  ["other-field", "invalid", /lacks the field "echo", and has the extra field "text"/, live],
  ["other-field-late", "invalid", /lacks the field "echo"/, { maelstrom: "invalid" }],
  ["falls-silent", "invalid", /n0/, { maelstrom: "invalid" }],
  ["ignores-one", "invalid", /n0/, live],
  ["fails-late", "invalid", /n0/],
  ["crashes", "invalid", /n0 .*code 3/, live],
]);

const uniqueIds = program("unique-ids", "unique-ids", two, [
  ["none", "valid", undefined, { flags: total }],
  ["none", "valid", undefined, { flags: kill }],
  ["sometimes-busy", "valid"],
  ["same-counter", "invalid", /The id \d+ was handed out twice.* \* (n\d) .* \* (?!\1)n\d /],
  [
    "counter-in-memory",
    "invalid",
    /The id "n1-\d+" was handed out twice.* \* n1 /,
    { shows: /killed n1/, script: nodeRestart },
  ],
  ["wraps-around", "invalid", /The id "n\d-\d"/],
  ["one-duplicate", "invalid", /The id "n\d-1"/],
  ["rounded", "invalid", /The id \d{17}/, live],
  ["same-object", "invalid", /handed out twice.* \* (n\d) .* \* (?!\1)n\d /],
  ["other-field-late", "invalid", /lacks the field "id"/, { maelstrom: "valid", isLive: true }],
  ["other-field-once", "invalid", /lacks the field "id"/],
  ["mute-node", "unknown", /n1/, live],
  ["fails-late", "unknown", /n0.* n1/],
]);

const lostAt = (node: string): RegExp =>
  new RegExp(String.raw`\d was acknowledged and is lost: the final read on ${node} lacks it`);

const broadcast = [
  ...program("broadcast", "broadcast", `${two} --final-wait 1`, [
    ["none", "valid", undefined, { flags: `${total} --node-count 5` }],
    ["none", "valid", undefined, { script: endCut }],
    ["sometimes-unsure", "valid"],
    ["none", "invalid", lostAt("n[012]"), { shows: /killed n1/, script: nodeRestart }],
    [
      "no-retry",
      "invalid",
      lostAt("n[012]"),
      { shows: /BROADCAST .*\[message lost\] the link was blocked/, flags: partition },
    ],
    ["shared-ids", "invalid", lostAt("n2"), { shows: /to n2 .*\[message lost\]/, script: endCut }],
    ["any-ack", "invalid", lostAt("n2"), { shows: /to n2 .*\[message lost\]/, script: endCut }],
    ["batch-once", "invalid", lostAt("n[012]"), { shows: /BATCH .*\[message lost\]/, script: endCut }],
    ["acks-in-order", "valid", undefined, oneCut],
    [
      "acks-highest",
      "invalid",
      lostAt("n[012]"),
      { ...oneCut, shows: /\[message lost\].* healed .* sends ACK to n\d \(upto \d+\)/, maelstrom: "valid" },
    ],
    ["one-hop", "invalid", lostAt("n[02]"), { flags: "--node-count 3 --topology line", isLive: true }],
    ["drops-zero", "invalid", /Message 0 was acknowledged and is lost/],
    ["node-keeps-latest", "invalid", /n1/],
    ["as-text", "invalid", /"\d+"|string|text/],
    ["reads-twice", "invalid", /twice/, { maelstrom: "valid" }],
    ["invents", "invalid", /-1/, { maelstrom: "valid" }],
    ["foresees", "invalid", /nobody had added/],
    ["denies broadcast", "invalid", /failed|refused|error/],
    ["pretends broadcast", "invalid", lostAt("n[01]")],
    ["node-reads-object", "invalid", /n1.*"messages"/],
    ["refuses broadcast", "invalid", /No broadcast succeeded/],
    ["stuck", "unknown", /n1.* n2/, { script: { ...endCut, steps: [wait, ...isolated("n2", "1s")] } }],
    ["alone-mute", "unknown", /n1.* n2/, { flags: "--node-count 3", maelstrom: "valid" }],
    ["node-refuses read", "unknown", /n1/],
  ]),
  ...program("broadcast", "broadcast-efficient", two, [["none", "valid", undefined, { flags: total }]]),
];

const gSet = program("g-set", "g-set", gossip, [
  ["none", "valid", undefined, { flags: total }],
  ["sometimes-busy", "valid", undefined, { flags: "--final-wait 3" }],
  ["replaces", "invalid", lostAt("n[01]"), live],
  ["node-goes-deaf", "invalid", /n1/],
  ["node-keeps-quiet", "invalid", lostAt("n0")],
  ["forgets-old", "invalid", lostAt("n[01]")],
  ["node-reads-null", "invalid", /n1/],
  ["node-reads-object", "invalid", /n1.*"value"/],
  ["invents-once", "invalid", /1,?000,?000/],
  ["extra-field-late add", "invalid", /extra field "debug"/],
  ["refuses read", "invalid", /No read succeeded/],
  ["mute-node read", "unknown", /n1/],
  ["falls-silent read", "unknown", /n0.* n1/],
]);

const miscounted = /A final read answered -?\d+, but the acknowledged additions make -?\d+/;

const counters = [
  ...program("g-counter", "counter-crdt", gossip, [
    ["none", "valid", undefined, { flags: total }],
    ["sometimes-unsure", "valid", undefined, { flags: "--final-wait 3" }],
    ["none", "invalid", /final read/, { script: nodeRestart }],
    ["adds-gossip", "invalid", miscounted],
    ["node-is-deaf", "invalid", /A final read answered .* \* n1 final read/],
    ["pretends add", "invalid", miscounted],
    ["wild-reads", "invalid", /-1,?000,?000/, { maelstrom: "valid" }],
    ["foresees", "invalid", /read/],
    ["node-reads-text", "invalid", /n1.*"value"/],
    ["reads-fraction", "invalid", /"value"/],
    ["only-zero", "unknown", /add/, { maelstrom: "valid" }],
    ["node-refuses read", "unknown", /n1/],
  ]),
  ...program("g-counter", "counter-seq-kv", two, [
    ["none", "valid", undefined, { flags: `${total} --rate 50` }],
    ["no-cas", "invalid", miscounted, { flags: overlap, isLive: true }],
    [
      "cas-ignored",
      "invalid",
      miscounted,
      { shows: /to cas \(.*?\) ⇒ error 22/, flags: `${overlap} --node-count 3 --concurrency 1n` },
    ],
    ["retries-after-timeout", "invalid", miscounted, { shows: /to cas \(.*?\) ⇒ ok.* to cas \(.*?\) ⇒ ok/ }],
  ]),
  ...program("pn-counter", "counter-crdt", gossip, [
    ["none", "valid", undefined, { flags: total }],
    ["highest", "invalid", /A final read answered -?\d+, but the acknowledged additions make -\d+/],
    ["unsigned", "invalid", miscounted],
    ["node-off-by-one", "invalid", /A final read answered .* \* n1 final read/],
    ["wild-reads", "invalid", /-1,?000,?000/],
    ["only-zero", "unknown", /add/],
    ["mute-node", "unknown", /n1/],
  ]),
  ...program("pn-counter", "counter-seq-kv", two, [
    ["none", "valid", undefined, { flags: `${total} --rate 50` }],
    ["none", "valid", undefined, { flags: kill }],
    ["caches-read", "invalid", miscounted, live],
    ["other-type-late add", "invalid", /add_ok/],
  ]),
];

const linKv = [
  ...program("lin-kv", "lin-kv-service", manyKeys, [
    ["none", "valid", undefined, { flags: partition }],
    ["none", "valid", undefined, { flags: kill }],
    ["sometimes-unsure", "valid", undefined, live],
    ["local-reads", "invalid", /a (read found|cas ).* after \d had been written.* \* n\d /, live],
    ["zero-is-missing", "invalid", /key/, { flags: "--time-limit 7", maelstrom: "valid" }],
    ["missing-is-zero", "invalid", /\b0\b/],
    ["reads-text", "invalid", /"\d"/],
    ["cas-only-zero", "invalid", /cas/, { maelstrom: "valid" }],
    ["mismatch-is-missing", "invalid", /cas/],
    ["cas-never-compares", "invalid", /cas/],
    ["cas-creates", "invalid", /cas/],
    [
      "cas-in-two-steps",
      "invalid",
      /key/,
      { flags: `${overlap} --node-count 4 --concurrency 2n --time-limit 6` },
    ],
    ["one-register", "invalid", /key/],
    ["forgets-old-keys", "invalid", /key/],
    ["node-forgets-old-keys", "invalid", /n1/],
    ["keys-of-process", "invalid", /key/, { flags: `--node-count 1 ${kill}` }],
    ["denies write", "invalid", /key/],
    ["pretends write", "invalid", /key/],
    ["answers-previous read", "invalid", /key/],
    ["code-as-text", "invalid", /code/, live],
    ["refuses cas", "invalid", /No cas succeeded/],
    ["node-hangs-on-old-keys", "unknown", /n1/],
    ["only-first-node", "unknown", /n1.* n2/, { flags: "--node-count 3", maelstrom: "valid" }],
    ["falls-silent cas", "unknown", /n\d/],
  ]),
  ...program("lin-kv", "lin-kv-raft", one, [
    [
      "none",
      "valid",
      undefined,
      { flags: `${partition} --node-count 5 --time-limit 12 --nemesis-interval 2` },
    ],
    ["none", "valid", undefined, { script: eachCut }],
    ["followers-skip", "invalid", /key/, { script: eachCut }],
    ["leader-reads-alone", "invalid", /key/, { script: eachCut }],
    ["any-vote", "invalid", /n\d/, { script: staleCandidate }],
    ["one-election", "unknown", /n\d/, { script: eachCut }],
  ]),
];

const otherSteps = /other steps/;
const shortLived = { flags: "--max-writes-per-key 2" };

const transactions = [
  ...program("txn-list-append", "txn-lin-kv", two, [
    ["none", "valid", undefined, { flags: `${partition} --latency 5` }],
    ["sometimes-unsure", "valid"],
    ["checks-only-writes", "valid", undefined, { flags: `${overlap} ${level("snapshot-isolation")}` }],
    [
      "checks-only-writes",
      "invalid",
      /G2|skew/,
      { flags: `${overlap} --time-limit 4 ${level("serializable")}` },
    ],
    [
      "no-cas",
      "invalid",
      /key \d/,
      { shows: /to read \(key database.* to write \(key database/, flags: overlap },
    ],
    ["reads-old-snapshot", "invalid", /key/],
    ["saves-only-first-write", "invalid", /key/],
    ["reverses-lists", "invalid", /key/, live],
    ["node-forgets-old-keys", "invalid", /n1/, shortLived],
    ["repeats", "invalid", /twice/],
    ["denies", "invalid", /G1a/],
    ["stores-nothing", "invalid", /own/, { flags: level("read-committed") }],
    ["reads-as-writes append", "invalid", otherSteps],
    ["answers-previous", "invalid", otherSteps],
    ["mute-node", "unknown", /n1/],
  ]),
  ...program("txn-rw-register", "txn-lin-kv", two, [
    ["none", "valid", undefined, { flags: `${partition} --latency 5` }],
    ["no-cas", "invalid", /key/, { flags: `${overlap} ${level("serializable")}` }],
    [
      "no-isolation",
      "invalid",
      /from the middle of another transaction \(G1b\)/,
      { flags: `${overlap} ${level("read-committed")}` },
    ],
    ["stores-nothing", "invalid", /own/, { flags: level("read-uncommitted"), maelstrom: "valid" }],
    ["misses-own-writes", "invalid", /own/, { flags: level("read-committed") }],
    ["keeps-first-value", "invalid", /key/, live],
    ["forgets-old-keys", "invalid", /key/, shortLived],
    ["invents", "invalid", /999/, { flags: level("read-uncommitted") }],
    ["foresees", "invalid", /key/],
    ["no-steps", "invalid", otherSteps],
    ["drops-reads", "invalid", otherSteps],
    ["keys-as-text", "invalid", /other steps|"txn"/],
    ["reverses-steps-late", "invalid", otherSteps],
    ["fails-late", "unknown", /n0.* n1/],
  ]),
  ...program("txn-rw-register", "txn-read-committed", `${two} ${level("read-committed")}`, [
    ["none", "valid", undefined, { flags: `${total} --rate 500` }],
    [
      "replicates-first-write",
      "invalid",
      /G1b/,
      { flags: "--key-count 2 --max-txn-length 8 --time-limit 3" },
    ],
    // Read committed lets replicas disagree for ever, so this one is only pointed out.
    ["never-replicates", "valid", /another node/],
    ["never-replicates", "invalid", /key/, { flags: level("strict-serializable") }],
  ]),
];

const twoMessages = /Offset \d+ of key \d+ holds two messages/;

const kafka = program("kafka", "kafka", `${manyKeys} --concurrency 2n`, [
  ["none", "valid", undefined, { flags: `${total} --rate 500` }],
  ["gaps-and-short-polls", "valid"],
  ["no-cas", "invalid", twoMessages, { flags: overlap }],
  ["cas-ignored", "invalid", twoMessages, { flags: overlap }],
  ["logs-of-its-own", "invalid", twoMessages],
  ["offset-off-by-one", "invalid", /ffset/],
  ["polls-after", "invalid", /was acknowledged at offset \d+ and is lost/, live],
  ["polls-from-zero", "invalid", /poll/],
  ["polls-backwards", "invalid", /poll/],
  ["poll-skips", "invalid", /skipped|is lost/],
  ["invents", "invalid", /777/],
  ["node-lags", "invalid", /n1/],
  ["trims-at-commit", "invalid", /lost|lack|skip/],
  ["invents-commits", "invalid", /999/, { maelstrom: "valid" }],
  ["repeats send", "invalid", /is doubled: it is at offsets \d+ and \d+/],
  ["denies send", "invalid", /failed|refused|error/],
  ["offset-as-text-late", "invalid", /in the field "offset", which must be an integer.* ⇒ offset "\d+"/],
  ["refuses send", "invalid", /No send succeeded/],
  ["mute-node poll", "unknown", /n1/],
]);

const replicaCut: Script = { name: "C cut off", loadFor: "4s", steps: [wait, ...isolated("C", "2500ms")] };
const primaryCut: Script = { name: "A cut off", loadFor: "4s", steps: [wait, ...isolated("A", "2s")] };
const lateCut: Script = {
  name: "a cut after the load",
  loadFor: "1s",
  steps: [wait, wait, wait, wait, ...isolated("C", "1s")],
};
const restartOfA = { do: { "kill-leader": { for: "200ms" } } };
const restart: Script = { name: "A restarts", loadFor: "4s", steps: [wait, wait, restartOfA] };
const follow = (node: string): object => ({ call: { node, request: { kind: "follow", value: "B" } } });
/** The standby is cut off first, so it lacks whatever the primary has not waited for. */
const failover: Script = {
  name: "B takes over",
  loadFor: "5s",
  steps: [
    wait,
    { after: "500ms", do: { isolate: "B" } },
    { after: "1s", do: [{ kill: "A" }, follow("B"), follow("C"), { heal: "cuts" }] },
  ],
};
const earlyPut = { call: { node: "A", request: { kind: "put", key: "early", value: "1" } } };
/** Random writes may overwrite all that a failover loses, but not this key. Its first put may time out. */
const failoverAfterPut: Script = {
  ...failover,
  steps: [
    { do: [earlyPut, earlyPut, earlyPut] },
    ...failover.steps,
    { after: "1s", do: { call: { node: "B", request: { kind: "get", key: "early" } } } },
  ],
};
const storm = { for: "4s", every: "1s", faults: ["partition", "kill", "pause", "reset"] };

const staleRead = /a (read found|cas ).* after "\d" had been written/;

const set = { models: ["set-full"] };
const register = { models: ["register-cas"] };

const servers = [
  ...server({ add: 2, read: 1 }, [
    ["none", "valid", undefined, { script: replicaCut }],
    ["none", "valid", undefined, { ...set, script: failover }],
    [
      "empty-replica",
      "invalid",
      /the final read on B lacks it \(\d+ are lost in all\)/,
      { ...set, shows: /A (final )?read ⇒ (\[\d|\d+ elements, with )/ },
    ],
    ["replica-stops-copying", "invalid", /\bC\b/, set],
    ["never-saves", "invalid", /lost/, { ...set, script: restart }],
    ["answers-before-standby", "invalid", /lost/, { ...set, script: failover }],
    ["split-brain", "invalid", /lost/, { script: replicaCut }],
    ["node-invents-element", "invalid", /1,?000,?000/, set],
    ["node-reads-object", "invalid", /\bC\b/, set],
    ["denies", "invalid", /failed|refused/, set],
    ["split-brain", "unknown", /fault|cut/, { ...set, script: lateCut }],
    ["errors", "unknown", /out of order/, set],
    ["errors-after-restart", "unknown", /\bA\b/, { ...set, script: restart }],
    ["read-only-after-restart", "unknown", /add/, { ...set, script: restart }],
    ["hangs-after-cut", "unknown", /\bB\b.* C\b/, { ...set, script: primaryCut }],
  ]),
  ...server({ put: 1, get: 1, cas: 2 }, [
    ["stale-reads", "invalid", /\b[BC]\b/, { ...register, script: replicaCut }],
    ["cas-errors", "unknown", /cas/, register],
    ["read-errors", "unknown", /get|read/, register],
  ]),
  ...server({ put: 1, get: 1, cas: 1, add: 1, read: 1 }, [
    ["none", "valid", undefined, { models: ["register-cas", "set-full", "set"], storm, loadFor: "7s" }],
  ]),
  ...server("lin-kv", [
    ["none", "valid", undefined, { script: failoverAfterPut }],
    ["standby-never-applies", "invalid", staleRead, { script: failoverAfterPut }],
    ["evicts-old-keys", "invalid", staleRead, { loadFor: "5s" }],
    ["cas-never-compares", "invalid", /cas/, { loadFor: "5s" }],
    ["cas-never-swaps", "invalid", /cas/],
    ["mute-node", "unknown", /\bC\b/],
  ]),
  ...server("g-set", [
    ["none", "valid", undefined, { script: restart }],
    ["empty-replica", "invalid", /\bB\b/],
  ]),
  ...server("broadcast", [
    ["none", "valid"],
    ["pretends", "invalid", /lost|missing|never/],
  ]),
  ...server("g-counter", [
    ["none", "valid", undefined, { script: restart }],
    ["replays-twice", "invalid", /final read/, { script: restart }],
    ["node-counts-text", "invalid", /\bC\b/],
  ]),
  ...server("pn-counter", [
    ["none", "valid", undefined, { script: replicaCut }],
    ["unsigned", "invalid", /final read/],
  ]),
  ...server("unique-ids", [
    ["none", "valid", undefined, { script: failover }],
    ["ids-not-replayed", "invalid", /\bid\b/, { script: restart }],
    ["node-gives-no-id", "invalid", /\bC\b/],
  ]),
  ...server("echo", [
    ["none", "valid"],
    ["node-cuts-echo", "invalid", /\bC\b/],
  ]),
  ...server("txn-list-append", [
    ["none", "valid", undefined, { script: restart }],
    ["repeats", "invalid", /twice/],
    ["node-drops-reads", "invalid", /\bC\b/],
  ]),
  ...server("txn-rw-register", [
    ["none", "valid", undefined, { script: replicaCut }],
    ["stale-reads", "invalid", /key/, { script: replicaCut }],
    ["denies", "invalid", /G1a/],
  ]),
];

export const cases: readonly Case[] = [
  ...servers,
  ...idleFaults,
  ...till,
  ...shops,
  ...linKv,
  ...kafka,
  ...transactions,
  ...broadcast,
  ...gSet,
  ...counters,
  ...uniqueIds,
  ...echo,
];
