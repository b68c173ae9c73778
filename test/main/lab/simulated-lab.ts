/**
 * A lab over a simulated cluster, for tests of views. It is made of the site's parts, and its time follows the wall
 * clock. It starts in a fraction of the time of real nodes, so each test can have its own.
 */
import { expect } from "vitest";
import { readDemonstration } from "../../../renderer/site/cluster/demonstration.ts";
import { Follower } from "../../../renderer/site/cluster/follower.ts";
import { SiteLab } from "../../../renderer/site/lab.ts";
import type { CommandName } from "../../../shared/contract/contract.ts";
import { SimulatedLab } from "../../../shared/simulation/lab/lab.ts";
import { connectable, type InProcessLab } from "./in-process.ts";
import { eventually, RunningLab } from "./running-lab.ts";

function openSimulatedLab(): InProcessLab {
  const site = new SiteLab("0.0.0");
  let isClosed = false;
  const lab = new SimulatedLab({
    seed: 1,
    now: Date.now(),
    pace: "real",
    onCluster() {
      site.recordings.beginLive({ name: "Simulated cluster" });
      site.changed();
    },
    onEvents: (events) => site.recordings.record(events),
    read: (from) => readDemonstration(site, from),
    eventsAfter: (id, limit) => site.recordings.live.read(id, limit),
    onChange: () => site.changed(),
    onNotice: (notice) => site.notice(notice),
  });
  site.add({ handlers: lab.handlers, state: () => lab.state() ?? {} });
  new Follower({
    gait: () => (isClosed ? "rest" : lab.isStarting ? "hurry" : "follow"),
    advance: (ms) => lab.advance(ms),
    afterBeat: () => lab.flush(),
  }).wake();
  return connectable({
    dispatch: (name, params) => site.call(name as CommandName, params as never),
    on: (name, listener) => site.on(name, listener),
    close: async () => void (isClosed = true),
  });
}

export class RunningSimulatedLab extends RunningLab {
  static async of(nodes: number): Promise<RunningSimulatedLab> {
    const running = new RunningSimulatedLab(openSimulatedLab(), "");
    await running.call("cluster.new", { nodes, preset: "lab" });
    return running;
  }

  override close(): Promise<void> {
    return this.lab.close();
  }

  /** Simulated nodes have no address, so this reads their beliefs from their events. */
  override async untilAlive(ids: readonly string[]): Promise<void> {
    await eventually(async () => {
      const beliefs = (await this.recorded()).filter(({ name }) => name === "member");
      for (const id of ids)
        for (const other of ids.filter((each) => each !== id)) {
          const last = beliefs.findLast(({ node, detail }) => node === id && detail?.["about"] === other);
          expect(last?.detail?.["status"], `${other}, as ${id} believes`).toBe("alive");
        }
    });
  }
}
