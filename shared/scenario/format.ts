/**
 * A format: what a family of kinds adds to scenario files, and what a file's `cluster` alone tells about it. A plain
 * kind has none. How its scenarios are checked, played and judged is in its dialect (./dialect.ts).
 *
 * The schema of scenarios is made of the formats. So a format imports ./schema/terms.ts, but never ./schema.ts.
 */
import type { z } from "zod";
import type { NodeKind } from "../node/types.ts";

/** The part of a scenario's `cluster` that says what its nodes are. The record of a run has it too. */
export interface NamedKind {
  /** Absent for the store. */
  readonly kind?: string | undefined;
  readonly settings?: Readonly<Record<string, unknown>> | undefined;
}

type Schemas = Readonly<Record<string, z.ZodType>>;

/** The actions with these schemas, as the interpreter uses them. */
export type ActionOf<Some extends Schemas> = {
  readonly [Name in keyof Some]: { readonly name: Name; readonly value: z.output<Some[Name]> };
}[keyof Some];

/** For each schema, the words for one of its values. */
export type Texts<Some extends Schemas> = {
  readonly [Name in keyof Some]: (value: z.output<Some[Name]>) => string;
};

/** The additions to a file, by the part of the file. The schema has those of all formats, and ./needs.ts keeps them apart. */
interface Additions {
  /** Fields at the top of the file. */
  readonly top: Schemas;
  readonly cluster: Schemas;
  readonly load: Schemas;
  readonly mix: Schemas;
  readonly storm: Schemas;
  /** The faults of a storm, each with its description. */
  readonly faults: Readonly<Record<string, string>>;
  readonly conditions: Schemas;
  /** The options of get-all, of get, and of put and delete. */
  readonly requestOptions: Schemas;
  readonly readOptions: Schemas;
  readonly writeOptions: Schemas;
  /** The actions that the interpreter turns into requests of clients, or into other actions. */
  readonly actions: Schemas;
  /** The actions that the world carries out. */
  readonly labActions: Schemas;
  readonly expectations: Schemas;
  /** The figures of slides. */
  readonly figures: Schemas;
  readonly actionTexts: Readonly<Record<string, (value: never) => string>>;
  readonly conditionTexts: Readonly<Record<string, (condition: never) => string>>;
}

export interface KindFormat extends Partial<Additions> {
  /** The names of its kinds that come with Lightcone. */
  readonly names: readonly string[];
  /** Whether the name of a kind is the path of a user's file of this family. */
  isFile?(kind: string): boolean;
  /** What its kinds have in common. Without it, the `NodeKind` of that name tells. */
  readonly traits?: Pick<NodeKind, "features" | "settings" | "requests">;
  /** For a family without a `step`: a sentence that says what to do instead of simulating. */
  readonly onlyReal?: string;
  /** The commands that a run would start, each as one line. The user must agree to them. */
  commandsOf?(cluster: NamedKind): readonly string[];
  /** Why `settings` in the cluster, or the action "call", is not for it. */
  readonly refusals?: { readonly settings?: string; readonly call?: string };
  /** True when its settings name the workload. Its load then needs no keys, and may have the rate 0. */
  readonly hasOwnWorkload?: true;
  /** The fields whose default is not that of the schema. Only with "nodes" may a file leave the nodes out. */
  readonly ownDefaults?: readonly ("nodes" | "clients" | "mix" | "every")[];
  /** The nodes of a file that gives only their number, if they are not node-1, node-2 and so on. */
  numberedNodes?(count: number): readonly string[];
  /** True when a user's files name further operations. Its dialect then checks the names in a scenario. */
  readonly hasOwnOperations?: true;
  /** The names under which the expectation "operations" finds its requests. */
  readonly operations?: readonly string[];
  /** The end of the description of a put or a delete with its `writeOptions`. */
  describeOptions?(value: object): string;
}

type Intersection<Union> = (Union extends unknown ? (each: Union) => void : never) extends (
  all: infer All,
) => void
  ? All
  : never;
type PartOf<Format, Name extends keyof KindFormat> = Format extends Record<Name, infer Part> ? Part : never;

/** The additions of all formats, in their order. */
export function joinFormats<Format extends KindFormat>(formats: readonly Format[]) {
  const part = <Name extends keyof Additions>(name: Name): Intersection<PartOf<Format, Name>> =>
    Object.assign({}, ...formats.map((format) => format[name]));
  const actionTexts = part("actionTexts") as Additions["actionTexts"];
  const conditionTexts = part("conditionTexts") as Additions["conditionTexts"];
  return {
    names: formats.flatMap(({ names }) => names),
    top: part("top"),
    cluster: part("cluster"),
    load: part("load"),
    mix: part("mix"),
    storm: part("storm"),
    faults: part("faults"),
    conditions: part("conditions"),
    requestOptions: part("requestOptions"),
    readOptions: part("readOptions"),
    writeOptions: part("writeOptions"),
    actions: part("actions"),
    labActions: part("labActions"),
    expectations: part("expectations"),
    figures: part("figures"),
    operations: formats.flatMap(({ operations = [] }) => operations) as OperationOf<Format>[],
    describeAction: (action: { name: keyof Intersection<PartOf<Format, "actionTexts">>; value: unknown }) =>
      actionTexts[action.name as string]!(action.value as never),
    describeCondition: (condition: object) =>
      Object.entries(conditionTexts).find(([name]) => name in condition)![1](condition as never),
    describeOptions: (value: object) => formats.map((format) => format.describeOptions?.(value)).join(""),
  };
}

type OperationOf<Format> = Format extends { readonly operations: readonly (infer Name)[] } ? Name : never;
