/** A row of the table of faults: all that is known of one fault, except how a backend applies it. */
import type { z } from "zod";
import type { Requirement } from "../node/features.ts";
import { nodeId } from "../scenario/schema/terms.ts";
import { describeValue, type Path, type Problem } from "../text/settings/problem.ts";
import type { LabEventDetails } from "../trace/names.ts";
import type { DetailOf } from "../trace/typed.ts";

/** A backend causes all faults of a family, or none of them. */
export const faultFamilies = ["kill", "pause", "stop", "wipe", "disk", "link", "clock"] as const;
export type FaultFamily = (typeof faultFamilies)[number];

/** `Value` is the value of its action in a scenario. */
export interface Row<Value, Undoing = object> {
  /** What the kind of node must have. */
  readonly needs: readonly Requirement[];
  /** For a fault that needs nodes which keep data: the sentence that refuses its command for the others. */
  readonly withoutFolder?: string;
  /** What the backend must be able to do. Null when every backend can do it. */
  readonly family: FaultFamily | null;
  /** The lab's commands that cause it. They have the same needs. */
  readonly commands: readonly string[];
  /** True when the size of a scenario counts it among the operations, and not among the faults. */
  readonly isOperation?: true;
  /** The action in the words of a step: "kill A". */
  describe(value: Value): string;
  /** What its schema cannot check. The nodes under "node", "from" and "to" are checked for every action. */
  problems?(value: Value, path: Path, names: NodeNames): Problem[];
  /** The action that takes it back. */
  undo?(value: Value): Undoing;
  /** How Ctrl+Z offers that action. */
  offer?(node: string): Offer;
  /** The events that record it on the lab's lane. Those that another row has are not repeated. */
  readonly events: { readonly [Name in keyof LabEventDetails]?: FaultEvent<DetailOf<Name>> };
}

export interface NodeNames {
  unknownNodes(nodes: readonly string[], path: Path): Problem[];
}

interface Offer {
  /** What the undo will do: "Restart node-2". */
  readonly label: string;
  /** How things stand after it: "node-2 is running again". */
  readonly now: string;
  /** It is offered while the node has this status. Null: while the node belongs to the cluster. */
  readonly status: "running" | "paused" | "stopped" | "killed" | null;
}

/** `node` is the name of the node that the event is about, or words that stand in for it. */
export interface FaultEvent<Detail = object> {
  sentence(node: string, detail: Detail, isSimulated: boolean): string;
  /** A few words above the timeline, if not the event's name and its node. */
  flag?(node: string, detail: Detail): string;
  /**
   * For a setting of one part of a node. It lasts until the next event of this name about the node, or until the node
   * is removed. Its chip reads "node-2: clock 5 s ahead". `how` returns "" when the part is sound again.
   */
  readonly chip?: { readonly part: string; how(detail: Detail): string };
  /** True when keys move or vanish after it without an event for each. */
  readonly movesKeys?: true;
  /** True when a run counts it as a fault of one moment, because it neither has a band nor lies within one. */
  readonly isMomentary?: true;
}

/** The description of `schema` is the fault's entry in the reference. */
export const row = <Schema extends z.ZodType, const Fields extends Row<z.output<Schema>>>(
  schema: Schema,
  fields: Fields,
): Fields & { readonly schema: Schema } => ({ ...fields, schema });

/** Whether the value of an action is just a node. A description copies a schema, but shares its definition. */
export const isNodeSchema = (schema: z.ZodType): boolean => schema.def === nodeId.def;

/** The problem of a setting that names only its node or its link. */
export function nothingToDo(value: object, path: Path): Problem[] {
  const { node: _node, from: _from, to: _to, ...changes } = value as Record<string, unknown>;
  if (Object.values(changes).some((change) => change !== undefined)) return [];
  return [{ path, message: `${describeValue(path)} changes nothing: say what is to be different` }];
}
