/** Faults that hit nothing, each beside one that comes near it and passes. */
import type { Case } from "./case.ts";
import { application, type Script } from "./rows.ts";

const call = (kind: string) => ({ call: { node: "app-1", request: { kind } } });
/** The steps make their own requests, so that a busy machine cannot make a fault miss. */
const writes = [call("like"), call("view")];
const heal = { heal: "all" };
const during = (fault: object) => [fault, ...writes, heal];
const delay = during({ link: { latency: "5ms" } });
const loss = (from: string, to: string, times?: number) => ({ "lose-answers": { from, to, times } });

const script = (name: string, ...actions: object[]): Script => ({
  name,
  loadFor: "0s",
  steps: [...writes, ...actions, ...writes].map((action) => ({ do: action })),
});

const eachLost = script("each answer lost", loss("app-1", "db"), ...writes, ...writes, heal);
const lostUnderWay: Script = {
  name: "one answer lost to a request under way",
  loadFor: "0s",
  steps: [
    { do: writes },
    { do: call("like"), background: true },
    { after: "20ms", do: [loss("app-1", "db", 1), ...writes] },
  ],
};
const slowLink = (to: string) => during({ link: { from: "app-1", to, latency: "9ms" } });
const restart = [{ kill: "db" }, { restart: "db" }];
const noWarning = (pattern: string) => new RegExp(`^(?!.* warning ).*${pattern}`);

const keptReplay = (name: string, more: object) => ({
  name,
  load: { for: "100ms", replay: [{ id: 1, at: "50ms", client: 1, f: "like" }] },
  fields: {
    planned: { faults: [{ at: 0, do: { "lose-answers": { to: "db", times: 1 } } }], until: "60ms", ...more },
  },
});

const onlyLike = {
  name: "a replay of one like",
  load: { for: "100ms", replay: [{ id: 1, at: "50ms", client: 1, f: "like" }] },
};

/** Only the first loss can show a retry of a like. */
const twoLosses = {
  name: "a replay whose earlier loss waits",
  load: {
    for: "200ms",
    replay: [
      { id: 1, at: "50ms", client: 1, f: "like" },
      { id: 2, at: "150ms", client: 2, f: "view" },
    ],
  },
  fields: {
    planned: {
      faults: [
        { at: 0, do: { "lose-answers": { to: "db", times: 1 } } },
        { at: "60ms", do: { "lose-answers": { share: 0 } } },
        { at: "100ms", do: { "lose-answers": { to: "db", times: 1 } } },
      ],
      until: "200ms",
      awaitLoss: "30s",
    },
  },
};

export const idleFaults: Case[] = application("tally", undefined, [
  [
    "retries-late",
    "unknown",
    /lost no response .*awaitLoss/,
    keptReplay("a replay whose loss ends early", {}),
  ],
  [
    "retries-late",
    "invalid",
    /requests were made/,
    keptReplay("a replay whose loss waits", { awaitLoss: "30s" }),
  ],
  ["warms-up", "unknown", /None of the replayed writes succeeded/, onlyLike],
  ["none", "valid", undefined, onlyLike],
  [
    "retries",
    "invalid",
    /requests were made/,
    {
      name: "expecting successes",
      script: script("one answer lost", ...during(loss("app-1", "db", 1))),
      fields: { expect: [{ operations: { outcome: "ok", "at-least": 1 } }] },
    },
  ],
  ["retries-a-late-like", "invalid", /requests were made/, twoLosses],
  ["late-like", "valid", undefined, twoLosses],
  [
    "retries",
    "unknown",
    /responses of app-1 to db .* lost no response/,
    { script: script("a swapped loss", ...delay, ...during(loss("db", "app-1"))) },
  ],
  [
    "none",
    "valid",
    undefined,
    {
      script: script("one answer lost", ...delay, ...during(loss("app-1", "db", 1))),
      prints: noWarning("(\\d) of \\1 tested.* lost 1 response"),
    },
  ],
  [
    "slow",
    "valid",
    undefined,
    { script: lostUnderWay, prints: /during: \d.* 1 of 1 tested.* lost 1 response/ },
  ],
  [
    "retries",
    "unknown",
    /"impaired app-1 → app-2" hit nothing/,
    { script: script("an unused link", ...delay, ...slowLink("app-2")) },
  ],
  [
    "none",
    "valid",
    undefined,
    {
      script: script("a cut at a quiet moment", ...slowLink("db"), { isolate: "db" }, heal),
      prints: /1 of 2 tested.* affected no traffic.* warning The fault "partition .*" tested nothing/,
    },
  ],
  [
    "own-counts",
    "unknown",
    /"db killed" hit nothing/,
    {
      script: script("the database cut off and killed", ...during({ isolate: "db" }), ...restart),
      prints: /0 of 2 tested/,
    },
  ],
  [
    "none",
    "valid",
    undefined,
    {
      script: script("the database killed between requests", ...restart),
      prints: noWarning("1 of 1 tested"),
    },
  ],
  ["retries-a-get", "valid", undefined, { script: eachLost, prints: /No lost response was traced to view,/ }],
  ["none", "valid", undefined, { script: eachLost, prints: noWarning("lost 4 responses") }],
]);
