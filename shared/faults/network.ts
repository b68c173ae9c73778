/** The faults of the links between nodes, and of single messages. */
import { z } from "zod";
import { formatDuration, quoted } from "../scenario/phrases.ts";
import { key, label, type Latency, link, nodeId, nodeIds } from "../scenario/schema/terms.ts";
import { duration } from "../text/duration.ts";
import { listed } from "../text/listed.ts";
import { describeValue, type Path, type Problem } from "../text/settings/problem.ts";
import { bytesText } from "../text/size.ts";
import { linkSentence, partitionSentence, resetSentence, ruleSentence } from "./describe-network.ts";
import { type NodeNames, nothingToDo, row } from "./row.ts";

const oneLink = z.strictObject({ from: nodeId, to: nodeId });
const someLinks = z.strictObject({ from: nodeId.optional(), to: nodeId.optional() });
type Links = z.infer<typeof someLinks>;
const linkSchema = z.strictObject({ ...someLinks.shape, ...link });
const flapSchema = z.strictObject({ ...oneLink.shape, up: duration, down: duration });

const partitionSchema = z.strictObject({
  groups: z.array(nodeIds).min(2),
  partial: z.boolean().optional().describe("A node may be in several groups, and reaches the nodes of each."),
});

export const ruleSchema = z.strictObject({
  do: z.enum(["drop", "delay", "duplicate", "hold"]),
  message: z
    .string()
    .transform((kind) => kind.toUpperCase().replaceAll("-", "_"))
    .optional()
    .describe("The kind of message, as on the timeline."),
  ...someLinks.shape,
  key: key.optional(),
  nth: z
    .number()
    .int()
    .min(1)
    .optional()
    .describe("The first matching message that it acts on, from 1. Each sender counts its own."),
  times: z
    .number()
    .int()
    .min(1)
    .optional()
    .describe("On how many. By default one with nth, and otherwise all."),
  by: duration.optional().describe("For delay."),
  name: label.optional().describe("For end-rule."),
});
export type MessageRule = z.infer<typeof ruleSchema>;

/** What the faults that cut links have in common. */
const cutting = {
  needs: [],
  family: "link",
  commands: [],
  undo: () => ({ name: "heal", value: "cuts" }) as const,
  events: {},
} as const;

export const networkFaults = {
  partition: row(
    partitionSchema.describe("Every link between nodes of different groups is cut, both ways."),
    {
      ...cutting,
      commands: ["partition.make"],
      describe: ({ groups, partial }) =>
        partial === true
          ? `keep only the links ${listed(groups.map((side) => side.join("–")))}`
          : `partition ${groups.map((side) => side.join(" ")).join(" | ")}`,
      problems: partitionProblems,
      events: { partition: { sentence: (_, partition) => partitionSentence(partition) } },
    },
  ),
  isolate: row(nodeId.describe("Cuts every link of the node, both ways."), {
    ...cutting,
    describe: (node) => `isolate ${node}`,
  }),
  cut: row(oneLink.describe("Cuts one link in one direction."), {
    ...cutting,
    describe: ({ from, to }) => `cut ${from} → ${to}`,
    problems: pairProblems,
  }),
  flap: row(flapSchema.describe("Cuts and heals the links between these two nodes in turn, until a heal."), {
    ...cutting,
    describe: ({ from, to, up, down }) =>
      `flap ${from} ↔ ${to}, ${formatDuration(down)} down and ${formatDuration(up)} up`,
    problems: (flap, path) => [...pairProblems(flap, path), ...flapProblems(flap, path)],
  }),
  heal: row(
    z
      .enum(["cuts", "all"])
      .describe(
        '"cuts": every cut and flap ends. "all": link settings and rules end too, and clogged links are released.',
      ),
    {
      needs: [],
      family: null,
      commands: ["partition.heal"],
      describe: (what) => (what === "all" ? "heal everything" : "heal the cuts"),
      events: { heal: { sentence: () => "The lab healed the network." } },
    },
  ),
  link: row(
    linkSchema.describe("Changes the settings of links. Without from or to, those from or to any node."),
    {
      needs: [],
      family: "link",
      commands: ["link.set", "links.set"],
      describe: describeLinkChange,
      problems: (change, path) => [
        ...pairProblems(change, path),
        ...nothingToDo(change, path),
        ...latencyProblems(change.latency, [...path, "latency"]),
      ],
      events: {
        link: {
          sentence: (_, change) => linkSentence(change),
          flag: (_, { from, to }) => `link ${from ?? ""} → ${to ?? ""}`,
        },
      },
    },
  ),
  clog: row(oneLink.describe("Messages on this link wait until everything is healed."), {
    ...cutting,
    describe: ({ from, to }) => `clog ${from} → ${to}`,
    problems: pairProblems,
    undo: () => ({ name: "heal", value: "all" }) as const,
  }),
  reset: row(
    someLinks.describe(
      "Resets the TCP connections that carry bytes on a link. Without from or to, those from or to any node.",
    ),
    {
      needs: ["system"],
      family: "link",
      commands: ["link.reset"],
      describe: (links) => `reset the connections of ${linksText(links)}`,
      problems: pairProblems,
      events: {
        reset: {
          sentence: (_, reset) => resetSentence(reset),
          flag: (_, { from, to }) => `reset ${from ?? "all"} → ${to ?? "all"}`,
          isMomentary: true,
        },
      },
    },
  ),
  rule: row(ruleSchema.describe("Drops, delays, duplicates or holds back the messages that match."), {
    needs: [],
    family: "link",
    commands: [],
    describe: describeRule,
    problems: (rule, path) => [...pairProblems(rule, path), ...delayProblems(rule, path)],
    events: {
      rule: {
        sentence: (_, rule) => ruleSentence(rule),
        flag: (_, rule) => `${rule.do ?? "rule for"} ${rule.message ?? "messages"}`,
        isMomentary: true,
      },
    },
  }),
  "end-rule": row(label.describe("Ends the rules with this name. Messages that they held arrive now."), {
    needs: [],
    family: null,
    commands: ["rule.end"],
    isOperation: true,
    describe: (name) => `end the rule ${quoted(name)}`,
    events: {
      "end-rule": {
        sentence: (_, { name }) => `The lab ended the rule “${name ?? "?"}”.`,
        flag: (_, { name }) => `end the rule “${name ?? ""}”`,
      },
    },
  }),
};

