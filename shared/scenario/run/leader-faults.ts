/** Faults that hit the node which leads at that moment. Each kind of node knows in its own way which one that is. */
import type { NodeId } from "../../ids.ts";
import type { Action } from "../schema.ts";
import type { Done, Performer } from "./kind-watch.ts";
import { undoingOf } from "../../faults/table.ts";

export const leaderFaultNames = ["kill-leader", "pause-leader", "isolate-leader"] as const;
export type LeaderFaultName = (typeof leaderFaultNames)[number];

export const isLeaderFault = (name: string): name is LeaderFaultName =>
  leaderFaultNames.includes(name as LeaderFaultName);

const faults = { "kill-leader": "kill", "pause-leader": "pause", "isolate-leader": "isolate" } as const;

export function hitLeader(
  acts: Performer,
  { name, value }: Action<LeaderFaultName>,
  leader: NodeId,
  done: Done,
): void {
  const begin = { name: faults[name], value: leader };
  acts.perform(begin, (error) => {
    if (error !== undefined || value.for === undefined) done(error);
    else acts.timers.set(acts.timers.now + value.for, () => acts.perform(undoingOf(begin), done));
  });
}
