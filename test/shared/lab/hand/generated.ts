/** A session by hand, drawn from a seed. */
import { drawFrom } from "../../../../shared/draw.ts";
import { Instructor, type Subject } from "./instructor.ts";

export type Keys = "eventual" | "strong" | "register";

/** Without `withTime`, no time passes after the first write, so the steps alone determine the outcomes. */
export async function improvise(
  lab: Subject,
  seed: number,
  keys: Keys,
  withTime: boolean,
): Promise<Instructor> {
  const draw = drawFrom(seed);
  const by = new Instructor(lab);
  const nodes = draw.between(3, 5);
  const consistency = keys === "strong" && { consistency: keys };
  const options = () => ({ key: draw.one(["cart", "list"]), ...consistency });
  await by.begin({
    nodes,
    ...(keys === "register" ? { kind: keys } : { replication: { antiEntropyInterval: undefined } }),
  });
  await by.finish(await by.put(1, "bread", options()));
  for (let step = 1; step <= 30; step++) {
    const state = await lab.state();
    const { waiting } = state.byHand!;
    const number = draw.between(1, nodes);
    const { id: node, status } = state.nodes[number - 1]!;
    if (waiting.length > 0 && draw.chance(0.6)) {
      const { id, obstacle } = draw.one(waiting);
      const isDelivered = obstacle === null && draw.chance(0.8);
      await lab.call(isDelivered ? "hand.deliver" : draw.one(["hand.drop", "hand.duplicate"] as const), {
        id,
      });
    } else if (status !== "running") await lab.call("node.restart", { node });
    else if (draw.chance(0.55))
      await (draw.chance(0.5) ? by.put(number, `v${step}`, options()) : by.get(number, options()));
    else if (withTime && draw.chance(0.4)) await by.pass(10_000);
    else if (draw.chance(0.5)) await by.deliverAll();
    else if (draw.chance(0.6)) await lab.call("node.kill", { node });
    else if (state.partition === null) await lab.call("partition.make", { kind: "isolate", node });
    else await lab.call("partition.heal", {});
  }
  await by.deliverAll();
  return by;
}
