/** Writes docs/reference.md from the schema of scenarios. */
import { z } from "zod";
import { kinds as builtIn } from "../../shared/kinds/cores.ts";
import { type Feature, featureNames } from "../../shared/node/features.ts";
import type { NodeKind } from "../../shared/node/types.ts";
import { programKind, programTraits } from "../../shared/kinds/program/settings.ts";
import { scenarioSchema } from "../../shared/scenario/schema.ts";
import { whatIfSchemas } from "../../shared/scenario/schema/what-if.ts";
import { type Part, parts } from "../shared/scenario/parts.ts";

type Json = z.core.JSONSchema.JSONSchema;

const kinds: readonly Pick<NodeKind, "name" | "features" | "settings">[] = [
  ...builtIn,
  { name: programKind, ...programTraits },
];

const jsonOf = (schema: z.ZodType): Json => z.toJSONSchema(schema, { io: "input" });
const code = (text: unknown): string => `\`${String(text)}\``;
const codes = (names: readonly string[]): string => names.map(code).join(", ");

const typeNames: Readonly<Record<string, string>> = {
  string: "text",
  integer: "integer",
  number: "number",
  boolean: "boolean",
  null: "`null`",
};
const durationNote = "a duration like 250ms, 5s or 2m";

/** Maps with more fields are explained elsewhere. */
const fieldsMax = 6;

/** Long lists of names have pages of their own. */
function namesOf(names: readonly unknown[]): string {
  if (names.includes("strict-serializable")) return "[consistency models](histories.md#consistency-models)";
  if (names.includes("lin-kv") && !names.includes("register")) return "[workload](workloads.md)";
  return names.length > 12 ? "text" : names.map(code).join(", ");
}

function typeOf(json: Json): string {
  const { anyOf, type, items, prefixItems, properties = {} } = json;
  const choices = anyOf?.map(typeOf) ?? (Array.isArray(type) ? type.map((one) => typeNames[one]) : undefined);
  if (choices?.join() === "text,number") return "duration";
  if (choices !== undefined) return choices.join(" or ");
  if (json.const !== undefined) return code(json.const);
  if (json.enum !== undefined) return namesOf(json.enum);
  if (prefixItems !== undefined) return `pair of ${typeOf(prefixItems[0] as Json)}s`;
  if (type === "array") return `list of ${typeOf(items as Json).replace(/^(text|number|integer)$/, "$1s")}`;
  if (type !== "object") return typeNames[String(type)] ?? "any value";
  const names = Object.keys(properties);
  return names.length === 0 || names.length > fieldsMax ? "map" : code(`{ ${names.join(", ")} }`);
}

export const descriptionOf = (schema: z.ZodType): string => meaningOf(jsonOf(schema));
const meaningOf = ({ description = "" }: Json): string => (description === durationNote ? "" : description);

/** The default as a file would have it. A schema with a conversion does not say it in its JSON. */
function defaultOf(schema: z.ZodType): string {
  const { success, data } = schema.safeParse(undefined);
  if (!success) return "required";
  if (data === undefined || (typeof data === "object" && !Array.isArray(data))) return "";
  return `default ${code(Array.isArray(data) ? `[${data.join(", ")}]` : data)}`;
}

type Shape = Readonly<Record<string, z.ZodType>>;

const sentence = (...pieces: readonly string[]): string => pieces.filter((piece) => piece !== "").join(" ");
const bullets = (lines: readonly string[], indent = ""): string =>
  lines.map((line) => `${indent}- ${line}`).join("\n");

/** Such as "(duration, required)". Text is the usual type, and is not named. */
function traitsOf(schema: z.ZodType): string {
  const type = typeOf(jsonOf(schema));
  const traits = [type === "text" ? "" : type, defaultOf(schema)].filter((trait) => trait !== "");
  return traits.length === 0 ? "" : `(${traits.join(", ")})`;
}

