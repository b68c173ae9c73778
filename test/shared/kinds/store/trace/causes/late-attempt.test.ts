/**
 * Generated runs with retrying clients, against this file's own reading of them. The lab links attempts by their recorded
 * fields. A load writes each value only once, so this file links them by their values, and takes times from the calls.
 */
import { expect, it } from "vitest";
import { drawFrom } from "../../../../../../shared/draw.ts";
import type { RecordedEvent } from "../../../../../../shared/events/event.ts";
import { detailOf, isLocal } from "../../../../../../shared/events/typed.ts";
import { findingsOf, questionsAbout } from "../../../../../../shared/explain/causes/questions.ts";
import { explainRow } from "../../../../../../shared/explain/causes/rows.ts";
import type { Explanation } from "../../../../../../shared/explain/explanation.ts";
import { explainFailedRun } from "../../../../../../shared/explain/failure.ts";
import type { DataRequest } from "../../../../../../shared/scenario/run.types.ts";
import { timeOrder } from "../../../../../../shared/trace/event-log.ts";
import { outlineOf } from "../../../../../../shared/trace/outline/outline.ts";
import { finish } from "../../../../../../shared/work.ts";
import { sweep, sweepSeeds } from "../../../../../sweep.ts";
import { playedSource } from "../../../../explain/causes/played.ts";

function generated(seed: number) {
  const draw = drawFrom(seed);
  const isLww = seed % 2 === 1;
  const [fault, end] = [
    [[{ pause: "A" }, { isolate: "A" }], { resume: "A" }],
    [[{ isolate: "A" }], { note: "still cut off" }],
    [[{ rule: { do: "drop", message: "REPLICATE", from: "A" } }], { isolate: "A" }],
  ][Math.floor((seed - 1) / 2) % 3]!;
  const client = {
    timeout: draw.one(["300ms", "600ms", "1200ms"]),
    retries: seed % 7 === 0 ? 0 : draw.between(1, 2),
    idempotent: seed % 5 !== 0,
  };
  const quorum = draw.between(1, 2);
  const played = playedSource(
    {
      name: "Late attempts",
      rarePaths: false,
      cluster: {
        nodes: ["A", "B", "C"],
        r: quorum,
        w: quorum,
        replication: { conflicts: { "": isLww ? "last-write-wins" : "siblings" } },
      },
      load: { rate: 12, for: "3s", keys: 4, mix: { put: 4, get: 1 }, client },
      steps: [
        { at: "300ms", do: fault },
        { at: "2800ms", do: end },
        { at: "4500ms", do: { heal: "all" } },
      ],
      calm: "2s",
      expect: [{ "no-lost-writes": true }],
    } as never,
    seed,
  );
  expect(played.verdict.broken).toBeNull();
  return { ...played, ...read(played), isLww, isIdempotent: client.idempotent && client.retries > 0 };
}

function read({ record, eventLog }: ReturnType<typeof playedSource>) {
  const calls = record.calls.flatMap(({ call, returnedAt, outcome }) => {
    const { attempt } = call.request as DataRequest;
    return attempt ? { ...attempt, isOk: outcome === "ok", to: record.span!.from + returnedAt! } : [];
  });
  const requests = new Map(
    eventLog.all.filter((each) => isLocal(each, "request")).map((each) => [each.request, each]),
  );
  const versions = eventLog.all.flatMap((event) => {
    const { dot, context } = detailOf(event, "stored");
    if (dot === undefined || context === undefined) return [];
    const { value, attempt } = detailOf(requests.get(event.request), "request");
    const call = calls.find(({ id }) => id === attempt)!;
    const hasSeen = (other: string) =>
      context.some((entry) => entry[0] === other[0] && Number(entry.slice(2)) >= Number(other.slice(2)));
    return { dot, value: value as string, at: event.at, call, hasSeen };
  });
  return { calls, requests, versions };
}

type Run = ReturnType<typeof generated>;
const runs = new Map<number, Run>();
const runOf = (seed: number) => runs.get(seed) ?? runs.set(seed, generated(seed)).get(seed)!;
/** In run 1 a late attempt loses a write, run 2 has failed replies, and run 8 has hidden duplicates. */
const seeds = [...new Set([1, 2, 8, ...sweepSeeds(18, 0)])];

const rowsOf = ({ eventLog }: Run, wanted: string) =>
  outlineOf(eventLog)
    .rows.flatMap((row) => row.rows ?? row)
    .filter(({ kind }) => kind === wanted);

