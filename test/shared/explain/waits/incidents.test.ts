import { expect, it } from "vitest";
import { withoutWaits } from "../../../../shared/events/waited.ts";
import { questionsAbout } from "../../../../shared/explain/causes/questions.ts";
import type { ScenarioSource } from "../../../../shared/scenario/schema.ts";
import { sweepOver } from "../../../sweep.ts";
import { playedSource } from "../causes/played.ts";
import { accountOf, flawsOfParts, type Incident, incidentOf, judge } from "./incidents.ts";
import { type Blame, blamesOf } from "./late-messages.ts";

/** A strong request may end before it meets a delay, so its causes may be incomplete. */
const incidents = Array.from({ length: 15 }, (_, index) => incidentOf(index + 1));

it.each(sweepOver(incidents))(
  "the parts of seed $seed equal its faults, and its causes are complete and stable",
  (incident) => {
    const { flaws } = judge(incident);
    expect(flaws.filter((flaw) => !incident.request.isStrong || !flaw.startsWith("incomplete"))).toEqual([]);
  },
);

const write = (faults: Incident["faults"], clientTimeoutMs?: number): Incident => ({
  seed: 1,
  nodes: ["A", "B", "C"],
  request: { op: "put", node: "A", quorum: 2, isStrong: false },
  clientTimeoutMs,
  faults,
});
const disks = (ms: number) => ["B", "C"].map((node) => ({ kind: "disk" as const, node, ms }));
const links = (ms: number) =>
  ["B", "C"].map((to) => ({ kind: "link" as const, nodes: ["A", to] as const, ms, isOneWay: false }));
const pauses = (ms: number) => ["B", "C"].map((node) => ({ kind: "pause" as const, node, ms }));

it.each(
  sweepOver<[string, Incident]>([
    [
      "The round trip between the zones took 1.2 s. The timeout was 1 s.",
      write([{ kind: "zone", ms: 600 }, ...disks(5)]),
    ],
    ["B and C waited 1.5 s for their disks. The timeout was 1 s.", write([...links(120), ...disks(1_500)])],
    [
      "The round trips from A to B and C took 1.4 s. The timeout was 1 s.",
      write([...links(700), ...pauses(20)]),
    ],
    // Each would have been enough, although the messages never met the pause.
    [
      "B and C were paused. The round trips from A to B and C took 2.6 s.",
      write([...links(1_300), ...pauses(1_100)]),
    ],
    [
      "Attempt 1: A did not respond within 500 ms. A was waiting for B and C. B and C waited 700 ms for their disks.",
      write(disks(700), 500),
    ],
  ]),
)("%s", (beginning, incident) => {
  const account = accountOf(incident);
  expect(account.answer.slice(0, beginning.length)).toBe(beginning);
  expect(flawsOfParts(account)).toEqual([]);
});

it.each(
  sweepOver<[string, Incident, string[]]>([
    ["no zone and no disk", write([{ kind: "zone", ms: 600 }, ...disks(5)]), []],
    ["a pause, and no disk", write([...pauses(1_500), ...disks(5)]), ["pause B", "pause C"]],
  ]),
)("a recording without delays blames %s", (_, incident, expected) => {
  const { blamed, time } = accountOf(incident, (events) =>
    events
      .map(withoutWaits)
      .map((event) =>
        event.name === "node-added" ? { ...event, detail: { ...event.detail, timed: false } } : event,
      ),
  );
  expect(blamed).toEqual(expected);
  expect(
    time.attempts[0]!.parts.filter(({ kind, ms }) => ms > 2 && (kind === "zone" || kind === "disk")),
  ).toEqual([]);
});

const briefPause = (node: string) => ({ kind: "pause", node, ms: 2 }) as const;
const briefLink = (from: string, to: string) =>
  ({ kind: "link", nodes: [from, to], ms: 2, isOneWay: false }) as const;

it.each<[string, string, Incident["faults"], Blame["kind"][]]>([
  // The disk holds back the acknowledgement until after the reads, so none of them is stale.
  [
    "the coordinator's disk",
    "A",
    [{ kind: "disk", node: "A", ms: 1_915 }, briefPause("B"), briefPause("C")],
    ["election", "suspicion"],
  ],
  [
    "the latency between zones",
    "C",
    [{ kind: "zone", ms: 1_000 }, briefLink("A", "C"), briefLink("B", "C")],
    ["suspicion", "stale read"],
  ],
  [
    "a follower's pause",
    "B",
    [{ kind: "pause", node: "C", ms: 1_903 }, briefPause("A"), briefLink("B", "C")],
    ["suspicion"],
  ],
  [
    "the leader's pause",
    "B",
    [
      { kind: "pause", node: "A", ms: 1_311 },
      { kind: "disk", node: "A", ms: 3 },
      { kind: "zone", ms: 2 },
    ],
    ["election", "suspicion"],
  ],
])("the results of one long delay blame it alone: %s", (_, node, faults, kinds) => {
  const blames = blamesOf({ ...write(faults), request: { op: "put", node, quorum: 1, isStrong: false } });
  expect(blames.map(({ kind }) => kind)).toEqual(kinds);
  expect(blames.map(({ blamed }) => blamed)).toEqual(blames.map(({ expected }) => expected));
});