/** Fields of which the same is to be said share a line. */
function fieldLines(shape: Shape, without: readonly string[] = []): string[] {
  const names = Object.keys(shape).filter((name) => !without.includes(name));
  const groups = Map.groupBy(names, (name) => sentence(traitsOf(shape[name]!), descriptionOf(shape[name]!)));
  return [...groups].map(([said, group]) => sentence(codes(group), said));
}

const fieldList = (shape: Shape, without: readonly string[] = []): string =>
  bullets(fieldLines(shape, without));

/** The parts under what they need. Those that need nothing come first. */
function byNeeds(all: readonly Part[], listOf: (group: readonly Part[]) => string): string {
  const groups = [...Map.groupBy(all, ({ needs }) => needs.map(code).join(" and "))];
  return groups
    .toSorted(([one], [other]) => Number(one !== "") - Number(other !== ""))
    .map(([needs, group]) => (needs === "" ? listOf(group) : `**With ${needs}:**\n\n${listOf(group)}`))
    .join("\n\n");
}

/** A required field is written for every kind of node. */
const withoutNeedsIfRequired = (part: Part): Part =>
  defaultOf(part.schema) === "required" ? { ...part, needs: [] } : part;

/** Only a map needs its example: the type says how any other value is written. */
const optionList = (options: readonly Part[]): string =>
  byNeeds(options.map(withoutNeedsIfRequired), (group) =>
    bullets(
      group.map(({ name, schema, example }) =>
        sentence(code(example.includes("{") ? example : name), traitsOf(schema), descriptionOf(schema)),
      ),
    ),
  );

const shapeOf = (schema: z.ZodType): Shape => (schema instanceof z.ZodObject ? schema.shape : {});

const { node, client, as } = shapeOf(parts.actions.find(({ name }) => name === "put")!.schema);
const requestShape: Shape = { node: node!, client: client!, as: as! };
const optionNames = parts.requestOptions.map(({ name }) => name);
const rangeNames = ["count", "at-least", "at-most"];
const linkShape = shapeOf(scenarioSchema.shape.network.unwrap());

/** Fields that several parts share, with the sentence that stands for them in this part. */
function sharedFields({ name, schema }: Part): { fields: readonly string[]; said: string }[] {
  const shape = shapeOf(schema);
  const hasAll = (other: Shape) =>
    Object.entries(other).every(
      ([field, type]) => field in shape && descriptionOf(shape[field]!) === descriptionOf(type),
    );
  const hasOptions = ["put", "get", "delete", "get-all"].includes(name);
  const options = optionNames.filter((option) => hasOptions && option in shape);
  return [
    ...(hasAll(requestShape)
      ? [{ fields: Object.keys(requestShape), said: "Takes the fields of a request." }]
      : []),
    ...(hasOptions ? [{ fields: options, said: `[Options](#options-of-requests): ${codes(options)}.` }] : []),
    ...(hasAll(linkShape)
      ? [{ fields: Object.keys(linkShape), said: "Takes the fields of `network`." }]
      : []),
    ...("count" in shape ? [{ fields: rangeNames, said: "Takes a range." }] : []),
  ];
}

const ownFieldLines = (part: Part): string[] =>
  fieldLines(
    shapeOf(part.schema),
    sharedFields(part).flatMap(({ fields }) => fields),
  );

/** The type of a part without fields, where its example does not show all that it takes. */
function valueOf({ schema }: Part): string {
  const type = typeOf(jsonOf(schema));
  return !(schema instanceof z.ZodObject) && /,| or |boolean/.test(type) ? `(${type})` : "";
}

function entryOf(part: Part, index: number, group: readonly Part[]): string {
  const lines = ownFieldLines(part);
  const twin = group.slice(0, index).find((other) => ownFieldLines(other).join() === lines.join());
  const isRepeated = twin !== undefined && lines.length > 1;
  const head = sentence(
    `- **${code(part.example)}**`,
    valueOf(part),
    descriptionOf(part.schema),
    ...sharedFields(part).map(({ said }) => said),
    isRepeated ? `Fields as for ${code(twin.name)}.` : "",
  );
  return isRepeated || lines.length === 0 ? head : `${head}\n${bullets(lines, "  ")}`;
}

