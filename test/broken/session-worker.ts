/** Checks sessions on a broken core, and posts what the first violation is about, or null. */
import { parentPort, workerData } from "node:worker_threads";
import type { VariantName } from "../shared/lab/check/sessions.ts";
import { withCore } from "./load-core.ts";

export interface SessionsWanted {
  readonly core: string;
  readonly variant: VariantName | "conflict";
  readonly seeds: readonly number[];
}

const { core, variant, seeds } = workerData as SessionsWanted;
const { checkedConflict, checkedSession } = await withCore(
  core,
  () => import("../shared/lab/check/sessions.ts"),
);

async function firstViolation(): Promise<{ seed: number; about: string } | null> {
  for (const seed of seeds) {
    const { verdict, findings } =
      variant === "conflict" ? await checkedConflict() : (await checkedSession(variant, seed)).result;
    if (verdict === "violated")
      return { seed, about: findings.find((each) => each.verdict === verdict)!.about };
  }
  return null;
}

parentPort!.postMessage(await firstViolation(), []);
