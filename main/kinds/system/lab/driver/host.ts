/**
 * The host of a system's driver. The driver runs in a process of its own, so that the lab survives whatever it does.
 * When that process ends, the next call starts a new one.
 */
import type { SystemOutcome } from "../../../../../shared/kinds/system/types.ts";
import { DriverProcess } from "./driver-process.ts";
import { type Call, type DriverFailure, failure } from "./messages.ts";
import type { DriverHost, DriverSetup } from "./types.ts";

const readyMsMin = 5_000;
/** A driver that always ends its process must not keep the processor busy. */
const restartMs = 1_000;

export function startDriver(given: DriverSetup): DriverHost {
  let setup = given;
  const { timeoutMs: probeMs = 2_000 } = setup;
  const reported = new Set<string>();
  let isClosed = false;
  let current = new DriverProcess(setup, report);

  function report({ fault, sentence }: DriverFailure): void {
    if (isClosed || reported.has(fault)) return;
    reported.add(fault);
    setup.onFault(fault, sentence);
  }

  function call(request: Call): Promise<SystemOutcome> {
    if (isClosed) return Promise.resolve(failure("driver", "The lab has closed.", true));
    if (current.hasLoaded && current.isOver && performance.now() - current.startedAt > restartMs)
      current = new DriverProcess(setup, report);
    return current.call(request);
  }

  return {
    loaded: current.loaded,
    async ready(node) {
      const outcome = await call({
        name: "ready",
        node,
        client: "lab",
        timeoutMs: Math.max(probeMs, readyMsMin),
      });
      if (!outcome.ok) return `the driver's ready has failed: ${outcome.message.replace(/\.$/u, "")}`;
      return typeof outcome.value === "string" ? outcome.value : true;
    },
    async role(node) {
      const outcome = await call({ name: "role", node, client: "lab", timeoutMs: probeMs });
      return outcome.ok && typeof outcome.value === "string" ? outcome.value : null;
    },
    invoke: (node, client, operation, timeoutMs) =>
      call({ name: "invoke", node, client, operation, timeoutMs }),
    setPorts(ports) {
      setup = { ...setup, ports };
      current.setPorts(ports);
    },
    close() {
      isClosed = true;
      current.end();
    },
  };
}
