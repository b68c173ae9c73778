/**
 * What the readers of the three guides wait for, in the window and through commands: one line for each wait.
 *
 * - `SESSION` is `small` or `large`, or a number of events. By default, both are measured.
 * - `WAITS` is a regular expression that chooses waits by their names, such as `export-csv` or `^window`.
 * - With `BASE`, a built checkout, each group of waits is also measured there, and the outcomes are compared.
 */
import { resolve } from "node:path";
import { messageOf } from "../../../shared/text/phrases.ts";
import { cliEntry } from "../../entries.ts";
import { report } from "../report.ts";
import { commandWaits } from "./commands.ts";
import { liveWaits } from "./live.ts";
import { type Cost, costOf, type Setting } from "./meter.ts";
import { windowWaits } from "./window.ts";

const sizes: Readonly<Record<string, number>> = { small: 8_000, large: 1_000_000 };

async function costsOf(
  group: (setting: Setting) => Promise<void>,
  entry: string,
  events: number,
): Promise<Map<string, Cost>> {
  const chosen = new RegExp(process.env["WAITS"] ?? "");
  const costs = new Map<string, Cost>();
  await group({
    entry,
    events,
    wants: (name) => chosen.test(name),
    async time(name, act, then) {
      const cost = await costOf(act, then);
      if (chosen.test(name)) costs.set(name, cost);
    },
  }).catch((error: unknown) => {
    // The waits before it are still reported.
    process.stderr.write(`waits: ${messageOf(error)}\n`);
    process.exitCode = 1;
  });
  return costs;
}

export async function waits(): Promise<void> {
  const { SESSION: session, BASE: base } = process.env;
  for (const size of session ? [session] : Object.keys(sizes))
    for (const group of [commandWaits, windowWaits, liveWaits]) {
      const events = sizes[size] ?? Number(size);
      const own = await costsOf(group, cliEntry, events);
      const peers = base ? await costsOf(group, resolve(base, "dist/main/cli.js"), events) : null;
      for (const [name, { ms, cpuMs, outcome }] of own) {
        const peer = peers?.get(name);
        const isSame = peer?.outcome === outcome;
        report({
          bench: `waits-${size}-${name}`,
          value: ms,
          unit: "ms",
          better: "lower",
          ...(peer && { peer: { name: "BASE", value: peer.ms } }),
          detail: { cpuMs, peerCpuMs: peer?.cpuMs, outcome, peerOutcome: isSame ? undefined : peer?.outcome },
        });
      }
    }
}