const linksText = ({ from, to }: Links) =>
  from === undefined && to === undefined ? "every link" : `link ${from ?? "any"} → ${to ?? "any"}`;

function describeLinkChange(change: z.infer<typeof linkSchema>): string {
  const { latency, loss, duplicate, reorder, blocked, bandwidth } = change;
  const changes: string[] = [];
  if (latency === null) changes.push("no delay");
  else if (latency?.kind === "constant") changes.push(`delay ${formatDuration(latency.ms)}`);
  else if (latency?.kind === "uniform")
    changes.push(`delay ${formatDuration(latency.minMs)} to ${formatDuration(latency.maxMs)}`);
  else if (latency !== undefined) changes.push(`delay ${formatDuration(latency.meanMs)} on average`);
  if (loss !== undefined) changes.push(`loss ${percent(loss)}`);
  if (duplicate !== undefined) changes.push(`duplicates ${percent(duplicate)}`);
  if (reorder !== undefined) changes.push(`reordering ${percent(reorder)}`);
  if (blocked !== undefined) changes.push(blocked ? "blocked" : "open");
  if (bandwidth !== undefined) changes.push(bandwidth === null ? "full speed" : `${bytesText(bandwidth)}/s`);
  return `${linksText(change)}: ${listed(changes)}`;
}

const percent = (share: number) => `${Number((100 * share).toFixed(2))} %`;

function describeRule({ do: what, message, from, to, key: about, nth, times, by }: MessageRule): string {
  const which =
    nth === undefined ? (times === undefined ? "every" : `the first ${times}`) : `message ${nth} of`;
  const words = [what, which, message ?? "message"];
  if (nth !== undefined && times !== undefined) words.push(`(${times} of them)`);
  if (about !== undefined) words.push(`for ${about}`);
  if (from !== undefined) words.push(`from ${from}`);
  if (to !== undefined) words.push(`to ${to}`);
  if (what === "delay") words.push(`by ${formatDuration(by ?? 0)}`);
  return words.join(" ");
}

function pairProblems({ from, to }: Links, path: Path): Problem[] {
  if (from === undefined || from !== to) return [];
  return [
    { path: [...path, "to"], message: `a link leads from one node to another, and both are "${from}"` },
  ];
}

function flapProblems(flap: z.infer<typeof flapSchema>, path: Path): Problem[] {
  return (["up", "down"] as const)
    .filter((side) => flap[side] === 0)
    .map((side) => ({
      path: [...path, side],
      message: `"${side}" of a flap must be longer than 0: a link that is ${side} for no time does not flap`,
    }));
}

export function latencyProblems(latency: Latency | null | undefined, path: Path): Problem[] {
  if (latency?.kind !== "uniform" || latency.minMs <= latency.maxMs) return [];
  return [{ path, message: `${describeValue(path)} has a "min" above its "max"` }];
}

function delayProblems({ do: what, by }: MessageRule, path: Path): Problem[] {
  if (what === "delay")
    return by === undefined ? [{ path, message: `a rule that delays needs "by": how long` }] : [];
  if (by === undefined) return [];
  return [{ path: [...path, "by"], message: `"by" is for a rule that delays, and this one says ${what}` }];
}

function partitionProblems(
  { groups, partial }: z.infer<typeof partitionSchema>,
  action: Path,
  names: NodeNames,
): Problem[] {
  const path = [...action, "groups"];
  if (partial === true) return names.unknownNodes(groups.flat(), path);
  const problems = groups.flatMap((group, index) => names.unknownNodes(group, [...path, index]));
  const seen = new Set<string>();
  for (const [index, group] of groups.entries()) {
    for (const node of group) {
      if (seen.has(node))
        problems.push({ path: [...path, index], message: `"${node}" stands twice in the partition` });
      seen.add(node);
    }
  }
  return problems;
}
