import { expect, it } from "vitest";
import { restartOf } from "../../../renderer/inspector/restart.ts";
import { namedApart } from "../../../renderer/inspector/shown-event.ts";
import { historyOf } from "../../shared/improvised/picture.ts";
import { DrivenLab } from "../../shared/simulation/lab/driven-lab.ts";

it.each(["keep", "lose", "wipe"] as const)(
  "a restart has the node's own clock before and after: %s",
  async (way) => {
    const [lab, node] = [new DrivenLab(), "node-2"];
    await lab.call("cluster.new", { nodes: 3 });
    await lab.call("data.put", { node, key: "a", value: "1" });
    await lab.call("node.kill", { node });
    const before = lab.recorded().findLast((event) => event.node === node && event.clock !== null)!.clock!;
    if (way === "wipe") await lab.call("node.wipe", { node });
    await lab.call("node.restart", { node, clock: way === "lose" ? way : "keep" });
    await lab.pass(100);
    const events = lab.recorded();
    const eventLog = historyOf({ events });
    const starts = events.filter((event) => event.node === node && event.name === "start");
    const [first, second] = starts.map((start) => restartOf(eventLog, start));
    expect(first).toBeNull();
    expect(second!.before).toEqual(before);
    expect(second!.after).toEqual(way === "keep" ? starts[1]!.clock : { [node]: 1 });
    expect(second!.sentence).toContain(way === "keep" ? "read its clock" : "found no clock");
  },
);

const namesOn = (a: string, b: string) =>
  namedApart({ name: "read", title: `${a}: read` }, { name: "read", title: `${b}: read` }).map(
    ({ name }) => name,
  );

it("two compared events never have the same name", () => {
  expect(namesOn("A", "B")).toEqual(["A: read", "B: read"]);
  expect(namesOn("A", "A")).toEqual(["read (first)", "read (second)"]);
});
