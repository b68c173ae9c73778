/** The page of a long run of programs has only the part around its proof, and the proof still names its events. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { violationPage } from "../../../main/scenario/violation-page.ts";
import { readPageFile } from "../../../main/transfer/page-file.ts";
import { withVerdicts } from "../../../shared/scenario/verdict-events.ts";
import type { RunVerdict } from "../../../shared/scenario/run.types.ts";
import { excerptEventsMax } from "../../../shared/trace/excerpt.ts";
import { proofOf } from "../../../shared/trace/proof.ts";
import { Stage } from "../../shared/kinds/program/explain/stage.ts";
import { rendererDir } from "../transfer/recordings.ts";
import { resultFieldsOf } from "../../../shared/trace/proof.ts";

it("keeps the steps of the proof, whole messages and the faults, and says that it is a part", () => {
  const stage = new Stage("broadcast", 3);
  const chat = () => {
    for (let count = 0; count < excerptEventsMax / 3; count++) stage.pass("n1", "n2", { type: "ping" });
  };
  stage.partition(["n0"], ["n1", "n2"]);
  chat();
  stage.call("n0", { kind: "broadcast", message: 0 });
  stage.lose("n0", "n1", { type: "gossip", message: 0 });
  stage.heal();
  chat();
  stage.readAll([0], [], []);
  const proof = stage.explain();
  const result = { words: "it passes", verdict: "violated", ...resultFieldsOf(proof) } as const;
  const verdict: RunVerdict = { verdict: "violated", results: [result], broken: null };
  const meta = { name: "long", createdAt: 0, recordedBy: "test" };
  const text = violationPage(
    { meta, events: withVerdicts(stage, verdict), source: null },
    verdict,
    rendererDir,
    true,
  )!;

  const page = readPageFile({ name: "violation.html", text });
  expect(page.events.length).toBeLessThan(excerptEventsMax);
  expect(page.meta.note).toMatch(/^This page has only a part of the run: [\d,]+ of its 53,\d+ events/);
  const { steps } = proofOf(page.events.at(-1)!.detail)!;
  expect(steps.map(({ event }) => page.events[event - 1])).toMatchObject(
    proof.steps.map(({ event }) => ({
      node: stage.events[event - 1]!.node,
      seq: stage.events[event - 1]!.seq,
    })),
  );
  expect(steps.map(({ role }) => role)).toEqual(["fault", "write", "fault", "wrong"]);
  const ends = Map.groupBy(page.events, ({ message, request }) => message ?? request);
  ends.delete(undefined);
  expect(new Set(ends.values().map(({ length }) => length))).toEqual(new Set([2]));
});

it("has no slides when a lesson has expected the failure, so that it opens at the proof and not at the question", () => {
  const stage = new Stage("broadcast", 2);
  stage.call("n0", { kind: "broadcast", message: 0 });
  stage.readAll([0], []);
  const result = { words: "it fails", verdict: "holds", ...resultFieldsOf(stage.explain()) } as const;
  const verdict: RunVerdict = { verdict: "holds", results: [result], broken: null };
  const text = readFileSync("assets/scenarios/45-etcd-stale-reads.yaml", "utf8");
  const source = {
    format: 1,
    kind: "scenario",
    file: "lesson.yaml",
    text,
    seed: 1,

    holds: true,
  } as const;
  const meta = { name: "lesson", createdAt: 0, recordedBy: "test" };
  const page = violationPage({ meta, events: withVerdicts(stage, verdict), source }, verdict, rendererDir)!;
  expect(readPageFile({ name: "violation.html", text: page }).source ?? null).toBeNull();
});
