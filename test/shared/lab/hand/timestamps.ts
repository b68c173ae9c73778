/** Demonstrations of last-write-wins with skewed clocks, in which the pauses between the writes decide who wins. */
import { drawFrom } from "../../../../shared/draw.ts";
import { detailOf } from "../../../../shared/events/typed.ts";
import { titlesIn } from "./continued.ts";
import { type Examined, Instructor } from "./instructor.ts";

export const lastWriteWins = { replication: { conflicts: { cart: "last-write-wins" } } } as const;

/** Leaves the copies of the last write waiting, and returns the number of steps. `talk` makes a pause. */
export async function writeWithPauses(
  lab: Examined,
  seed: number,
  talk: (ms: number) => unknown,
): Promise<number> {
  const draw = drawFrom(seed);
  const by = new Instructor(lab);
  const nodes = draw.between(3, 5);
  const unitMs = draw.one([5_000, 120_000]);
  await by.begin({ nodes, ...lastWriteWins });
  for (let node = 2; node <= nodes; node++)
    await lab.call("node.clock", { node: `node-${node}`, offset: -draw.between(1, 2 * unitMs) });
  for (let count = 1; count <= 5; count++) {
    const { waiting } = (await lab.state()).byHand!;
    if (waiting.length > 0 && draw.chance(0.5)) await lab.call("hand.deliver", { id: draw.one(waiting).id });
    await talk(draw.between(0, 2 * unitMs));
    await by.put(count === 1 ? 1 : draw.between(1, nodes), `v${count}`, { w: 1 });
    // A node that is not a replica forwards the write, which has no timestamp until then.
    if ((await by.waiting()).some((line) => line.startsWith("forward"))) await by.deliver("forward");
  }
  return (await titlesIn(lab)).length;
}

/** Delivers all messages, and returns the values that the replicas hold then. */
export async function winnersAfter(lab: Examined, first: "oldest" | "newest"): Promise<unknown[]> {
  let { waiting } = await lab.call("hand.set", { on: true });
  while (waiting.length > 0)
    ({ waiting } = await lab.call("hand.deliver", { id: waiting.at(first === "oldest" ? 0 : -1)!.id }));
  const values = new Set<unknown>();
  for (const { id } of (await lab.state()).nodes)
    for (const { versions } of (await lab.truthAt(id)).keys.values())
      for (const { value } of versions) values.add(value);
  return [...values];
}

/** The timestamp of each write, as milliseconds after that of the first one, and the hybrid clock's counter. */
export async function spacingIn(lab: Examined): Promise<string[]> {
  const events = await new Instructor(lab).events();
  const stamps = events.flatMap((event) => detailOf(event, "stored").writeStamp ?? []);
  return stamps.map(({ at, tick }) => `${at! - stamps[0]!.at!}+${tick}`);
}
