/**
 * The life of a node process, from its options to its exit code.
 *
 * The process ends in one of these ways:
 *
 * - It is asked to end (SIGINT, SIGTERM, a client or the lab): it leaves the cluster, flushes and exits with
 *   0, or with 1 when the core says that the leave has failed. At a second signal it ends at once, with 130.
 * - The connection to the lab closes: it ends at once, because nobody would be left to end it.
 * - It cannot go on: it prints one sentence on stderr and exits with 1.
 * - The options are wrong, or a file that they name: it exits with 2.
 *
 * SIGKILL needs no preparation at all.
 */
import { SchemaError } from "../../shared/node/tables/schema.ts";
import { LogError } from "../storage/log/transaction-log.ts";
import { NodeStoreError } from "../storage/node-store-error.ts";
import { RecoveryError } from "../storage/recovery/recovery-error.ts";
import { SnapshotError } from "../storage/snapshots/snapshot-store.ts";
import { VectorClockStoreError } from "../storage/clocks/vector-clock-store.ts";
import { tellNotice } from "../terminal/notices.ts";
import { print, tell } from "../terminal/print.ts";
import type { NodeSetup } from "./adapter.ts";
import type { LabToNode } from "./control.ts";
import { attach, handleControl, reportLinks } from "./control-handler.ts";
import { ControlLine } from "./control-line.ts";
import { onInterrupts } from "./interrupts.ts";
import { describeCrash } from "./log-format.ts";
import { NamesakeError } from "./peers/namesake.ts";
import { startNode, type RunningNode } from "./node.ts";
import { OptionsError } from "./options.ts";
import { ListenError } from "./http/server.ts";

const leavePollMs = 10;
const startingIntervalMs = 1_000;

/** Runs a node until it ends; resolves with the exit code. Takes over SIGINT and SIGTERM of the process. */
export function runNode(setup: NodeSetup, named: (message: string) => string): Promise<number> {
  const { options } = setup;
  return new Promise((resolve) => {
    let running: RunningNode | undefined;
    let line: ControlLine | undefined;
    let isEnding = false;

    const fail = async (error: unknown) => {
      const message = sentenceOf(error, named);
      tell(message);
      line?.send({ kind: "failed", message });
      await line?.end();
      resolve(error instanceof OptionsError ? 2 : 1);
    };
    const end = async (leave: boolean) => {
      if (isEnding) return;
      isEnding = true;
      if (running === undefined) process.exit(0);
      try {
        await finish(running, leave);
        // A disk that failed meanwhile has been reported, with its own exit code.
        if (running.host.failure !== null) return;
        reportLinks(running, line);
        const code = reportLeave(running, line);
        await line?.end();
        await running.close();
        resolve(code);
      } catch (error) {
        await fail(error);
      }
    };
    const start = async () => {
      onInterrupts(
        ["SIGINT", "SIGTERM"],
        () => void end(true),
        () => {
          const advice = running?.extension.adviceOnInterrupt?.() ?? null;
          if (advice !== null) tell(advice);
          process.exit(130);
        },
      );
      const early: LabToNode[] = [];
      if (options.controlFd !== null) {
        line = new ControlLine(options.controlFd, {
          received: (message) => {
            if (running === undefined) early.push(message);
            else handleControl(message, running, line, end);
          },
          closed: () => process.exit(0),
        });
      }
      const heartbeat = setInterval(() => line?.send({ kind: "starting" }), startingIntervalMs);
      const started = startNode(setup, {
        leave: () => void end(true),
        failed: (error) => void fail(error),
        counted: (seen) => line?.send({ kind: "seen", seen }),
        notice: tellNotice,
      });
      running = await started.finally(() => clearInterval(heartbeat));
      // The lab may cut links before a node is up. The cuts must apply before the node speaks to anybody.
      for (const message of early) handleControl(message, running, line, end);
      if (line !== undefined) attach(running, line);
      print(
        `${running.node} serves http://${running.address} (data in ${options.dataDir}, pid ${process.pid})`,
      );
    };
    start().catch(fail);
  });
}

/** Waits until the core has ended its leave, however long that takes, and flushes everything. */
async function finish({ host, core }: RunningNode, leave: boolean): Promise<void> {
  host.thaw();
  if (leave) {
    host.input({ kind: "leave" });
    while (core.phase !== "ended" && host.failure === null)
      await new Promise((done) => setTimeout(done, leavePollMs));
  }
  await host.flushed();
}

/** Tells the operator, and the lab, how the leave has ended. Returns the exit code. */
function reportLeave({ core: { failure }, extension }: RunningNode, line: ControlLine | undefined): number {
  for (const notice of extension.noticesOfLeave?.() ?? []) tellNotice(notice);
  if (failure === null) return 0;
  tell(failure);
  line?.send({ kind: "failed", message: failure });
  return 1;
}

function sentenceOf(error: unknown, named: (message: string) => string): string {
  const isExpected =
    error instanceof ListenError ||
    error instanceof OptionsError ||
    error instanceof NamesakeError ||
    error instanceof NodeStoreError ||
    error instanceof LogError ||
    error instanceof RecoveryError ||
    error instanceof SnapshotError ||
    error instanceof SchemaError ||
    error instanceof VectorClockStoreError;
  return isExpected ? named(error.message) : describeCrash(error);
}
