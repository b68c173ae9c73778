/** Demonstrations on real processes: what holds on virtual time must hold here. */
import { expect } from "vitest";
import { runScenario } from "../../main/scenario/real-run.ts";
import { strongSettingsOf } from "../../shared/kinds/store/replication/strong-settings.ts";
import { type Scenario, scenarioSchema } from "../../shared/scenario/schema.ts";
import { deckOf } from "../../shared/pictures/slides/deck.ts";
import { EventLog } from "../../shared/trace/event-log.ts";
import { wordsOn } from "../shared/pictures/slides/decks.ts";
import { complaints, demonstrations, sourceOf, textOf } from "./scenarios.ts";
import { workerEntry } from "../entries.ts";

/**
 * The slow ones (25 nodes, 1,000 synced writes, hints that are given time to arrive), and lessons whose code paths the
 * quick ones already cover.
 */
const slow: readonly string[] = [
  "01-happens-before.yaml",
  "03-clocks-lie.yaml",
  "04-lamport-is-not-enough.yaml",
  "05-fifo-is-not-causal.yaml",
  "07-siblings-and-their-repair.yaml",
  "07-siblings-or-last-write-wins.yaml",
  "10-reads-that-race.yaml",
  "08-blind-writes.yaml",
  "09-read-and-write-quorums-meet.yaml",
  "11-read-repair.yaml",
  "16-ring-against-modulo.yaml",
  "21-bit-rot.yaml",
  "12-quorum-not-linearizable-cured.yaml",
  "14-deleted-thing-returns-cured.yaml",
  "18-crash-amnesia.yaml",
  "23-power-cut-cured.yaml",
  "13-hinted-handoff.yaml",
  "10-reads-that-miss.yaml",
  "15-merkle-anti-entropy.yaml",
  "17-dead-paused-or-cut-off.yaml",
  "20-gossip-spreads.yaml",
  "25-recovery-after-failures.yaml",
  "26-one-partition-causal.yaml",
  "26-one-partition-strong.yaml",
  "26-one-partition.yaml",
  "27-stale-leader-cured.yaml",
  "27-stale-leader.yaml",
  "28-vote-not-durable-cured.yaml",
  "28-vote-not-durable.yaml",
  "29-figure-8.yaml",
  "30-bridge.yaml",
  "31-two-leaves-without-pre-vote.yaml",
  "31-two-leaves.yaml",
  "32-star-without-check-quorum.yaml",
  "32-star.yaml",
  "33-consistent-cut.yaml",
  "35-two-phase-commit.yaml",
  "36-paxos.yaml",
  "37-duelling-proposers.yaml",
  "39-ricart-agrawala.yaml",
  "40-bully-election.yaml",
  "41-primary-backup.yaml",
  "42-reliable-broadcast.yaml",
  "43-two-generals.yaml",
  "44-byzantine-generals.yaml",
  "48-raft-election.yaml",
  "49-raft-log.yaml",
  "50-paxos-chooses-a-value.yaml",
  "51-two-phase-commit-without-a-crash.yaml",
  "52-vector-clocks.yaml",
];

export const slowDemonstrations = demonstrations.filter((file) => slow.includes(file));
export const quickDemonstrations = demonstrations.filter((file) => !slow.includes(file));

/** As the file has it, but for patience: a machine that stands still for seconds violates nothing. */
export function patient(file: string): Scenario {
  const source = sourceOf(file);
  const { cluster, steps = [] } = source;
  if (cluster.kind === undefined) cluster.requestTimeout ??= "7s";
  else if (cluster.kind === "register") cluster.settings = { requestTimeout: 7_000, ...cluster.settings };
  for (const step of steps) if (step.when !== undefined) step.within = "60s";
  // The longer a round of gossip, the less of it a stall takes.
  for (const name of ["gossipInterval", "pushPullInterval"] as const) {
    const interval = cluster.membership?.[name];
    if (typeof interval === "number") cluster.membership![name] = interval * 2;
  }
  return slowerRaft(scenarioSchema.parse(source));
}

/** A stall of one election timeout changes the leader. So a lesson about Raft is played in slow motion. */
function slowerRaft(scenario: Scenario): Scenario {
  const { cluster, steps, expect: expectations } = scenario;
  const { replication } = cluster;
  if (replication?.consistency !== "strong") return scenario;
  const factor = 4;
  replication.raft = { electionTimeout: factor * strongSettingsOf().electionTimeout, ...replication.raft };
  // A client waits for 8 s.
  cluster.requestTimeout = 7_000;
  for (const { repeat } of steps) if (repeat !== undefined) repeat.every *= factor;
  for (const one of expectations) if ("next-write" in one) one["next-write"].within = cluster.requestTimeout;
  return scenario;
}

/** With `file`, the slides of that lesson must find their events in the run. */
export async function expectToHold(scenario: Scenario, file?: string): Promise<void> {
  const { verdict, record } = await runScenario({ scenario, seed: 1, workerEntry, version: "test" });
  expect(complaints(verdict)).toEqual([]);
  expect(verdict.verdict).toBe("holds");
  if (file === undefined) return;
  const eventLog = new EventLog();
  eventLog.append(record.events);
  const deck = deckOf(
    { format: 1, kind: "scenario", file, text: textOf(file), seed: 1, holds: true },
    eventLog,
  );
  if (deck === null) return;
  expect(deck.problems).toEqual([]);
  expect(deck.slides.flatMap((_, index) => wordsOn(deck, index))).not.toContain("stopped");
}
