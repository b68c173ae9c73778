import { describe, expect, it } from "vitest";
import { checkCommands } from "../../../../renderer/outline/check.ts";
import { offerOf, ranked } from "../../../../renderer/shell/search/offers.ts";
import { clusterCommands } from "../../../../renderer/controls/cluster-commands.ts";
import { faultCommands, faultsOfNode } from "../../../../renderer/actions/fault-commands.ts";
import { sessionCommands } from "../../../../renderer/session/session-commands.ts";
import { viewCommands } from "../../../../renderer/shell/view-commands.ts";
import { labStore } from "../../../../renderer/base/store.ts";
import { storageOfNode } from "../../../../renderer/actions/disk-commands.ts";
import { noteCommands } from "../../../../renderer/timeline/notes.ts";
import { requestCommands } from "../../../../renderer/data/requests.ts";
import { perspectiveCommand } from "../../../../renderer/actions/perspective.ts";
import { asNodeId } from "../../../../shared/ids.ts";

const nodes = ["node-1", "node-2", "node-12"].flatMap((node) => [
  ...faultsOfNode(node),
  ...storageOfNode(node),
]);
const commands = [
  ...clusterCommands,
  ...faultCommands,
  ...sessionCommands,
  ...viewCommands,
  ...nodes,
  ...noteCommands,
  ...checkCommands,
  ...requestCommands,
];
const state = labStore.getState();

const offers = commands.map((command) => offerOf(command, state));
const firstFor = (typed: string) => ranked(offers, typed)[0]?.command.id;

describe("what the palette offers first", () => {
  it.each([
    ["halves", "partition.halves"],
    ["heal everything", "faults.end"],
    ["end all", "faults.end"],
    ["check", "check.run"],
    ["linearizable", "check.run"],
    ["theme dark", "theme.dark"],
    ["isolate node-2", "fault.cut.node-2"],
    ["select node-1", "select.node-1"],
    ["write", "data.write"],
    ["read", "data.read"],
    ["slow", "pace.slow"],
    ["isol node-2", "fault.cut.node-2"],
    ["node-2", "select.node-2"],
    ["add", "node.add"],
    ["sigkill", "node.kill"],
    ["new cl", "cluster.new"],
    ["three things", "cards"],
  ])("%s: %s", (typed, id) => expect(firstFor(typed)).toBe(id));

  it("is a fault only for a word that names one, among all words of all commands and their beginnings", () => {
    const words = offers.flatMap(({ title, command }) =>
      `${title} ${command.keywords ?? ""}`.toLowerCase().split(" "),
    );
    const beginnings = new Set(
      words.flatMap((word) => Array.from(word, (_, last) => word.slice(0, last + 1))),
    );
    const naming =
      `kill pause stop restart isolate reset lose wipe remove cut fail fill slow break faults partition split
      halves bridge one-way nothing block crash sigkill sigstop sigterm freeze evict power fsync flush full`.split(
        /\s+/,
      );
    const traps = [...beginnings].filter((typed) => {
      const first = ranked(offers, typed)[0]?.command;
      const isFault = first?.group === "Faults" && !/heal|faults\.end|reconnect|copy/.test(first.id);
      return isFault && !(typed.length >= 3 && naming.some((word) => word.startsWith(typed)));
    });
    expect(traps).toEqual([]);
  });

  it.each([
    ["node.kill", "Keep it down", []],
    ["node.restart-without-clock", "Start what is down", []],
    ["fault.heal", "Mend what is down", ["fault.heal"]],
  ])("does not take the harm of %s from its title", (id, title, listed) => {
    const reworded = offerOf({ ...commands.find((each) => each.id === id)!, title }, state);
    expect(ranked([reworded], "down").map(({ command }) => command.id)).toEqual(listed);
  });

  it("is the perspective of the named node, also if its name is one letter", () => {
    const both = ["A", "B"].map((node) => offerOf(perspectiveCommand(asNodeId(node)), labStore.getState()));
    expect(ranked(both, "As seen by B")[0]!.title).toBe("As seen by B");
  });

  it("is each command for its own title", () => {
    for (const { title } of offers) expect(ranked(offers, title)[0]?.title).toBe(title);
  });

  it("is nothing when a word occurs nowhere", () => {
    expect(firstFor("hlvs")).toBeUndefined();
    expect(firstFor("theme purple")).toBeUndefined();
  });
});
