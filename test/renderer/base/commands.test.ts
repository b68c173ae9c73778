import { afterEach, describe, expect, it, vi } from "vitest";
import {
  findCommand,
  isEnabled,
  isPresent,
  registerCommands,
  runCommand,
  titleOf,
  type WindowCommand,
} from "../../../renderer/base/commands.ts";
import { labStore } from "../../../renderer/base/store.ts";
import { useWorking } from "../../../renderer/base/working.ts";
import { clusterCommands } from "../../../renderer/controls/cluster-commands.ts";
import { faultCommands, faultsOfNode } from "../../../renderer/actions/fault-commands.ts";
import { sessionCommands } from "../../../renderer/session/session-commands.ts";
import { viewCommands } from "../../../renderer/shell/view-commands.ts";
import { sessionOf, stateOf } from "../fake-lab.ts";
import { laneCommands } from "../../../renderer/timeline/lanes/lane-commands.ts";
import { noteCommands } from "../../../renderer/timeline/notes.ts";

const all = [
  ...clusterCommands,
  ...faultCommands,
  ...sessionCommands,
  ...laneCommands,
  ...noteCommands,
  ...viewCommands,
];
const first = labStore.getInitialState();

afterEach(() => labStore.setState(first, true));

const recorded = { mode: { kind: "recorded", session: sessionOf("old", { recording: false }) } } as const;

const wipes = () =>
  [...faultCommands, ...faultsOfNode("node-1"), ...faultsOfNode("node-2")]
    .filter((command) => command.id.includes("wipe") && isEnabled(command, labStore.getState()))
    .map((command) => titleOf(command, labStore.getState()));

describe("the registry of commands", () => {
  it("counts a command as work until it has ended", async () => {
    const { promise, resolve } = Promise.withResolvers<void>();
    const remove = registerCommands([{ id: "slow", title: "Slow", group: "View", run: () => promise }]);
    runCommand("slow");
    remove();
    expect(useWorking.getState().tasks).toHaveLength(1);
    resolve();
    await expect.poll(() => useWorking.getState().tasks).toEqual([]);
  });

  it("runs by id, and only what is enabled", () => {
    const run = vi.fn();
    const command: WindowCommand = {
      id: "x",
      title: "X",
      group: "View",
      enabled: (s) => s.search !== "",
      run,
    };
    const remove = registerCommands([command]);
    expect(runCommand("x")).toBe(false);
    labStore.setState({ search: "a" });
    expect(runCommand("x")).toBe(true);
    expect(run).toHaveBeenCalledTimes(1);
    remove();
    expect(findCommand("x")).toBeUndefined();
    expect(runCommand("x")).toBe(false);
  });

  it("holds each id once", () => {
    const ids = all.map((command) => command.id);
    expect(new Set(ids).size).toBe(ids.length);
  });

  it.each([
    "K",
    "P",
    "R",
    "X",
    "H",
    "M",
    "G",
    "1",
    "2",
    "3",
    "/",
    "?",
    "Space",
    "Ctrl+Z",
    "Ctrl+Shift+P",
    "F11",
  ])("answers the key %s", (keys) => {
    expect(all.some((command) => command.keys?.includes(keys))).toBe(true);
  });

  it("gives a key to one command at a time", () => {
    for (const mode of [{ kind: "live" } as const, recorded.mode]) {
      labStore.setState({ mode, lab: stateOf(3, sessionOf("live")) });
      const state = labStore.getState();
      const keys = all
        .filter((command) => isPresent(command, state))
        .flatMap((command) => command.keys ?? []);
      const shared = keys.filter((each, index) => keys.indexOf(each) !== index);
      expect(shared).toEqual([]);
    }
  });

  it("in a recording nothing is present that would change the past", () => {
    labStore.setState({ ...recorded, lab: stateOf(3, sessionOf("live")) });
    const state = labStore.getState();
    const present = [...all, ...faultsOfNode("node-1")].filter((command) => isPresent(command, state));
    for (const command of present) {
      expect(command.group, command.id).not.toBe("Faults");
      expect(command.group, command.id).not.toBe("Cluster");
    }
    expect(present.map((command) => command.id)).toContain("session.back-to-live");
    expect(present.map((command) => command.id)).not.toContain("session.save");
  });

  it("offers to wipe each node while none is selected, and then only that one", () => {
    labStore.setState({ lab: stateOf(2, sessionOf("live")) });
    expect(wipes()).toEqual(["Wipe the disk of node-1…", "Wipe the disk of node-2…"]);
    labStore.getState().select({ kind: "node", node: "node-2" });
    expect(wipes()).toEqual(["Wipe the disk of node-2…"]);
  });

  it("titles say what will happen", () => {
    const lab = stateOf(3, sessionOf("live"));
    const paused = { ...lab, nodes: lab.nodes.map((node) => ({ ...node, status: "paused" as const })) };
    labStore.setState({
      lab: { ...paused, undo: "Restart node-4" },
      selection: { kind: "node", node: "node-2" },
    });
    const state = labStore.getState();
    const title = (id: string) =>
      titleOf(
        all.find((command) => command.id === id)!,
        state,
      );
    expect(title("node.pause")).toBe("Resume node-2");
    expect(title("node.kill")).toBe("Kill node-2");
    expect(title("undo")).toBe("Undo (this will restart node-4)");
    expect(title("load.toggle")).toBe("Stop the load");
  });
});

it("leaves Escape to a table that covers the lab", () => {
  const escape = viewCommands.find(({ id }) => id === "selection.clear")!;
  labStore.setState({ isAsking: true });
  expect(isEnabled(escape, labStore.getState())).toBe(true);
  labStore.setState({ isCovered: true });
  expect(isEnabled(escape, labStore.getState())).toBe(false);
});
