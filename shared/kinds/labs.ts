/** Puts the kinds of node together for the lab: the store has settings and commands of its own, and all others are alike. */
import { z } from "zod";
import { algorithmTraits } from "./algorithm/settings.ts";
import type { AlgorithmInfo, AlgorithmSource } from "./algorithm/types.ts";
import { clusterNodes, type CommandParams } from "../contract/contract.ts";
import { LabError } from "../contract/errors.ts";
import { parsedOrRefused } from "../contract/handlers.ts";
import { type KindInfo, withoutCluster } from "../contract/state.ts";
import { withoutAbsent } from "../fields.ts";
import { kindNamed, kinds } from "./cores.ts";
import type { NodeKind } from "../node/types.ts";
import {
  programKind,
  programNodes,
  type ProgramSettings,
  programSettingsSchema,
  programTraits,
} from "./program/settings.ts";
import { isSystemKind } from "./system/kind.ts";
import type { SystemInfo } from "./system/schema.ts";
import { messageOf } from "../text/phrases.ts";
import {
  algorithmInfoSchema,
  algorithmNodesFor,
  algorithmSettingsFor,
  algorithmTimers,
  shippedInfo,
} from "./algorithm/lab/settings.ts";
import { sha256Hex } from "../text/sha256.ts";
import { storeHandlers } from "./store/lab/commands.ts";
import { storeLabKind, storeSettingsFor, storeSettingsSchema } from "./store/lab/settings.ts";
import { systemFeatures, systemInfoSchema, systemNodesFor } from "./system/lab/settings.ts";
import { systemRequests } from "./system/traits.ts";
import type { LabKind } from "../lab/types.ts";
import { parseJson } from "../text/json.ts";

/** The handlers of the commands that only some kinds have. */
export const kindHandlers = storeHandlers;

export const kindSettingsSchema = z.union([
  z.object({
    kind: z.string(),
    settings: z.record(z.string(), z.json()),
    algorithm: algorithmInfoSchema.optional(),
    system: systemInfoSchema.optional(),
  }),
  storeSettingsSchema,
]);
/** The kind of a cluster's nodes with its settings, as `cluster.json` keeps them. Without `kind`, it is the store. */
export type KindSettings = z.infer<typeof kindSettingsSchema> & {
  /** A user's algorithm, and the copy that the nodes load. No file and no joined node can set this. */
  readonly code?: { readonly source: AlgorithmSource; readonly path: string };
  /** So many times slower an algorithm's time runs at real speed. */
  readonly slowdown?: number;
};

const usualNodes = 5;

/** The flag `--settings`. */
export const settingsFlagSchema = z.string().transform(parseJson).pipe(z.record(z.string(), z.unknown()));

/** The flag `--nodes` as a list: "A,B,C". */
export const nodeNamesFlagSchema = z
  .string()
  .includes(",")
  .transform((text) =>
    text
      .split(",")
      .map((name) => name.trim())
      .filter(Boolean),
  )
  .pipe(clusterNodes.options[1]);

/** `algorithm` describes a user's file. Throws LabError when the parameters do not fit the kind. */
export function kindSettingsFor(
  params: CommandParams<"cluster.new">,
  algorithm: AlgorithmInfo | undefined = shippedInfo(params.kind),
): KindSettings {
  const { kind = "store", settings = {} } = params;
  if (params.clientsAt !== undefined)
    throw new LabError(
      "bad_input",
      'Only the clients of real servers have a location: leave out "clientsAt".',
    );
  const { settings: schema } = algorithm === undefined ? traitsOf(kind) : algorithmTraits;
  if (kind === "store") {
    if (Object.keys(settings).length === 0) return storeSettingsFor(params);
    throw new LabError("bad_input", 'The store takes no "settings": use preset, n, r, w and replication.');
  }
  refuseStoreSettings(params, algorithm ? "an algorithm" : `a ${kind}`);
  if (algorithm !== undefined)
    return kindSettingsSchema.parse({ kind, settings: algorithmSettingsFor(algorithm, settings), algorithm });
  return kindSettingsSchema.parse({
    kind,
    settings: parsedOrRefused(schema, settings, `the settings of a ${kind}`),
  });
}

