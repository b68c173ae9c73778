/** Each procedure of the manual once, on real processes. */
import { it } from "vitest";
import { procedures } from "./procedures.ts";
import { expectEachSound } from "./run.ts";

type Name = keyof typeof procedures;

/** A test has up to 24 starts, and each of its waits has a limit of its own. */
const timeout = 600_000;

/**
 * The procedures of a row share a cluster. One that moves keys to other nodes must be the last, because the copies that
 * it leaves behind could hide a loss.
 */
const rows: Name[][] = [
  [
    "a damaged log, with truncate",
    "a damaged log, with salvage",
    "a damaged log, with strict and then rebuild",
    "the restore of a cluster snapshot",
  ],
  ["the restore of one node", "a replaced disk", "a join and a cleanup"],
  ["a lower and a higher --n", "an eviction"],
  ["the restore of all nodes in turn", "a change of --virtual-nodes"],
];
const alone = (Object.keys(procedures) as Name[]).filter((name) => !rows.flat().includes(name));

it.each([...rows, ...alone.map((name) => [name])].map((row) => [row.join(", and after "), row] as const))(
  "keeps the promises after %s",
  { timeout },
  (_, row) => expectEachSound(row.map((name) => [name, procedures[name]] as const)),
);
