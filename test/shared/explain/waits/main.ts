/** Judges the incidents of some seeds, and prints their flaws and counts: `main.ts 1-500`. */
import { incidentOf, judge } from "./incidents.ts";
import { blamesOf, longDelayOf } from "./late-messages.ts";

const [from = 1, to = from] = (process.argv[2] ?? "1-200").split("-").map(Number);
const counts = new Map<string, number>();
for (let seed = from; seed <= to; seed++) {
  const incident = incidentOf(seed);
  const { isFailed, flaws } = judge(incident);
  if (flaws.length > 0) console.log(JSON.stringify(incident), ...flaws.map((flaw) => `\n  ${flaw}`));
  const kinds = [
    "requests",
    ...(isFailed ? ["failed"] : []),
    ...new Set(flaws.map((flaw) => flaw.split(":")[0]!)),
  ];
  for (const kind of kinds) {
    const name = `${incident.request.isStrong ? "strong" : "eventual"} ${kind}`;
    counts.set(name, (counts.get(name) ?? 0) + 1);
  }
}
console.log(JSON.stringify(Object.fromEntries([...counts].sort(([a], [b]) => a.localeCompare(b)))));

const results = new Map<string, [right: number, all: number]>();
for (let seed = from; seed <= to; seed++) {
  for (const { kind, answer, blamed, expected } of blamesOf(longDelayOf(seed))) {
    const [[right, all], isRight] = [results.get(kind) ?? [0, 0], blamed.join() === expected.join()];
    if (!isRight) console.log(`${seed}: ${expected.join()} is to blame for the ${kind}, not "${answer}"`);
    results.set(kind, [right + Number(isRight), all + 1]);
  }
}
console.log(JSON.stringify(Object.fromEntries(results)));
