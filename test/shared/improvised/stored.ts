/**
 * Sessions that once showed a bug, as their commands and waits in ./stored. Unlike a seed, such a file stays the same
 * session when a generator changes. `./main.ts SEED --store` adds one, and so does `storeSession` for any other
 * driven lab. Then name the file after its bug.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { drawFrom } from "../../../shared/draw.ts";
import { DrivenLab, type Script } from "../simulation/lab/driven-lab.ts";
import { type Session, User } from "./session.ts";

const fileOf = (name: string): string => join(import.meta.dirname, "stored", `${name}.jsonl`);

export function storeSession(name: string, { script: { steps, ...lab } }: DrivenLab): void {
  writeFileSync(fileOf(name), [lab, ...steps].map((line) => `${JSON.stringify(line)}\n`).join(""));
}

export async function storedSession(
  name: string,
  afterWait?: (lab: DrivenLab) => Promise<void>,
): Promise<Session> {
  const lines = readFileSync(fileOf(name), "utf8").trim().split("\n");
  const [{ pace, seed }, ...steps] = lines.map((line) => JSON.parse(line)) as [Script, ...Script["steps"]];
  const lab = new DrivenLab(pace, seed);
  const user = new User(lab, drawFrom(seed));
  for (const step of steps) {
    if (typeof step === "number") {
      await lab.pass(step);
      await afterWait?.(lab);
      continue;
    }
    // A command that follows another without a wait may have been sent upon its response.
    if (typeof lab.script.steps.at(-1) !== "number") await setImmediate();
    void user.send(step[0], step[1]);
  }
  // The first command starts the cluster, and is not among the user's actions.
  return { seed, pace, actions: user.actions.slice(1), events: [...lab.recorded()], lab };
}
