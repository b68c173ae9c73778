import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { nativeHasher } from "../../../../../../main/scenario/native-hasher.ts";
import { scenarioSchema } from "../../../../../../shared/scenario/schema.ts";
import { simulate } from "../../../../../../shared/simulation/simulate.ts";
import { sentenceOf } from "../../../../../../shared/trace/words/sentences.ts";
import { raftLabel } from "../../../../../../shared/kinds/store/trace/raft/sentences.ts";
import { recorded } from "../../../../trace/events.ts";

it("shortens the indexes that a recovery begins with, in sentences and in labels", () => {
  const file = new URL("../../../../../promises/scenarios/raft/raft-majority-lost.yaml", import.meta.url);
  const scenario = scenarioSchema.parse(parse(readFileSync(file, "utf8")));
  const { record } = simulate({ scenario, seed: 1, version: "test", buggify: false, hasher: nativeHasher() });
  const { eventLog } = recorded(record.events);
  const texts = eventLog.all.flatMap((event) => [sentenceOf(event, eventLog), raftLabel(event) ?? ""]);
  expect(texts).toContainEqual(expect.stringMatching(/^append …\d{6}$/));
  expect(texts.filter((text) => /\d{10}/.test(text))).toEqual([]);
});
