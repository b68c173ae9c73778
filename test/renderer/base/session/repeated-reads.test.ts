/** Over the real protocol class and its time limit, with the watch that notices a frozen lab. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { scheduleInWindow } from "../../../../renderer/base/schedule.ts";
import { watchLab } from "../../../../renderer/base/session/lab-watch.ts";
import { withRepeatedReads } from "../../../../renderer/base/session/repeated-reads.ts";
import { labStore } from "../../../../renderer/base/store.ts";
import { createConnection } from "../../../../shared/contract/client.ts";
import type { CallFrame, HostFrame, LabConnection } from "../../../../shared/contract/contract.ts";

let lab: LabConnection;
let sent: CallFrame[];
/** The commands that the lab answers now. */
let answered: RegExp | null;
let setConnected: (connected: boolean) => void;
let stopWatching: () => void;

beforeEach(() => {
  vi.useFakeTimers();
  [sent, answered] = [[], null];
  let deliver: (frame: HostFrame) => void;
  const connection = createConnection(
    {
      send(frame: CallFrame) {
        sent.push(frame);
        if (answered?.test(frame.command) === true) deliver({ id: frame.id, result: "the answer" });
      },
      onFrame: (listener) => void (deliver = listener),
      onState: (listener) => (setConnected = listener)(true),
      close: () => undefined,
    },
    { schedule: scheduleInWindow },
  );
  labStore.setState({ connected: "open" });
  stopWatching = watchLab(connection);
  lab = withRepeatedReads(connection);
});
afterEach(() => {
  stopWatching();
  vi.useRealTimers();
  labStore.setState(labStore.getInitialState(), true);
});

const countOf = (command: string) => sent.filter((frame) => frame.command === command).length;
const outcomeOf = (call: Promise<unknown>) => call.catch(({ code }: { code: string }) => code);

it("repeats a read for as long as the lab stands still, and never a command", async () => {
  const list = outcomeOf(lab.call("session.list", {}));
  const kill = outcomeOf(lab.call("node.kill", { node: "node-1" }));
  const get = outcomeOf(lab.call("data.get", { node: "node-1", key: "cart" }));
  // The lab goes on just before the third call reaches its limit, and has not come to that call yet.
  await vi.advanceTimersByTimeAsync(89_000);
  labStore.setState({ isLabFrozen: false });
  stopWatching();
  answered = /./;
  await vi.advanceTimersByTimeAsync(1_000);
  expect(await Promise.all([list, kill, get])).toEqual(["the answer", "timed_out", "timed_out"]);
  expect(["session.list", "node.kill", "data.get"].map(countOf)).toEqual([4, 1, 1]);
});

it("does not repeat a read that takes a working lab too long", async () => {
  answered = /lab\.state/;
  const list = outcomeOf(lab.call("session.list", {}));
  await vi.advanceTimersByTimeAsync(30_000);
  expect([countOf("session.list"), await list]).toEqual([1, "timed_out"]);
});

it("repeats a read that a lost connection has cut off, and refuses one that is made without a connection", async () => {
  const list = outcomeOf(lab.call("session.list", {}));
  const kill = outcomeOf(lab.call("node.kill", { node: "node-1" }));
  setConnected(false);
  expect(await outcomeOf(lab.call("cluster.list", {}))).toBe("unreachable");
  await vi.advanceTimersByTimeAsync(60_000);
  answered = /./;
  setConnected(true);
  expect(await Promise.all([list, kill])).toEqual(["the answer", "unreachable"]);
  expect(["session.list", "node.kill", "cluster.list"].map(countOf)).toEqual([2, 1, 0]);
});
