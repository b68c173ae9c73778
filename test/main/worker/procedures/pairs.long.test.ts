/**
 * Two procedures of the manual in a row, without anti-entropy between them. A seed chooses the procedures, their nodes
 * and the settings, but not the timing. `LIGHTCONE_SEED=7 PAIRS=1` repeats one.
 */
import { randomInt } from "node:crypto";
import { expect, it } from "vitest";
import { createRandom } from "../../../../shared/random.ts";
import { combinable, type Procedure } from "./procedures.ts";
import { runProcedures, usualSetup } from "./run.ts";

const firstSeed = Number(process.env["LIGHTCONE_SEED"] ?? randomInt(1_000_000));
const pairs = Number(process.env["PAIRS"] ?? 30);
const all = Object.entries<Procedure>(combinable);

for (let seed = firstSeed; seed < firstSeed + pairs; seed++) {
  const random = createRandom(seed);
  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)]!;
  const [[firstName, first], [secondName, second]] = [pick(all), pick(all)];
  const setup = {
    // The first procedure may remove a node.
    nodes: Math.max(first.nodes ?? usualSetup.nodes, (second.nodes ?? usualSetup.nodes) + 1),
    hasPurges: first.hasPurges === true || second.hasPurges === true,
    hasRepairs: pick([false, true]),
  };
  it(`LIGHTCONE_SEED=${seed}: ${firstName}, then ${secondName}`, async () => {
    // Among two nodes, both procedures often meet the same one.
    expect(await runProcedures(setup, [first, second], (members) => pick(members.slice(0, 2)))).toEqual([]);
  });
}