/** What retries have to do with the versions of a conflict. */
function rolesIn({ versions }: Run, event: RecordedEvent): Set<string> {
  const { dot: loser, by } = detailOf(event, "discarded");
  const dots = detailOf(event, "conflict").dots ?? [loser, by];
  const all = versions.filter(({ dot }) => dots.includes(dot));
  const roles = new Set<string>();
  for (const own of all)
    for (const other of all) {
      if (own === other) continue;
      const twins = versions.filter(
        (each) => each !== own && each.value === own.value && each.at <= other.at,
      );
      const wasOver = twins.some(({ at }) => at < other.at) || (!own.call.isOk && own.call.to <= other.at);
      if (own.value === other.value) roles.add("twice");
      else if (twins.some(({ dot }) => other.hasSeen(dot))) roles.add(own.at < other.at ? "back" : "late");
      else if (wasOver && own.at > other.at && own.dot !== loser) roles.add("late");
    }
  return roles;
}

const roleWords = { twice: /was executed twice/, back: /came back\./, late: / ran (late|again): / };
const rolesTold = (text: string) =>
  Object.entries(roleWords).flatMap(([role, words]) => (words.test(text) ? role : []));
const textOf = ({ answer, sentences }: Explanation) =>
  [answer, ...sentences.map(({ words }) => words)].join(" ");

it("a conflict names a late attempt if and only if there is one", () => {
  const seen = new Set<string>();
  for (const run of seeds.map(runOf))
    for (const row of rowsOf(run, "conflict")) {
      const roles = rolesIn(run, run.eventLog.event(row.events[0]!)!);
      const { answer } = explainRow(run.inquiry, row)!;
      expect(answer).not.toContain("These events do not say");
      const told = rolesTold(answer);
      expect(told.length, answer).toBe(Math.min(1, roles.size));
      for (const role of told) expect([...roles], answer).toContain(role);
      expect(/late attempt|retried write/.test(row.outcome!), answer).toBe(roles.size > 0);
      expect(run.inquiry.refuted).toEqual([]);
      seen.add(`${run.isLww} ${told[0]}`);
    }
  expect(seen).toContain("true late");
  expect(seen.size).toBeGreaterThanOrEqual(sweep(8, 1));
});

it("no node is said to lack a value that it had stored in another attempt", () => {
  let lacks = 0;
  for (const run of seeds.map(runOf))
    for (const row of rowsOf(run, "conflict")) {
      const explanation = explainRow(run.inquiry, row)!;
      const claims = /did not have “(.+?)”|before it had “(.+?)”|, “([^”]+)” was only on/g;
      for (const [words, ...values] of textOf(explanation).matchAll(claims)) {
        lacks += 1;
        const made = run.versions.filter(({ value }) => values.includes(value));
        expect(made, words).toHaveLength(1);
      }
    }
  expect(lacks).toBeGreaterThan(0);
});

it("a duplicate is said to be hidden only where no reader gets it", () => {
  let hidden = 0;
  for (const run of seeds.map(runOf))
    for (const row of rowsOf(run, "conflict")) {
      const event = run.eventLog.event(row.events[0]!)!;
      const { answer } = explainRow(run.inquiry, row)!;
      const [, value] = /readers do not see the \w+ attempt of “(.+?)”/.exec(answer) ?? [];
      if (value === undefined) continue;
      hidden += 1;
      expect(run.isIdempotent).toBe(true);
      const most = answer.includes(`“${value}” came back`) ? 0 : 1;
      for (const read of run.find(`kind:reply kind:get node:${event.node} key:${event.key}`)) {
        const found = detailOf(read, "reply").values?.filter((each) => each === value) ?? [];
        if (read.at > event.at) expect(found.length, answer).toBeLessThanOrEqual(most);
      }
    }
  expect(hidden).toBeGreaterThanOrEqual(sweep(5, 1));
});

