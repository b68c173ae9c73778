/**
 * Prints the findings of some pairs of incidents: `main.ts 0-49` by their places, or `main.ts order seat` by their
 * keys.
 *
 * This folder tests that a named cause is a real one, by running again in the simulated lab. Its incidents use every
 * fault of the store's lab, every membership change, and the choices by hand. When you fix a false cause, add the
 * incident that shows it.
 *
 * - Alone: each fault that a row or an answer cites (./blame.ts) is left out in a run of its own, and the result
 *   (./truth.ts) must be gone. A result that is gone without the faults must name one of them. Where each of two faults
 *   is enough, the incident lists them under `sufficient`.
 * - After another incident: a fault of the earlier one may be blamed only if the result is gone without it. With equal
 *   members and leader, the words (./words.ts) must be those of the incident alone.
 * - In a busy cluster: ./busy.test.ts plays elections, stale reads and conflicts with a load and slow links, and lists
 *   the faults that each answer must blame. ./decision-order.ts checks the order of each step's decisions there.
 * - Still shown: views may show an earlier incident only while the nodes' own state bears it out (./still-shown.ts).
 * - Same words: the outline and Why say the same live, reopened, and replayed with one of a few seeds. ./same-words.ts
 *   lists the incidents that cannot be saved.
 *
 * `npm test` plays one incident and one pair, `test:sweeps` all incidents and each in two pairs, and `test:long` all
 * pairs.
 */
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