it.each(sweepOver([1, 2]))(
  "an election blames the leader's slow links, and not its disk or the rare losses",
  (seed) => {
    const steps = [
      { do: { transfer: { to: "A" } } },
      { at: "1s", do: [{ link: { loss: 0.01 } }, { disk: { node: "A", slow: "3ms" } }] },
      { at: "2s", do: { link: { from: "A", latency: "900ms" } } },
    ];
    const cluster = { nodes: ["A", "B", "C"], replication: { consistency: "strong" } };
    const { inquiry, eventLog } = playedSource(
      { name: "slow", cluster, rarePaths: false, steps, end: "3s" } as ScenarioSource,
      seed,
    );
    const elected = eventLog.all.findLast(
      ({ name, detail }) => name === "raft-role" && detail?.["role"] === "leader",
    )!;
    expect(questionsAbout(inquiry, elected)[0]!.explain().answer).toMatch(
      /^The link from A to [BC] took 900 ms\. [BC] no longer heard/,
    );
  },
);

const slowLink = (from: string, to: string, latency: string) => [
  { link: { from, to, latency } },
  { link: { from: to, to: from, latency } },
];

it.each(
  sweepOver<[string, object[], string]>([
    [
      "the way back from the leader",
      [...slowLink("A", "C", "600ms"), { "zone-latency": "700ms" }],
      "The round trip from C to A took 1.2 s, and the message took 700 ms between the zones. The timeout",
    ],
    [
      "the leader's loss of its majority",
      [{ disk: { node: "C", slow: "1300ms" } }, { "zone-latency": "300ms" }],
      "C waited 1.3 s for its disk, and the round trip between the zones took 600 ms. A was no longer the leader",
    ],
    [
      "the late votes for a new leader",
      [{ pause: "A" }, { link: { from: "B", to: "C", latency: "700ms" } }],
      "A was paused. The link from B to C took 700 ms. C was not elected",
    ],
    [
      "no slow link to a voter that the leader did not need",
      [...slowLink("A", "C", "1300ms"), ...slowLink("B", "C", "700ms")],
      "The link from C to A took 1.3 s. The timeout",
    ],
  ]),
)("a strong request that has not got far blames %s", (_, faults, beginning) => {
  const steps = [
    { do: { transfer: { to: "A" } } },
    { after: "100ms", do: faults },
    { do: { put: { node: "C", key: "k", value: "v" } } },
  ];
  const cluster = { nodes: ["A", "B", "C"], zones: ["x", "y", "z"], replication: { consistency: "strong" } };
  const { inquiry, find } = playedSource({ name: "far", cluster, rarePaths: false, steps } as ScenarioSource);
  const { answer } = questionsAbout(inquiry, find("kind:reply key:k")[0]!)[0]!.explain();
  expect(answer.slice(0, beginning.length)).toBe(beginning);
});

it.each(
  sweepOver<[string, Incident, string[]]>([
    ["a success", write(links(200)), ["round trip to", "400"]],
    ["a timeout", write(links(700)), ["no response from", "1000"]],
  ]),
)("in a joined cluster, %s is measured by the first node's clock alone", (_, incident, expected) => {
  const { time } = accountOf(incident, (events) =>
    events.map((event) => {
      if (event.name === "cluster") return { ...event, detail: { ...event.detail, joined: ["A:7000"] } };
      return event.node === "B" || event.node === "C" ? { ...event, at: event.at + 150 } : event;
    }),
  );
  const long = time.attempts[0]!.parts.filter(({ ms }) => ms > 2);
  expect(long.flatMap(({ label, ms }) => [label.slice(0, -2), ms.toFixed(0)])).toEqual(expected);
});

it("a coordinator's error on its way back is attributed to its link", () => {
  const { time } = accountOf({
    seed: 1,
    nodes: ["A", "B", "C", "D", "E"],
    request: { op: "put", node: "D", quorum: 3, isStrong: false },
    clientTimeoutMs: undefined,
    faults: [
      { kind: "disk", node: "D", ms: 182 },
      { kind: "link", nodes: ["C", "A"], ms: 438, isOneWay: false },
      { kind: "zone", ms: 176 },
      { kind: "link", nodes: ["B", "A"], ms: 677, isOneWay: true },
    ],
  });
  const kinds = time.attempts[0]!.parts.map(({ kind }) => kind);
  expect(kinds.slice(-2)).toEqual(["zone", "link"]);
});
