/**
 * The schema of a system file: how to start a node of an unmodified server. Texts may have placeholders in braces
 * (docs/system-files.md). Commands are lists, and no shell reads them.
 */
import { z } from "zod";
import { duration } from "../text/duration.ts";

export const decoderNames = ["http", "resp", "etcd-raft", "postgres"] as const;
export type DecoderName = (typeof decoderNames)[number];

const stopSignals = ["SIGTERM", "SIGINT", "SIGQUIT"] as const;

const name = z.string().regex(/^[A-Za-z][\w-]*$/u, "must be a letter, and then letters, digits, - or _");
const scalar = z.union([z.string(), z.number(), z.boolean()]);
const word = scalar.transform(String);

/** Limits a part to some nodes, or to some values of the settings. */
const placed = {
  only: z
    .array(z.string())
    .optional()
    .describe('The nodes to which this entry applies. "first" is the first node.'),
  except: z
    .array(z.string())
    .optional()
    .describe('The nodes to which this entry does not apply. "first" is the first node.'),
  if: z
    .record(z.string(), z.union([scalar, z.array(scalar)]))
    .optional()
    .describe("This entry applies only when these settings have these values."),
};
export type Placed = z.infer<z.ZodObject<typeof placed>>;

const groupSchema = z.strictObject({
  args: z.array(word).min(1).describe("Arguments that only some nodes have, or that are repeated."),
  for: name
    .optional()
    .describe(
      'Repeats the arguments for "all" nodes, the "others", or those of an included system. The placeholders are then those of each node.',
    ),
  ...placed,
});

const command = {
  run: z
    .array(z.union([word, groupSchema]))
    .min(1)
    .describe("The program and its arguments. No shell reads them."),
  env: z.record(z.string(), word).default({}).describe("Environment variables."),
  cwd: z.string().optional().describe("The working directory. By default the node's data directory."),
  ...placed,
};
export type SystemCommand = z.infer<z.ZodObject<typeof command>>;

const portSchema = z.strictObject({
  "between-nodes": z
    .enum(["tcp", "udp", "both"])
    .optional()
    .describe("Other nodes dial this port. The port then has a second address, on which the lab listens."),
  follows: z
    .strictObject({ port: name, by: z.int().min(1).max(30_000) })
    .optional()
    .describe("The server derives this port by adding a number to another port."),
  decode: z.enum(decoderNames).optional().describe("The protocol, so that its messages get names."),
  heartbeats: z.string().optional().describe("A regular expression for the messages that are folded."),
  setting: z
    .string()
    .optional()
    .describe(
      "The server's setting that advertises the port. The lab names this setting when it warns that nodes may bypass the lab.",
    ),
});

const processSchema = z.strictObject({
  ...command,
  after: z.array(name).default([]).describe("The processes of this node that must listen first."),
  listens: z
    .array(name)
    .optional()
    .describe(
      "The ports that the process listens on. For a single process, by default all ports that are passed to it.",
    ),
  clients: z
    .boolean()
    .optional()
    .describe(
      "Whether a load sends requests to this process. By default true, except for an application's process without a port.",
    ),
  restart: z
    .boolean()
    .optional()
    .describe("Restarts the process when it exits by itself, as a supervisor would."),
  stop: z
    .enum(stopSignals)
    .optional()
    .describe("The signal that stops the process gracefully. By default SIGTERM."),
});

const setupSchema = z.strictObject({
  ...command,
  stdin: z.string().optional().describe("The text that the command reads."),
  needs: z
    .array(z.string())
    .default([])
    .describe('The nodes that must listen first. "first" is the first node.'),
  once: z
    .boolean()
    .optional()
    .describe(
      "Only the first node runs the command, and does not repeat it after a wipe. The other nodes wait for the command.",
    ),
});

const readySchema = z.strictObject({
  ...command,
  prints: z.string().optional().describe("A regular expression that its output must match."),
});

const listSchema = z.strictObject({
  each: z.string().describe("The text for one node. The placeholders are those of that node."),
  join: z.string().default(",").describe("The separator between two texts."),
  others: z.boolean().default(false).describe("Leaves the node itself out."),
  of: name.optional().describe("The name of an included system, whose nodes are listed instead."),
  self: z.string().optional().describe("Another text for the node itself."),
  ...placed,
});

const fileSchema = z.strictObject({
  path: z.string().describe("A path inside the node's data directory."),
  text: z.string().describe("Parts with the same path are joined in their order."),
  "before-setup": z
    .boolean()
    .default(false)
    .describe("Writes the file before the set-up commands run, so that they can use it."),
  ...placed,
});

const programSchema = z.strictObject({
  folders: z.array(z.string()).default([]).describe("Where to look after the PATH. * matches any name."),
  install: z
    .strictObject({
      debian: z.string().optional(),
      macos: z.string().optional(),
      other: z.string().optional(),
    })
    .default({})
    .describe("The command that installs the program."),
});

