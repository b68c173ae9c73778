/**
 * Demonstrations with a delete and a counter's put that have no context. Release 0.10.7, which did not read before them,
 * has written the files in ./old. There node-3 deletes `cart` before it has got "milk", which therefore stays.
 */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import { upgraded } from "../../../../shared/trace/upgrade.ts";
import { Instructor } from "./instructor.ts";
import { simulatedLab } from "./simulated.ts";

const oldFile = (ending: string): string =>
  readFileSync(new URL(`old/without-contexts-0.10.7.${ending}`, import.meta.url), "utf8");

function expectToHold(text: string): void {
  const { verdict } = simulate({
    scenario: parseScenario(text, "saved.yaml"),
    seed: 1,
    version: "test",
    buggify: false,
  });
  expect(verdict).toMatchObject({ broken: null, verdict: "holds" });
}

it("continues a recording of 0.10.7, with the same messages and the same result", async () => {
  const lab = simulatedLab();
  const by = new Instructor(lab);
  const events = oldFile("jsonl")
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line) as RecordedEvent);
  lab.recordings.set("old", { events: upgraded(events) });
  await lab.call("hand.continue", { from: { session: "old" } });
  expect(await by.waiting()).toEqual(["copy 1>3 milk", "copy 3>1"]);
  await by.deliverAll();
  expect((await by.finish(await by.get(1))).outcome).toEqual(["milk"]);
  expectToHold((await by.save()).text);
});

it("plays a scenario that 0.10.7 has saved", () => expectToHold(oldFile("yaml")));

it("shows the read of a delete, and repeats it when the demonstration is continued or saved", async () => {
  const lab = simulatedLab();
  const by = new Instructor(lab);
  await by.begin();
  await by.put(1, "milk");
  await by.deliver("copy 1>2", "ack 2>1");
  await by.choose("drop", "copy 1>3");
  void lab.send("data.delete", { node: "node-3", key: "cart" }).catch(() => undefined);
  await lab.call("hand.set", { on: true });
  const reading = await by.waiting();
  expect(lab.state().byHand!.waiting.map(({ message }) => message)).toEqual(["READ", "READ"]);
  await lab.call("hand.continue", {});
  expect(await by.waiting()).toEqual(reading);
  await by.deliverAll();
  expect((await by.finish(await by.get(1))).outcome).toEqual([]);
  const { text } = await by.save();
  expect(parseScenario(text, "saved.yaml").cluster.replication?.readFirst).toBeUndefined();
  expectToHold(text);
});
