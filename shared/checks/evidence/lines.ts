/** The evidence of a verdict in a few lines. */
import { listed } from "../../text/listed.ts";
import { plural } from "../../text/phrases.ts";
import type { Evidence, Tally } from "../types.ts";

const namedMax = 6;
/** So much of a row fits on one line of a terminal. */
const faultsLettersMax = 77;

/** "5 ok, 1 failed". */
export function describeTally({ ok, failed, unknown }: Omit<Tally, "name">): string {
  if (ok + failed + unknown === 0) return "none";
  return [`${ok} ok`, failed > 0 ? `${failed} failed` : [], unknown > 0 ? `${unknown} unknown` : []]
    .flat()
    .join(", ");
}

const each = (tallies: readonly Tally[]): string =>
  tallies.map((tally) => `${tally.name}: ${describeTally(tally)}`).join("; ");

/** Of many nodes, those with the fewest successes are named. */
function ofNodes(nodes: readonly Tally[]): string {
  if (nodes.length <= namedMax) return each(nodes);
  const sorted = nodes.toSorted((a, b) => a.ok - b.ok);
  const others = sorted.slice(3);
  return `${each(sorted.slice(0, 3))}; ${others.length} more nodes: ${others[0]!.ok} to ${others.at(-1)!.ok} ok each`;
}

function ofFaults(faults: Evidence["faults"]): string {
  const count = (field: "times" | "tested") => faults.reduce((sum, fault) => sum + fault[field], 0);
  const idle = faults.filter(({ tested }) => tested === 0);
  // A storm may have many.
  const names = idle.filter(({ isByHand }) => isByHand === true || idle.length <= 3).map(({ name }) => name);
  const tested = `${count("tested")} of ${count("times")} tested something`;
  if (names.length === 0) return tested;
  const lead = `${tested}; nothing was tested by`;
  const line = `${lead} ${listed(names)}`;
  // The name of a fault is a phrase, which reads as cut off where a line ends within it.
  return line.length <= faultsLettersMax ? line : `${lead}:\n${names.join(",\n")}`;
}

/** A label and a text for each line. `counted`: what the operations of the history are. */
export function evidenceRows(
  evidence: Evidence,
  counted: "operations" | "attempts" = "operations",
): (readonly [label: string, text: string])[] {
  const { operations, nodes, phases, faults, readFinally, finalReads, leftOut } = evidence;
  const readers =
    readFinally.length > namedMax ? `${readFinally.length} readers` : listed(readFinally.toSorted());
  const finals = [
    readFinally.length === 0 ? [] : `completed by ${readers}`,
    finalReads ? describeTally(finalReads) : [],
  ];
  const rows = [
    [counted, each(operations)],
    ["by node", ofNodes(nodes)],
    ["by phase", each(phases)],
    ["faults", faults.length === 0 ? "" : ofFaults(faults)],
    ["final reads", finals.flat().join("; ")],
    ["not judged", leftOut.map(({ name, count }) => `${name}: ${plural(count, "request")}`).join("; ")],
  ] as const;
  return rows.filter(([, text]) => text !== "");
}
