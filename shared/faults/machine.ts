/** The faults of the machine under a node: its wall clock and its disk. */
import { z } from "zod";
import type { Draw } from "../draw.ts";
import type { NodeId } from "../ids.ts";
import { formatDuration } from "../text/settings/phrases.ts";
import { count, nodeId } from "../text/settings/terms.ts";
import { duration, offset } from "../text/duration.ts";
import { listed } from "../text/listed.ts";
import { duration as durationText } from "../text/time.ts";
import type { DetailOf } from "../events/typed.ts";
import { describeDamage, diskFlag, diskSentence, operationLabels } from "./describe-disk.ts";
import { killFault, restart } from "./process.ts";
import { action, nothingToDo, row } from "./row.ts";
import { onNode } from "./storm.ts";

const failureSchema = z.strictObject({
  operation: z.enum(["write", "sync", "rename"]).describe("Simulated disks do not rename files."),
  nth: z
    .number()
    .int()
    .min(1)
    .default(1)
    .describe("Which operation fails, counted from now: 1 is the next one."),
  lasts: z
    .enum(["once", "always"])
    .default("once")
    .describe("Whether only that operation fails, or all later ones too."),
});

const diskSchema = z.strictObject({
  node: nodeId,
  slow: duration.optional().describe("Each flush takes this long, until `slow` is set to 0 again."),
  full: z
    .boolean()
    .optional()
    .describe(
      "Writes fail because the disk is full. The node stops, and can start again when there is room.",
    ),
  untilDown: z
    .boolean()
    .optional()
    .describe("The `slow` and `full` of this action end with the node's process, as they do in the lab."),
  fail: failureSchema
    .optional()
    .describe(
      "The `nth` write, sync or rename fails, as `operation` says. With `lasts: always` instead of `once`, all later ones fail too, until the process ends.",
    ),
  tear: z
    .boolean()
    .optional()
    .describe(
      "The next kill is a power cut: data that was not flushed is lost, and the last write may be torn.",
    ),
  rot: count
    .optional()
    .describe("Flips a bit in this many stored values. The next start detects the damage."),
});

const setClock = (node: NodeId, ms: number, drift: number) => action("clock", { node, offset: ms, drift });

export const machineFaults = {
  clock: row(
    z
      .strictObject({
        node: nodeId,
        offset,
        drift: z.number().min(-1e6).max(1e6).default(0).describe("In parts per million."),
      })
      .describe("Skews the node's wall clock by this much from now on."),
    {
      needs: [],
      family: "clock",
      commands: ["node.clock"],
      describe({ node, offset: ms, drift }) {
        const drifting = drift === 0 ? "" : `, drifting by ${drift} ppm`;
        return `set the clock of ${node} ${ms < 0 ? "back" : "forward"} by ${formatDuration(Math.abs(ms))}${drifting}`;
      },
      undo: ({ node }) => setClock(node, 0, 0),
      storms: {
        clock: onNode("The wall clock of a node is skewed by up to 10 s, and drifts.", (node, draw) => ({
          places: [`clock ${node}`],
          begin: [setClock(node, draw.between(-10_000, 10_000), draw.between(-500, 500))],
          end: [setClock(node, 0, 0)],
        })),
      },
      events: {
        clock: {
          sentence: (node, clock) =>
            `The lab set the wall clock of ${node}: ${describeClock(clock) || "right again"}.`,
          chip: { part: "clock", how: describeClock },
          isMomentary: true,
        },
      },
    },
  ),
  disk: row(diskSchema.describe("Makes the disk of the node slow, full or faulty."), {
    needs: ["storage"],
    family: "disk",
    commands: ["disk.fault", "disk.damage"],
    describe: describeDiskChange,
    problems: (change, path) => nothingToDo({ ...change, untilDown: undefined }, path),
    storms: {
      "slow-disk": onNode("Each flush of a node takes 5 to 100 ms.", (node, draw) => ({
        places: [`disk ${node}`],
        begin: [action("disk", { node, slow: draw.between(5, 100) })],
        end: [action("disk", { node, slow: 0 })],
      })),
      tear: onNode("A node has a power cut, which may tear its last write, and starts again.", (node) => ({
        ...killFault(node),
        begin: [action("disk", { node, tear: true }), action("kill", node)],
      })),
      "disk-error": onNode(
        "A write or a flush of a node fails, or its disk is full. Then it starts again.",
        planDiskError,
      ),
    },
    events: {
      disk: { sentence: diskSentence, flag: diskFlag, isMomentary: true },
      damage: {
        sentence: (node, damage) =>
          `The lab broke ${damage.file ?? "a file"} of ${node}: ${describeDamage(damage)}.`,
        flag: (node, { file }) => `break ${file ?? "a file"} of ${node}`,
      },
    },
  }),
};

function planDiskError(node: NodeId, draw: Draw) {
  const operation = draw.one(["write", "sync", null] as const);
  const error =
    operation === null
      ? { full: true }
      : { fail: { operation, nth: draw.between(1, 5), lasts: "once" as const } };
  return {
    // On a node that is down, the error would wait for its next life, and so outlast the fault.
    places: [`process ${node}`, `disk ${node}`, `running ${node}`],
    isAway: true,
    isCrash: true,
    begin: [action("disk", { node, ...error })],
    end: [action("disk", { node, full: false }), restart(node)],
  };
}

function describeClock({ offset: ms = 0, drift = 0 }: DetailOf<"clock">): string {
  const errors = [
    ms !== 0 && `${durationText(Math.abs(ms))} ${ms < 0 ? "behind" : "ahead"}`,
    drift !== 0 && `drifts by ${drift} ppm`,
  ];
  return errors.filter(Boolean).join(", ");
}

function describeDiskChange(change: z.infer<typeof diskSchema>): string {
  const { node, slow, full, untilDown, fail, tear, rot } = change;
  const changes: string[] = [];
  if (slow !== undefined) changes.push(slow === 0 ? "as fast as ever" : `${formatDuration(slow)} a flush`);
  if (full !== undefined) changes.push(full ? "full" : "no longer full");
  if (fail !== undefined) changes.push(describeFailure(fail));
  if (tear !== undefined) changes.push(tear ? "tears at the next crash" : "no longer tears");
  if (rot !== undefined) changes.push(`${rot} values rot`);
  return `disk of ${node}: ${listed(changes)}${untilDown === true ? ", until the node goes down" : ""}`;
}

function describeFailure({ operation, nth, lasts }: z.infer<typeof failureSchema>): string {
  const [one, several] = operationLabels[operation]!;
  const which = nth === 1 ? `the next ${one}` : `number ${nth} of the next ${several}`;
  return `${which} fails${lasts === "always" ? ", and all after it" : ""}`;
}
