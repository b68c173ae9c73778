/** What-ifs that the samples miss, and that the long suite has found. */
import { expect, it } from "vitest";
import { parse } from "yaml";
import { whatIfSchema } from "../../../shared/scenario/schema/what-if.ts";
import { checks } from "./checks.ts";
import { lessonFiles, play } from "./offers.ts";

const crash = (node: string, at: number) => `crash: { node: ${node}, at: ${at} }`;

it.each<[string, number, string[]]>([
  ["a broadcast that only its sender shows", 2, [crash("C", 44.675), crash("B", 43.001)]],
  ["one replica that is left", 10, [crash("B", 47.332), crash("C", 48.52)]],
  [
    "a loss that a crash prevents",
    20,
    ["drop: { message: TOPOLOGY_ACK, from: newcomer, to: node-7, nth: 1 }", crash("node-7", 20_258.244)],
  ],
  [
    "seventeen campaigns in a row",
    24,
    [crash("B", 1_106.174), "delay: { message: READ_INDEX, from: C, to: B, nth: 1, by: 6000 }"],
  ],
  ["an entry that a restarted node does not know to be committed", 25, [crash("A", 1_245.333)]],
  ["a leader that crashes at the left edge", 29, [crash("S1", 789.735)]],
  [
    "an entry that is sent again after its write has timed out",
    29,
    ["drop: { message: APPEND, from: S1, to: S3, nth: 5 }"],
  ],
  ["a property that the crash itself breaks", 44, [crash("A", 32.725)]],
])("the what-if with %s passes all checks", (_, lesson, changes) => {
  const file = lessonFiles().find((each) => Number.parseInt(each) === lesson)!;
  const tried = play({ file, whatIfs: changes.map((change) => whatIfSchema.parse(parse(change))), link: "" });
  expect(Object.values(checks).flatMap((check) => check(tried))).toEqual([]);
});
