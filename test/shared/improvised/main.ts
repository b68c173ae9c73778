/** Counts what the checks find in improvised sessions: `node main/node.mjs test/shared/improvised/main.ts 1-50 labels`. */
import { checks } from "./checks.ts";
import { improvise, improviseByHand } from "./session.ts";

const [range = "1-24", ...names] = process.argv.slice(2).filter((word) => word !== "--by-hand");
const play = process.argv.includes("--by-hand") ? improviseByHand : improvise;
const [first = 1, last = first] = range.split("-").map(Number);
const chosen = names.length > 0 ? names.map((name) => checks[name]!) : Object.values(checks);
const findings: { seed: number; text: string }[] = [];
for (let seed = first; seed <= last; seed++) {
  const session = await play(seed);
  for (const check of chosen) for (const text of await check(session)) findings.push({ seed, text });
}

const countSeeds = (some: typeof findings) => new Set(some.map(({ seed }) => seed)).size;
for (const [rule, found] of Map.groupBy(findings, ({ text }) => text.split(":")[0])) {
  console.log(`${rule}: ${found.length} in ${countSeeds(found)} sessions`);
  for (const [seed, [example]] of [...Map.groupBy(found, (each) => each.seed)].slice(0, 8))
    console.log(`  seed ${seed}: ${example!.text}`);
}
console.log(`${last - first + 1 - countSeeds(findings)} passed, ${countSeeds(findings)} failed`);
process.exitCode = findings.length === 0 ? 0 : 1;
