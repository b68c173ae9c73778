/** A user's algorithm that does whatever a test orders, and a lab that runs it. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import type { Json, RecordedEvent } from "../../../../../shared/events/event.ts";
import { eventually, type RunningLab } from "../../../lab/running-lab.ts";

export const probe = `import { algorithm } from "lightcone";
export default algorithm<{ N: { n: number } }>()({
  nodes: ["A", "B", "C"],
  options: { version: 1 },
  state: () => ({ inside: false }),
  disk: () => ({ saved: 0, isCursed: false }),
  label: (n) => (n.state.inside ? "inside" : "outside"),
  start({ disk, output, now, options }) {
    if (disk.isCursed) throw new Error("cursed");
    output({ saved: disk.saved, now: now(), version: options.version });
  },
  actions: {
    tell({ send }, { to, from, count }) {
      for (let n = from; n < from + count; n++) send(to, "N", { n });
    },
    save: ({ disk, explain }, value) => void ((disk.saved = value), explain("saves " + value, "it was told to")),
    curse: ({ disk }) => void (disk.isCursed = true),
    toggle: ({ state }) => void (state.inside = !state.inside),
    wait({ after, output, now }) {
      output({ now: now() });
      after(50, "ring");
    },
    fail: ({ state }) => state.nothing.here,
    hang: () => void /^(a+)+$/.test("a".repeat(60) + "b"),
  },
  on: { N: ({ output }, { n }) => void (n >= 0 && output(n)) },
  timers: { ring: ({ output, now }) => output({ now: now() }) },
  always: { "one inside": (all) => all.filter((n) => n.state.inside).length < 2 },
});
`;

export function writeProbe(folder: string, text = probe, name = "Probe.ts"): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

export const numbers = (from: number, count: number): number[] =>
  Array.from({ length: count }, (_, index) => from + index);

export class Probes {
  readonly running: RunningLab;
  readonly notices: string[] = [];

  constructor(running: RunningLab) {
    this.running = running;
    running.lab.on("notice", ({ level, text }) => this.notices.push(`${level}: ${text}`));
  }

  act(node: string, action: string, value?: Json): Promise<unknown> {
    const request = { kind: "act", action, ...(value !== undefined && { value }) };
    return this.running.call("node.call", { node, request });
  }

  async events(node: string, wanted: string): Promise<RecordedEvent[]> {
    return (await this.running.recorded()).filter((event) => event.node === node && event.name === wanted);
  }

  async outputs(node: string): Promise<Json[]> {
    return (await this.events(node, "output")).map(({ detail }) => detail!["value"]!);
  }

  /** Each test uses its own hundred, or more. */
  async arrived(node: string, from: number, count = 100): Promise<Json[]> {
    return (await this.outputs(node)).filter((n) => typeof n === "number" && n >= from && n < from + count);
  }

  untilArrived(node: string, from: number, count: number): Promise<void> {
    return eventually(async () =>
      expect(await this.arrived(node, from, Math.max(100, count))).toEqual(numbers(from, count)),
    );
  }

  untilStatus(node: string, status: string): Promise<void> {
    return eventually(async () => expect((await this.running.node(node)).status).toBe(status));
  }
}