/** `subject` names the kind that has none of them. Throws LabError. */
export function refuseStoreSettings(params: CommandParams<"cluster.new">, subject: string): void {
  const { preset, n, r, w, replication } = params;
  const [foreign] = Object.keys({ ...withoutAbsent({ preset, n, r, w }), ...replication });
  if (foreign !== undefined)
    throw new LabError("bad_input", `"${foreign}" is a setting of the store: leave it out for ${subject}.`);
}

/** The nodes of a new cluster: their number, or their names. Throws LabError. */
export function nodesFor(params: CommandParams<"cluster.new">, given: KindSettings): number | string[] {
  const algorithm = algorithmOf(given);
  if (algorithm !== undefined) return algorithmNodesFor(algorithm, params);
  const system = systemOf(given);
  if (system !== undefined) return systemNodesFor(system, params.nodes);
  const { nodes = usualNodes } = params;
  if (given.kind === programKind) return typeof nodes === "number" ? programNodes(nodes) : nodes;
  if (typeof nodes === "number") return nodes;
  throw new LabError(
    "bad_input",
    'Only the nodes of an algorithm, a program or a system take names: give a number as "nodes".',
  );
}

export const algorithmOf = (given: KindSettings): AlgorithmInfo | undefined =>
  given.kind === undefined ? undefined : (given.algorithm ?? shippedInfo(given.kind));

/** For real servers, whose `kind` is the name of a shipped system or the full path of a system file. */
const systemOf = (given: KindSettings): SystemInfo | undefined =>
  given.kind !== undefined && isSystemKind(given.kind) ? given.system : undefined;

/** Undefined for the other kinds. Throws LabError when the settings are not valid. */
export const programOf = (given: KindSettings): ProgramSettings | undefined =>
  given.kind === programKind
    ? parsedOrRefused(programSettingsSchema, given.settings, "the settings of a program")
    : undefined;

export function labKindOf(given: KindSettings): LabKind {
  const algorithm = algorithmOf(given);
  if (given.kind !== undefined && algorithm !== undefined) {
    const { features, requests } = algorithmTraits;
    const recorded = { kind: given.kind, features, settings: given.settings, algorithm };
    const timers = algorithmTimers(algorithm, given.slowdown);
    const source = given.code && { file: given.kind, sha256: sha256Hex(given.code.source.text) };
    const state = { ...withoutCluster.cluster, ...recorded, ...(source && { source }) };
    return { state, recorded, requests, timers };
  }
  const system = systemOf(given);
  if (given.kind !== undefined && system !== undefined) {
    const { kind, settings } = given;
    const recorded = { kind, features: systemFeatures(system), settings, system: { ...system } };
    const state = { ...withoutCluster.cluster, ...recorded };
    return { state, recorded, requests: systemRequests, timers: null };
  }
  const { features, requests } = traitsOf(given.kind ?? "store");
  if (given.kind === undefined) return { ...storeLabKind(given, features), requests };
  const recorded = { kind: given.kind, features, settings: given.settings };
  return { state: { ...withoutCluster.cluster, ...recorded }, recorded, requests, timers: null };
}

export const listKinds = (): KindInfo[] =>
  kinds.map(({ name, about, features, settings }) => {
    const algorithm = shippedInfo(name);
    const fields = name === "store" ? [] : fieldsOf(settings);
    if (algorithm === undefined) return { name, about, features, settings: fields };
    // The defaults are the file's own.
    const usual: Record<string, unknown> = {
      links: algorithm.assumptions.links,
      ...(algorithm.hasDisk && { disk: true }),
    };
    const own = fields.flatMap((field) =>
      field.name in usual ? { ...field, default: usual[field.name] } : [],
    );
    return { name, about, features, settings: own, algorithm };
  });

export function fieldsOf(settings: z.ZodType): KindInfo["settings"] {
  const { properties = {} } = z.toJSONSchema(settings, { io: "input" });
  return Object.entries(properties as Record<string, z.core.JSONSchema.JSONSchema>).map(([name, field]) => ({
    name,
    about: field.description ?? "",
    default: field.default ?? null,
  }));
}

function traitsOf(name: string): Pick<NodeKind, "features" | "settings" | "requests"> {
  if (name === programKind) return programTraits;
  try {
    return kindNamed(name);
  } catch (error) {
    throw new LabError("bad_input", messageOf(error));
  }
}
