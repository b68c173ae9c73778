/** `lightcone restore`: makes a data directory from a snapshot. */
import { Command, InvalidArgumentError } from "commander";
import { isNodeId, type NodeId } from "../../../../shared/ids.ts";
import type { RingSettings } from "../../../../shared/kinds/store/replication/rebalance/start-decision.ts";
import { shellWord } from "../../../files/path.ts";
import { print } from "../../../terminal/print.ts";
import { check } from "../../../cli/storage/check.ts";
import { restore, type Restored } from "./restored-directory.ts";
import { targetAt, TargetError } from "../../../cli/storage/target.ts";
import { ownerOfDirectory } from "./stopped-node.ts";

interface RestoreFlags {
  readonly nodeId?: NodeId;
  readonly cluster?: string;
  readonly force?: boolean;
}

export function restoreCommand(): Command {
  return new Command("restore")
    .argument("<snapshot>", "a snapshot file, as lightcone snapshot --out writes it")
    .argument("<data-dir>", "a new directory, or an empty one")
    .option("--node-id <id>", "id of the restored node (default: the node of the snapshot)", nodeId)
    .option("--cluster <name>", "name of its cluster (default: that of the snapshot)")
    .option("--force", "move the directory's existing contents aside")
    .addHelpText("after", helpText)
    .action(async (file: string, dataDir: string, { nodeId: node, cluster, force }: RestoreFlags) => {
      await assertSound(file);
      const options = { file, dataDir, node: node ?? null, cluster: cluster ?? null, force: force === true };
      const restored = restore(options, ownerOfDirectory(dataDir));
      print(...linesOf(restored, dataDir));
    });
}

const helpText = `
The node returns to its state at the time of the snapshot. Its own counters are raised by a million, so that it never
reuses a timestamp that it issued after the snapshot. Writes that it acknowledged since then are recovered from the
other replicas when it joins them. On a single node, they are lost.

With a different --node-id, the new node gets the data, but not the old node's identity, member list or hints.
Never run two nodes with the same id.`;

function nodeId(text: string): NodeId {
  if (isNodeId(text)) return text;
  throw new InvalidArgumentError("It takes 1 to 63 letters, digits, dots, dashes or underscores.");
}

/** Throws Error with one sentence when the snapshot is not complete and sound. */
async function assertSound(file: string): Promise<void> {
  const target = targetAt(file);
  if (target.kind !== "snapshot") throw new TargetError(`${file} is not a snapshot.`);
  const { files } = await check(target, { pause: () => Promise.resolve(), progress: () => {} });
  const [report] = files;
  if (report?.verdict === "sound") return;
  const why = report?.damage[0]?.message ?? report?.contents ?? "It is gone.";
  throw new TargetError(`${file} cannot be restored from; nothing was changed. ${why}`);
}

function linesOf({ owner, info, from, ring, movedTo }: Restored, dataDir: string): string[] {
  const { node, cluster } = owner;
  const at = new Date(from.head.at).toISOString();
  const data = `${info.rows} rows as of transaction ${from.head.position} of ${from.owner.node}, ${at}`;
  const isOther = node !== from.owner.node;
  const flags = [
    `--node-id=${node}`,
    `--cluster=${shellWord(cluster)}`,
    `--data-dir=${shellWord(dataDir)}`,
    ...(ring === undefined ? [] : ringFlags(ring)),
    ...(ring?.zone === undefined || isOther ? [] : [`--zone=${ring.zone}`]),
  ];
  const unrecorded = ring?.zone !== undefined && isOther ? "--zone, --port" : "--port";
  return [
    ...(movedTo === null ? [] : [`The old contents of ${dataDir} were moved to ${dataDir}/${movedTo}.`]),
    `${dataDir} belongs to ${node} of cluster "${cluster}": ${data}.`,
    `Its own counter continues after ${info.clock[node]} and its log after ${info.position}, so that no number is used twice.`,
    ...(isOther
      ? [
          `${node} has the data of ${from.owner.node} and an identity of its own: the writes of ${from.owner.node} keep their actor name.`,
        ]
      : []),
    `The snapshot does not say which ${unrecorded}, --seed-node, --r and other flags ${node} needs: add or correct them below.`,
    `Start it with: lightcone node ${flags.join(" ")}`,
  ];
}

/** The settings that differ from the defaults. R is not recorded, so it is the smallest whose reads see all writes. */
const ringFlags = ({ n, w, virtualNodes }: RingSettings): string[] => [
  ...(n === 3 && w === 2 ? [] : [`--n=${n}`, `--r=${n - w + 1}`, `--w=${w}`]),
  ...(virtualNodes === 150 ? [] : [`--virtual-nodes=${virtualNodes}`]),
];
