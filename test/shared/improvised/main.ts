/**
 * Counts what the checks find in improvised sessions: `node test/shared/improvised/main.ts 1-50 labels`.
 *
 * A session is drawn from a seed: 3 to 16 nodes, long keys and values, a load, and overlapping faults. The checks
 * compare the outline, each row's pictures and explanation, and the exported pages with the plain events, and share no
 * code with what they check. `npm test` plays one seed, `test:sweeps` 24, and `test:long` 1,000. `--by-hand` plays
 * sessions whose messages are delivered by hand, with pauses of ten minutes. `--store` writes each session that has a
 * finding into ./stored.
 *
 * ./replicas compares the views with the nodes' own tables after each step, and test/main/lab/replicas does the same on
 * real processes. A new lab command needs a step in ./replicas/steps.ts, or a reason to have none.
 */
import { checks } from "./checks.ts";
import { improvise, improviseByHand } from "./session.ts";
import { storeSession } from "./stored.ts";

const [range = "1-24", ...names] = process.argv.slice(2).filter((word) => !word.startsWith("--"));
const play = process.argv.includes("--by-hand") ? improviseByHand : improvise;
const [first = 1, last = first] = range.split("-").map(Number);
const chosen = names.length > 0 ? names.map((name) => checks[name]!) : Object.values(checks);
const findings: { seed: number; text: string }[] = [];
for (let seed = first; seed <= last; seed++) {
  const session = await play(seed);
  for (const check of chosen) for (const text of await check(session)) findings.push({ seed, text });
  if (process.argv.includes("--store") && findings.at(-1)?.seed === seed)
    storeSession(`seed-${seed}`, session.lab);
}

const countSeeds = (some: typeof findings) => new Set(some.map(({ seed }) => seed)).size;
for (const [rule, found] of Map.groupBy(findings, ({ text }) => text.split(":")[0])) {
  console.log(`${rule}: ${found.length} in ${countSeeds(found)} sessions`);
  for (const [seed, [example]] of [...Map.groupBy(found, (each) => each.seed)].slice(0, 8))
    console.log(`  seed ${seed}: ${example!.text}`);
}
console.log(`${last - first + 1 - countSeeds(findings)} passed, ${countSeeds(findings)} failed`);
process.exitCode = findings.length === 0 ? 0 : 1;
