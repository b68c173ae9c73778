/** How long the lab waits for a node that starts. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { ManagedNode } from "../../../../main/lab/processes/managed-node.ts";
import type { NodeListener, NodeProcess } from "../../../../main/lab/backend.ts";
import type { NodeToLab } from "../../../../main/worker/control.ts";
import { storageDefaults } from "../../../../shared/contract/storage.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function starting() {
  let send: ((message: NodeToLab) => void) | undefined;
  const spawn = ({ onMessage, onExit }: NodeListener): NodeProcess => {
    send = onMessage;
    return {
      pid: 1,
      send: () => {},
      signal: (signal) => onExit({ code: null, signal, stderrTail: "" }),
      freeze: async () => {},
      thaw: async () => {},
      isFrozen: async () => false,
    };
  };
  const place = {
    id: "node-1",
    port: 1,
    dataDir: "d",
    clockStore: "sqlite",
    storage: storageDefaults,
  } as const;
  const node = new ManagedNode(place, {
    onSpawned: () => {},
    onMessage: () => {},
    onReady: () => {},
    onExit: () => {},
    onChange: () => {},
  });
  const end = node.start(spawn).then(
    () => "ready",
    (error: Error) => error.message,
  );
  return { node, end, send: (message: NodeToLab) => send?.(message) };
}

it("is over after a long silence", async () => {
  const { node, end } = starting();
  await vi.advanceTimersByTimeAsync(14_900);
  expect(node.status).toBe("starting");
  await vi.advanceTimersByTimeAsync(200);
  expect(await end).toMatch(/was not ready within 15 s/);
});

it("goes on as long as the node says that it is at work", async () => {
  const { node, end, send } = starting();
  for (let second = 0; second < 60; second++) {
    await vi.advanceTimersByTimeAsync(1_000);
    send({ kind: "starting" });
  }
  expect(node.status).toBe("starting");
  send({ kind: "ready", life: 1, pid: 1 });
  expect(await end).toBe("ready");
});
