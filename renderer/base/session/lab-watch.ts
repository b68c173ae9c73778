/**
 * Notices a lab that is frozen while its connection stays open, or that has never answered. A quiet lab is asked for its
 * state, because a cluster without gossip has nothing to say. Ticks are counted instead of time, so a page that has
 * slept blames nobody.
 */
import type { LabConnection } from "../../../shared/contract/contract.ts";
import { labStore } from "../store.ts";

const tickMs = 500;
const askEveryTicks = 2;
const silentAfterTicks = 5;
const frozenAfterTicks = 10;

function judge(quietTicks: number): void {
  const [isLabSilent, isLabFrozen] = [quietTicks >= silentAfterTicks, quietTicks >= frozenAfterTicks];
  const before = labStore.getState();
  if (before.isLabSilent !== isLabSilent || before.isLabFrozen !== isLabFrozen)
    labStore.setState({ isLabSilent, isLabFrozen });
}

/** Returns the function that stops watching. */
export function watchLab(connection: LabConnection): () => void {
  let quietTicks = 0;
  let isAsking = false;
  const heard = () => {
    quietTicks = 0;
    judge(quietTicks);
  };
  const ask = async () => {
    isAsking = true;
    const [answer] = await Promise.allSettled([connection.call("lab.state", {})]);
    isAsking = false;
    if (answer.status === "fulfilled") heard();
  };
  const timer = setInterval(() => {
    const { connected } = labStore.getState();
    quietTicks = connected === "open" || connected === "connecting" ? quietTicks + 1 : 0;
    judge(quietTicks);
    if (quietTicks >= askEveryTicks && !isAsking) void ask();
  }, tickMs);
  const stops = [() => clearInterval(timer), connection.on("state", heard), connection.on("events", heard)];
  return () => stops.forEach((stop) => stop());
}