it("the lost write is never one that the replicas hold, and its row and proof name the late attempt", () => {
  const counts = { rows: 0, proofs: 0 };
  for (const run of seeds.map(runOf)) {
    const { eventLog, versions, verdict } = run;
    const lastCopies = new Map(run.find("kind:stored").map((each) => [`${each.node} ${each.key}`, each]));
    const held = [...lastCopies.values()].flatMap((each) => detailOf(each, "stored").dots ?? []);
    const heldValues = versions.filter(({ dot }) => held.includes(dot)).map(({ value }) => value);
    // A write is lost when its last version is first discarded, for another write that had not seen it.
    const isLate = (value: unknown, until = Infinity) => {
      const own = versions.filter((each) => each.value === value);
      const firsts = own.flatMap(
        ({ dot }) => run.find("kind:discarded").find((each) => detailOf(each, "discarded").dot === dot) ?? [],
      );
      const fatal = firsts.filter((each) => {
        const winner = versions.find(({ dot }) => dot === detailOf(each, "discarded").by)!;
        return winner.value !== value && !own.some(({ dot, at }) => at <= winner.at && winner.hasSeen(dot));
      });
      const last = fatal
        .filter(({ at }) => at <= until)
        .sort(timeOrder)
        .at(-1);
      return last !== undefined && rolesIn(run, last).size > 0;
    };
    for (const row of rowsOf(run, "loss")) {
      const { value } = detailOf(eventLog.event(row.events[1]!), "request");
      expect(heldValues).not.toContain(value);
      expect(row.outcome === "discarded for a late attempt", row.title).toBe(isLate(value, row.at));
      const { answer } = explainRow(run.inquiry, row)!;
      expect(answer).not.toContain("no write is lost");
      expect(rolesTold(answer).length > 0, answer).toBe(isLate(value, row.at));
      counts.rows += Number(row.outcome !== undefined);
    }
    for (const result of verdict.results.filter((each) => each.verdict === "violated")) {
      const [, value] = /wrote "(.+?)"/.exec(result.found)!;
      expect(run.isLww).toBe(true);
      expect(heldValues).not.toContain(value);
      const proof = textOf(explainFailedRun(eventLog, result));
      expect(rolesTold(proof).length > 0, proof).toBe(isLate(value));
      counts.proofs += Number(isLate(value));
    }
  }
  expect(Math.min(counts.rows, counts.proofs)).toBeGreaterThanOrEqual(1);
});

it("each failed request is one finding, and a node's reply to an attempt can still be explained", () => {
  let replies = 0;
  for (const { calls, requests, eventLog, inquiry, find } of seeds.map(runOf)) {
    const failed = [...Map.groupBy(calls, ({ of }) => of)].flatMap(([id, own]) =>
      own.at(-1)!.isOk ? [] : id,
    );
    const findings = finish(findingsOf(inquiry)).filter(({ kind }) => kind === "failed request");
    expect(findings).toHaveLength(failed.length);
    expect(new Set(findings.map(({ event }) => detailOf(event, "client-request").id))).toEqual(
      new Set(failed),
    );
    expect(outlineOf(eventLog).counts.failed).toBe(failed.length);
    for (const reply of find("kind:reply kind:failed")) {
      replies += 1;
      expect(requests.get(reply.request)?.detail).toHaveProperty("attempt");
      expect(questionsAbout(inquiry, reply)[0]).toMatchObject({ kind: "failed request", event: reply });
    }
  }
  expect(replies).toBeGreaterThanOrEqual(sweep(10, 1));
});

const putWithToken = (node: string, value: string, client: string) => ({
  put: { node, key: "k", value, token: value, client },
});

it.each(["siblings", "last-write-wins"])("a scenario's own retry is linked by its token: %s", (k) => {
  const steps = [
    { do: [{ pause: "A" }, { isolate: "A" }] },
    { at: "100ms", background: true, do: putWithToken("A", "red", "c1") },
    { at: "1s", do: putWithToken("B", "red", "c2") },
    { do: putWithToken("B", "blue", "c3") },
    { after: "500ms", do: { resume: "A" } },
    { after: "1s", do: { heal: "all" } },
    { after: "3s", do: { get: { node: "C", key: "k", r: 3 } } },
  ];
  const cluster = { nodes: ["A", "B", "C"], r: 1, w: 1, replication: { conflicts: { k } } };
  const source = { name: "Token", rarePaths: false, cluster, steps, expect: [{ "no-lost-writes": true }] };
  const { eventLog, inquiry, verdict } = playedSource(source as never);
  const row = outlineOf(eventLog).rows.find(({ kind }) => kind === "conflict")!;
  const { answer } = explainRow(inquiry, row)!;
  expect(row.outcome).toContain("late attempt");
  expect(answer).toMatch(/^The earlier attempt of a retried write of “red” ran late: A executed it/);
  if (k === "siblings") expect(answer).toContain("readers do not see the earlier attempt of “red”");
  else
    expect(textOf(explainFailedRun(eventLog, verdict.results[0]!))).toMatch(
      /^Process c3 wrote "blue" .* is lost\..* The earlier attempt of a retried write of “red” ran late/,
    );
});