const settingSchema = z.strictObject({
  default: scalar,
  choices: z.array(z.union([z.string(), z.number()])).optional(),
  about: z.string().default(""),
});

const includeSchema = z.strictObject({
  system: z.string().describe("The name of a shipped system, or a system file, relative to this file."),
  nodes: z.array(name).min(1).optional().describe("The names of its nodes. By default those of its file."),
  settings: z
    .record(z.string(), scalar)
    .default({})
    .describe('Its settings. "{settings.NAME}" passes on a setting of this file.'),
});

const loginSchema = z.strictObject({
  variable: z
    .string()
    .regex(/^[A-Za-z_]\w*$/u, "must be the name of a variable, such as PGPASSWORD")
    .describe("The environment variable that gets {password}, also in a file that includes this one."),
  client: z
    .string()
    .describe("The command line of a client that reads the variable. The lab shows it, and does not run it."),
});

export const systemSchema = z.strictObject({
  format: z.literal(1).default(1),
  name: z.string().min(1).max(100),
  about: z.string().default(""),
  nodes: z.array(name).min(1).describe("The names of the nodes, unless a scenario or a flag gives others."),
  include: z
    .record(name, includeSchema)
    .optional()
    .describe("Other systems, such as a database. Their nodes are ready before those of this file start."),
  settings: z
    .record(name, settingSchema)
    .default({})
    .describe("The settings that a scenario or a user may choose."),
  ports: z
    .record(name, portSchema)
    .default({})
    .describe("The ports of a node. The lab chooses their numbers."),
  lists: z
    .record(name, listSchema)
    .default({})
    .describe("Placeholders that expand to a list with one item for each node."),
  login: loginSchema.optional().describe("How clients log in to a server that requires {password}."),
  programs: z
    .record(z.string(), programSchema)
    .default({})
    .describe("Where programs are, and how to install them."),
  setup: z
    .array(setupSchema)
    .default([])
    .describe("Commands that run once, before the first start. Each must exit with 0."),
  files: z.array(fileSchema).default([]).describe("Files that are written once, after the set-up."),
  processes: z
    .record(name, processSchema)
    .describe("The servers of a node. They must stay in the foreground."),
  ready: z
    .array(readySchema)
    .default([])
    .describe("Commands for the first start, once the node listens. Each is repeated until it exits with 0."),
  root: z.boolean().default(true).describe('False: when the lab runs as root, the node runs as "nobody".'),
  "ready-within": duration.default(20_000).describe("How long the first start may take."),
  driver: z.string().optional().describe("A JavaScript file, relative to this file."),
  operations: z.array(name).default([]).describe("The operations that the driver's invoke takes."),
  timeout: duration.default(2_000).describe("How long an operation may take."),
  leaders: z.array(z.string()).default([]).describe("The leader roles, which pictures emphasise."),
  log: z
    .strictObject({
      show: z.string().optional().describe("A regular expression for the lines that become notes."),
    })
    .default({}),
});
export type System = z.infer<typeof systemSchema> & {
  /** The files that `include` names, once they have been read. */
  readonly included?: Readonly<Record<string, IncludedSystem>>;
};
export type SystemSettings = Readonly<Record<string, string | number | boolean>>;

/** The nodes that have a process. */
export interface ProcessPlace {
  readonly only?: readonly string[] | undefined;
  readonly except?: readonly string[] | undefined;
}

/** What is known of an included system. `name` is its name under `include`, after those of the includes above it. */
export interface PartInfo extends Pick<System, "name" | "nodes" | "operations" | "leaders"> {
  /** The name that its own file gives it. */
  readonly system: string;
}

/**
 * What the lab, the window and a recording know of a system. It has no command. `nodes` has those of included systems
 * too, while `operations` and `leaders` are the file's own.
 */
export interface SystemInfo extends Pick<
  System,
  "name" | "about" | "nodes" | "settings" | "operations" | "leaders"
> {
  readonly hasDriver: boolean;
  readonly hasUdp: boolean;
  /** The file's own nodes, workers included. Absent when it includes nothing. */
  readonly clientNodes?: readonly string[] | undefined;
  /** Where each process that serves clients runs. Absent when every node has clients. */
  readonly serving?: readonly ProcessPlace[] | undefined;
  readonly parts?: readonly PartInfo[] | undefined;
}

/** A system file that has been read and checked. */
export interface LoadedSystem {
  readonly system: System;
  /** The full path of the file. */
  readonly path: string;
}

export interface IncludedSystem extends LoadedSystem {
  /** The names that its nodes have in the cluster. */
  readonly nodes: readonly string[];
}

/** What a scenario knows of its system, once the system file has been read. */
export interface NamedSystem {
  readonly info: SystemInfo;
  /** All that it would run, each as one line. */
  readonly commands: readonly string[];
  /** How long a node may take to start. */
  readonly readyMs: number;
  /** How long an operation may take. */
  readonly timeoutMs?: number;
}
