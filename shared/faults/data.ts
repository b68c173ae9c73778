/** The faults that replace the data of a node while it is down. */
import { z } from "zod";
import { quoted } from "../text/settings/phrases.ts";
import { label, nodeId } from "../text/settings/terms.ts";
import { killFault, restart } from "./process.ts";
import { action, row } from "./row.ts";
import { onNode } from "./storm.ts";

export const dataFaults = {
  wipe: row(nodeId.describe("Empties the disk of a node that is down."), {
    needs: ["files"],
    withoutFolder: "A program has no data in the lab: a restart empties its memory.",
    family: "wipe",
    commands: ["node.wipe"],
    describe: (node) => `wipe the disk of ${node}`,
    storms: {
      wipe: {
        ...onNode("A server is killed, and starts again with an empty data directory.", (node) => ({
          ...killFault(node),
          isLoss: true,
          end: [action("wipe", node), restart(node)],
        })),
        needs: ["system"],
      },
    },
    events: {
      wipe: {
        sentence: (node) => `The lab wiped the disk of ${node}.`,
        flag: (node) => `wipe disk ${node}`,
        movesKeys: true,
      },
    },
  }),
  "old-disk": row(
    z
      .strictObject({ node: nodeId, of: label })
      .describe("Restores the disk as it was at this snapshot. The node must be down."),
    {
      needs: ["storage"],
      family: "disk",
      commands: ["disk.copy", "disk.putBack"],
      describe: ({ node, of }) => `give ${node} its disk of ${quoted(of)} back`,
      events: {
        "disk-copy": {
          sentence: (node, copy) =>
            `The lab keeps a copy of the data directory of ${node} as “${copy.label ?? "?"}”.`,
          flag: (node) => `copy disk ${node}`,
        },
        "old-disk": {
          sentence: (node, { of }) =>
            `The lab restored an old copy of the data directory of ${node}: “${of ?? "?"}”.`,
          flag: (node) => `old disk ${node}`,
          movesKeys: true,
        },
      },
    },
  ),
};
