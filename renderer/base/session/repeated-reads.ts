/**
 * Repeats the reads that the lab has not answered because it stood still, or because the connection was lost. So a list
 * or a recording that was asked for arrives when the lab is back, and no view needs its own way to ask again.
 *
 * A command that changes anything is never repeated, because the lab may have carried it out. A read that takes a
 * working lab too long is not repeated either, because that would only add to its work.
 */
import type { CommandName, LabConnection } from "../../../shared/contract/contract.ts";
import { LabError } from "../../../shared/contract/errors.ts";
import { labStore } from "../store.ts";

/** They change nothing and do not reach a node. `data.get` is not among them: it is an event, and may repair replicas. */
const reads: ReadonlySet<CommandName> = new Set<CommandName>([
  "algorithm.read",
  "annotations.get",
  "cluster.list",
  "events.density",
  "events.find",
  "events.ofKey",
  "events.outline",
  "events.page",
  "events.piece",
  "events.requests",
  "experiment.result",
  "hunt.list",
  "kind.list",
  "lab.state",
  "scenario.list",
  "session.list",
  "session.open",
  "session.source",
  "snapshot.progress",
  "transfer.read",
  "transfer.wait",
]);

/** The same connection, with reads that wait for the lab. Whether the lab stands still is noticed in ./lab-watch.ts. */
export function withRepeatedReads(lab: LabConnection): LabConnection {
  /** Set while the connection is lost. */
  let reconnection: PromiseWithResolvers<void> | null = null;
  lab.onConnected((connected) => {
    reconnection?.resolve();
    reconnection = connected ? null : Promise.withResolvers();
  });

  async function read(name: CommandName, params: never): Promise<unknown> {
    let wasFrozen = labStore.getState().isLabFrozen;
    const stop = labStore.subscribe(({ isLabFrozen }) => (wasFrozen ||= isLabFrozen));
    try {
      return await lab.call(name, params);
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      // A call that is made without a connection fails definitely, and the person is told at once.
      const wasCutOff = error.code === "unreachable" && !error.definite && reconnection !== null;
      if (!wasCutOff && !(error.code === "timed_out" && wasFrozen)) throw error;
    } finally {
      stop();
    }
    await reconnection?.promise;
    return read(name, params);
  }

  return {
    call: ((name: CommandName, params: never) =>
      reads.has(name) ? read(name, params) : lab.call(name, params)) as LabConnection["call"],
    on: (name, listener) => lab.on(name, listener),
    onConnected: (listener) => lab.onConnected(listener),
    close: () => lab.close(),
  };
}