const entryList = (entries: readonly Part[]): string =>
  byNeeds(entries, (group) => group.map(entryOf).join("\n"));

const meaningList = (all: readonly Part[], label: (part: Part) => string): string =>
  byNeeds(all, (group) => bullets(group.map((part) => `${code(label(part))} ${descriptionOf(part.schema)}`)));

/** All algorithms have the same features and settings. */
const kindName = ({ name, features }: (typeof kinds)[number]): string =>
  features.includes("algorithm") ? "algorithms" : code(name);

const featureLines = Object.entries(featureNames).map(([feature, name]) => {
  const having = kinds.filter(({ features }) => features.includes(feature as Feature)).map(kindName);
  return `${code(feature)} (${name}): ${[...new Set(having)].join(", ") || "real servers"}`;
});

const ownSettings = new Set(
  kinds.flatMap((kind) =>
    kind.settings instanceof z.ZodObject
      ? [`The \`settings\` of ${kindName(kind)}:\n\n${fieldList(kind.settings.shape)}`]
      : [],
  ),
);

const whatIfs = Object.entries(whatIfSchemas).map(
  ([name, schema]) =>
    `- **${code(name)}** ${descriptionOf(schema)}\n${bullets(fieldLines(schema.shape), "  ")}`,
);

const { byHand, exact, search, steps, storm, network } = scenarioSchema.shape;

export const reference = `# Scenario reference

Every setting, action, condition, fault and expectation of a [scenario](scenarios.md). [Writing a lesson](writing-lessons.md) has the fields of slides.

<!-- Made from the schema by: UPDATE=1 npm test -- test/docs/reference.test.ts -->

A field is an optional text unless its brackets say otherwise. A duration is written as \`250ms\`, \`5s\` or \`2m\`, or as a number of milliseconds. The examples use the nodes \`A\` to \`D\` and the labels \`a\` and \`b\`.

## Features

The parts under "With …" need a feature that only some kinds of node have. With another kind, the file is refused. [Real servers](scenarios.md#real-servers) also take requests for keys, \`check\`, \`wipe\` and the faults of the leader.

${bullets(featureLines)}

## Cluster

${optionList(parts.clusterSettings)}

[Configuration](configuration.md) has the fields of \`membership\`, \`replication\` and \`storage\`.

${[...ownSettings].join("\n\n")}

## Network

${descriptionOf(network)}

${fieldList(linkShape)}

## Steps

\`do\` is one [action](#actions), or a list of them that run in order.

${fieldList(steps.unwrap().element.shape, ["do", "when", "caption", "look", "until", "picture"])}

The scenario of [an algorithm](algorithms.md) has more fields at its top. Steps by hand are 10 ms apart, unless they have an \`after\`.

${fieldList({ byHand, exact, search })}

## What-ifs

\`whatIf\` at the top of a scenario is a list of single faults, as [a lesson's slides](lessons.md) save them. Each leaves the run as it was up to its moment, and does nothing if that never comes. Such a scenario can only be simulated.

${whatIfs.join("\n")}

## Conditions

With \`when\`, a step begins as soon as its condition is true. Events count from the beginning of the previous step, and are matched as in the expectation \`event\`.

${meaningList(parts.conditions, ({ example }) => example)}

## Actions

A fault that is not possible ends the run as "unknown". A request that a node refuses does not: check it with the expectation \`operations\`. The fields of a request are:

${fieldList(requestShape)}

The actions:

${entryList(parts.actions)}

## Options of requests

${optionList(parts.requestOptions)}

## Load

Clients that write and read at random times, beside the steps.

${optionList(parts.loadOptions)}

### Mix

${optionList(parts.mix)}

## Storm

${descriptionOf(storm)}

${fieldList(storm.unwrap().shape)}

### Faults

${meaningList(parts.faults, ({ name }) => name)}

## Expectations

Each expectation holds, is violated, or is unknown. A range is \`count\` for an exact number, or \`at-least\`, \`at-most\` or both; by default, at least one. Expectations about the store's replicas, such as \`converged\`, judge only eventual and causal keys.

${entryList(parts.expectations)}
`;
