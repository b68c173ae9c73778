/** The writes of `merkle.differ`. Many keys are written so fast that nobody waits, but no faster than the nodes allow. */
import type { DataAnswer } from "../../../../contract/contract.ts";
import { LabError } from "../../../../contract/errors.ts";
import type { Pace } from "../../../../contract/state.ts";
import { checkByHand } from "../../../../lab/needs.ts";
import { sendRequest } from "../../../../lab/requests.ts";
import { counted, withCommas } from "../../../../text/phrases.ts";
import type { StoreCluster } from "../types.ts";
import type { Candidate } from "./types.ts";

/**
 * The value of the keys that stay equal. With a value of a few letters, a key would be little larger than its hash, and
 * the same saving would need several times as many writes.
 */
const shoppingList =
  "apples, beans, butter, carrots, cheese, coffee, eggs, flour, honey, lemons, noodles, oats, olives, onions, pepper, rice, salt, tea";

/** Most writes in flight, and most replicas that they wait for. In slow motion each round trip takes about a second. */
const inFlightMax: Readonly<Record<Pace, { readonly writes: number; readonly replicas: number }>> = {
  real: { writes: 64, replicas: 256 },
  slow: { writes: 250, replicas: 1_400 },
};
/** A capacity that would make the writes take longer is refused. */
const secondsMax = 20;

/** Writes to the first `n` owners, and waits for all of them. */
export const put = (
  cluster: StoreCluster,
  node: string,
  key: string,
  value: string,
  n: number,
): Promise<DataAnswer> =>
  sendRequest(cluster, node, {
    op: "put",
    key,
    value,
    n,
    r: 1,
    w: n,
    sloppy: false,
    consistency: "eventual",
  });

/** Throws LabError. */
export function checkCapacity({ tempo: { capacity } }: StoreCluster, writes: number): void {
  if (capacity === null || writes / capacity.rate <= secondsMax) return;
  throw new LabError(
    "wrong_state",
    `At the nodes' capacity, writing ${counted(writes, "key")} would take more than ${secondsMax} s: raise or remove the capacity first.`,
  );
}

/** Stops at the first failure. Rejects with LabError when the writes in flight have ended. */
export async function fill(cluster: StoreCluster, node: string, keys: readonly Candidate[]): Promise<void> {
  const errors: unknown[] = [];
  let [sent, written] = [0, 0];
  const writeInTurn = async (): Promise<void> => {
    while (errors.length === 0 && sent < keys.length) {
      const { key, owners } = keys[sent++]!;
      if (cluster.hand?.isOn === true) checkByHand("merkle.differ");
      await put(cluster, node, key, shoppingList, owners.length);
      written += 1;
    }
  };
  const length = Math.min(keys.length, writesInFlight(cluster, keys[0]?.owners.length ?? 1));
  await Promise.all(
    Array.from({ length }, () => writeInTurn().catch((error: unknown) => errors.push(error))),
  );
  if (errors.length === 0) return;
  const [error] = errors;
  if (!(error instanceof LabError)) throw error;
  const progress = `The lab stopped after ${withCommas(written + 1)} of ${counted(keys.length + 1, "key")}, and will write only the rest next time.`;
  throw new LabError(error.code, `${progress} ${error.message}`, false);
}

function writesInFlight({ tempo: { pace, capacity } }: StoreCluster, owners: number): number {
  const { writes, replicas } = inFlightMax[pace];
  // Half of a request queue stays free for other clients. No write waits in it for more than two seconds.
  const admitted = capacity === null ? Infinity : Math.min(capacity.queue / 2, 2 * capacity.rate);
  return Math.max(1, Math.floor(Math.min(writes, replicas / owners, admitted)));
}
