/** Prints the findings of some pairs of incidents: `main.ts 0-49` by their places, or `main.ts order seat` by their keys. */
import { judgePair, pairs } from "./pairs.ts";

const [first = `0-${pairs.length}`, second] = process.argv.slice(2);
const [from, to] = first.split("-").map(Number);
const chosen =
  second === undefined
    ? pairs.slice(from, (to ?? from!) + 1)
    : pairs.filter(([earlier, later]) => earlier.key === first && later.key === second);
const counts = { pairs: chosen.length, failed: 0, compared: 0, blames: 0 };
for (const pair of chosen) {
  const { findings, blames, isCompared } = await judgePair(pair).catch((error: unknown) => ({
    findings: [String(error)],
    blames: 0,
    isCompared: false,
  }));
  for (const finding of findings) console.log(`${pair[0].key} ${pair[1].key}: ${finding}`);
  counts.failed += Number(findings.length > 0);
  counts.compared += Number(isCompared);
  counts.blames += blames;
}
console.log(JSON.stringify(counts));
