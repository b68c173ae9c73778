/** The commands that deliver a cluster's messages by hand. */
import { LabError } from "../contract/errors.ts";
import { passMsUsual } from "../contract/hand.ts";
import type { Handlers } from "../contract/handlers.ts";
import type { LabCluster } from "./cluster.ts";
import type { Hand } from "./hand/hand.ts";
import type { Job } from "./hand/job.ts";

const handOf = ({ hand }: LabCluster): Hand => {
  if (hand !== null) return hand;
  throw new LabError(
    "refused",
    "Delivery by hand needs a store or a register that this lab has started: make a new cluster.",
  );
};

export function handHandlers(cluster: () => LabCluster) {
  const run = async <Result>(jobOf: (hand: Hand) => Job<Result>) => {
    const hand = handOf(cluster());
    return { ...(await cluster().run(jobOf(hand))), waiting: hand.waiting };
  };
  return {
    "hand.set": ({ on }) => run((hand) => hand.set(on)),
    "hand.deliver": ({ id }) => run((hand) => hand.choose("deliver", id)),
    "hand.drop": ({ id }) => run((hand) => hand.choose("drop", id)),
    "hand.duplicate": ({ id }) => run((hand) => hand.choose("duplicate", id)),
    "hand.deliverAll": () => run((hand) => hand.deliverAll()),
    "hand.passTime": ({ ms = passMsUsual }) => run((hand) => hand.passTime(ms)),
    "hand.cancel": () => handOf(cluster()).cancel(),
  } satisfies Partial<Handlers>;
}
