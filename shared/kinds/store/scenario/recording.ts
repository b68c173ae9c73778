/** Reads a recorded session of the store that is saved as a scenario. */
import type { Key } from "../../../ids.ts";
import { membershipPresets } from "../membership/presets.ts";
import { Strategies } from "../replication/strategies/behaviours.ts";
import type { Quorum } from "../replication/types.ts";
import { texts } from "../../../events/detail.ts";
import type { Detail } from "../../../events/event.ts";
import type { KindRecording, RecordedRequest } from "../../../scenario/dialect.ts";
import type { Scenario } from "../../../scenario/schema.ts";
import { recordedCluster } from "./earlier-writes.ts";
import { quorumOf } from "./quorum.ts";
import { isStrong } from "./strong.ts";

export function storeRecording(cluster: Scenario["cluster"]): KindRecording {
  const strategies = new Strategies(cluster.replication?.conflicts ?? {});
  return {
    probeMs: membershipPresets[cluster.preset].probeInterval,
    hasPlainValues: (key) => strategies.of(key as Key) === "siblings",
    clusterFor: (requests) => recordedCluster(cluster, requests),
    optionsOf: (request, recorded) =>
      recorded === null
        ? guessedOptions(request, quorumOf(cluster))
        : withoutUsual(recorded, request, cluster),
  };
}

/** Leaves out the options that change nothing: those that repeat the cluster's settings, and the R of a write that does not read. */
function withoutUsual(
  options: Detail,
  { op, key, detail }: RecordedRequest,
  cluster: Scenario["cluster"],
): Detail {
  const quorum = quorumOf(cluster);
  const { consistency = "eventual", sloppy = false } = cluster.replication ?? {};
  const usual: Record<string, unknown> = { sloppy };
  if (consistency === "eventual") usual["consistency"] = consistency;
  else if (isStrong({ key }, cluster)) usual["consistency"] = "strong";
  // With another N, the cluster's R and W may not be possible.
  if ((options["n"] ?? quorum.n) === quorum.n) {
    const reads =
      op === "get" ||
      detail["readsFirst"] === true ||
      "token" in options ||
      options["consistency"] === "causal";
    Object.assign(usual, quorum, !reads && { r: options["r"] });
  }
  return Object.fromEntries(Object.entries(options).filter(([name, value]) => value !== usual[name]));
}

/** A request succeeds as soon as it has its quorum, so the number of answers by then is its R or W. */
function guessedOptions({ op, detail, reply }: RecordedRequest, quorum: Quorum): Detail {
  const { consistency, token } = detail;
  if (consistency !== undefined) return { consistency, ...(token !== undefined && { token }) };
  const name = op === "get" ? "r" : "w";
  const answers = reply?.["ok"] === true ? texts(reply["answered"]).length : 0;
  return answers === 0 || answers === quorum[name] || answers > quorum.n ? {} : { [name]: answers };
}
