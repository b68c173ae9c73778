/** Plays a scenario's steps by hand on the store or the register. */
import { LabError } from "../../contract/errors.ts";
import { type HandAction, notWaiting } from "../../scenario/schema/by-hand.ts";
import { type Hand, isNamed } from "./hand.ts";
import type { Job } from "./job.ts";

/** `hasSettled`: nothing has happened since the nodes last settled. */
export function* playByHand(hand: Hand, { name, value }: HandAction, hasSettled = false): Job {
  // A request of the step before may not have reached its node yet.
  if (name === "release") yield* hand.settle();
  if (name === "hold" || name === "release") return yield* hand.set(name === "hold");
  if (name === "deliver-all") return yield* hand.deliverAll();
  if (name === "pass-time") return void (yield* hand.passTime(Math.ceil(value.for)));
  hand.checkIdle();
  if (!hasSettled) yield* hand.settle();
  const found = hand.waiting.filter((each) => isNamed(value, each))[(value.nth ?? 1) - 1];
  if (found === undefined) throw new LabError("wrong_state", notWaiting(value, hand.waiting));
  yield* hand.choose(name, found.id);
}
