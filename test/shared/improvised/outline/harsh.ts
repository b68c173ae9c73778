/** Sessions that lose writes often: few nodes, many cuts, wipes and removals, and sometimes last-write-wins. */
import { drawFrom } from "../../../../shared/draw.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { faults, type Session, User } from "../session.ts";

export async function harshSession(seed: number): Promise<Session> {
  const draw = drawFrom(seed);
  const pace = draw.one(["slow", "real"] as const);
  const lab = new DrivenLab(pace, seed);
  const replication = seed % 4 === 0 ? { conflicts: { "": "last-write-wins" as const } } : {};
  await lab.call("cluster.new", { nodes: draw.between(3, 4), preset: "lab", replication });
  const user = new User(lab, draw);
  const moves = {
    ...faults,
    request: (_: User, node: string) => user.request(node),
    write: (_: User, node: string) =>
      user.send("data.put", { node, key: draw.one(["a", "b", "c"]), value: `w${user.actions.length}`, w: 1 }),
    read: (_: User, node: string) => user.send("data.get", { node, key: draw.one(["a", "b", "c"]), r: 1 }),
    heal: () => user.send("partition.heal", {}),
    remove: async (_: User, node: string) =>
      user.nodes().length > 3 &&
      user.send("node.kill", { node }).then(() => user.send("node.remove", { node })),
    revive: () =>
      Promise.all(user.nodes("killed", "failed").map((node) => user.send("node.restart", { node }))),
  };
  const weights = {
    write: 6,
    read: 3,
    request: 4,
    isolate: 2,
    wipe: 3,
    restart: 1,
    heal: 1,
    remove: 0.3,
    revive: 3,
  };
  let node = "node-1";
  for (let left = 24; left > 0; left--) {
    const running = user.nodes("running");
    if (!running.includes(node) || draw.chance(0.3)) node = draw.one(running);
    void moves[running.length === 0 ? "revive" : draw.weighted(weights)](user, node);
    await lab.pass(draw.between(10, 1_500));
  }
  await lab.pass(12_000);
  return { seed, pace, actions: user.actions, events: [...lab.recorded()], lab };
}
