/** A session with exactly one fault, so that nothing else can be the cause of a failure. */
import { drawFrom } from "../../../../shared/draw.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { faults, type Session, User } from "../session.ts";

function mend(user: User): void {
  void user.send("partition.heal", { all: true });
  for (const node of user.nodes("paused")) void user.send("node.resume", { node });
  for (const node of user.nodes("killed", "stopped", "failed")) void user.send("node.restart", { node });
}

/** Requests come before, during and, if the fault is mended, just after it. The seeds take the sorts of fault in turn. */
export async function plant(seed: number): Promise<Session> {
  const draw = drawFrom(seed);
  const pace = draw.chance(0.7) ? "slow" : "real";
  const lab = new DrivenLab(pace, seed);
  const nodes = draw.chance(0.8) ? draw.between(3, 6) : draw.between(7, 16);
  await lab.call("cluster.new", { nodes, preset: "lab" });
  const user = new User(lab, draw);
  const victim = draw.one(user.nodes());
  const ask = async (count: number, pauseMsMax: number) => {
    for (let left = count; left > 0; left--) {
      const running = user.nodes("running");
      void user.request(running.includes(victim) && draw.chance(0.4) ? victim : draw.one(running));
      await lab.pass(draw.between(10, pauseMsMax));
    }
  };
  await ask(draw.between(0, 4), 700);
  const sorts = Object.values(faults);
  void sorts[seed % sorts.length]!(user, victim);
  await ask(draw.between(2, 8), draw.one([500, 4_000]));
  if (draw.chance(0.6)) mend(user);
  await ask(5, 500);
  await lab.pass(pace === "slow" ? 18_000 : 6_000);
  return { seed, pace, actions: user.actions, events: [...lab.recorded()], lab };
}
