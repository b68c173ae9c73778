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

const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [head, head.map(() => "---"), ...rows].map((row) => `| ${row.join(" | ")} |`).join("\n");

const typeNames: Readonly<Record<string, string>> = {
  string: "text",
  integer: "whole number",
  number: "number",
  boolean: "`true` or `false`",
  null: "`null`",
};
const durationNote = "a duration like 250ms, 5s or 2m";

/** Maps with more fields are explained elsewhere. */
const fieldsMax = 6;

function typeOf(json: Json): string {
  const { anyOf, type, items, prefixItems, properties = {} } = json;
  const choices = anyOf?.map(typeOf) ?? (Array.isArray(type) ? type.map((one) => typeNames[one]) : undefined);
  if (choices?.join() === "text,number") return "duration";
  if (choices !== undefined) return choices.join(" or ");
  if (json.const !== undefined) return code(json.const);
  if (json.enum !== undefined) return json.enum.length > 12 ? "text" : json.enum.map(code).join(", ");
  if (prefixItems !== undefined) return `pair of ${typeOf(prefixItems[0] as Json)}s`;
  if (type === "array")
    return `list of ${typeOf(items as Json)
      .replace(/^text$/, "texts")
      .replace(/number$/, "numbers")}`;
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
  return code(Array.isArray(data) ? `[${data.join(", ")}]` : data);
}

const fieldRow = (name: string, schema: z.ZodType): string[] => [
  code(name),
  typeOf(jsonOf(schema)),
  defaultOf(schema),
  descriptionOf(schema),
];
const fieldHead = ["field", "value", "default", "meaning"];

const fieldTable = (shape: Readonly<Record<string, z.ZodType>>, without: readonly string[] = []): string =>
  table(
    fieldHead,
    Object.entries(shape).flatMap(([name, schema]) =>
      without.includes(name) ? [] : [fieldRow(name, schema)],
    ),
  );

const optionTable = (options: readonly Part[]): string =>
  table(
    [...fieldHead, "needs", "example"],
    options.map(({ name, schema, needs, example }) => [
      ...fieldRow(name, schema),
      codes(needs),
      code(example),
    ]),
  );

const optionNames = parts.requestOptions.map(({ name }) => name);
const rangeNames = ["count", "at-least", "at-most"];

function fieldsOf({ name, schema }: Part): string[] {
  if (!(schema instanceof z.ZodObject)) return [`Value: ${typeOf(jsonOf(schema))}.`];
  const shape = schema.shape as Record<string, z.ZodType>;
  const hasOptions = ["put", "get", "delete", "get-all"].includes(name);
  const options = optionNames.filter((option) => hasOptions && option in shape);
  const isListed = Object.keys(shape).some((field) => !rangeNames.includes(field));
  return [
    ...(isListed ? [fieldTable(shape, [...options, ...rangeNames])] : []),
    ...(hasOptions ? [`It also takes the [options](#options-of-requests) ${codes(options)}.`] : []),
    ...("count" in shape ? ["It takes a [range](#expectations)."] : []),
  ];
}

function entryOf(part: Part): string {
  const { name, schema, needs, example } = part;
  const needed = needs.length === 0 ? "" : ` Needs ${codes(needs)}.`;
  return [
    `### ${name}`,
    descriptionOf(schema) + needed,
    `\`\`\`yaml\n${example}\n\`\`\``,
    ...fieldsOf(part),
  ].join("\n\n");
}

/** The names, grouped by what they need. */
const overviewOf = (entries: readonly Part[]): string =>
  table(
    ["needs", "names"],
    [...Map.groupBy(entries, ({ needs }) => codes(needs) || "nothing")].map(([needs, group]) => [
      needs,
      codes(group.map(({ name }) => name)),
    ]),
  );

const featureRows = Object.entries(featureNames).map(([feature, name]) => [
  code(feature),
  name,
  codes(kinds.filter(({ features }) => features.includes(feature as Feature)).map((kind) => kind.name)),
]);

const ownSettings = kinds.flatMap(({ name, settings }) =>
  settings instanceof z.ZodObject ? [`The \`settings\` of the ${name}:`, fieldTable(settings.shape)] : [],
);

const { byHand, exact, search, steps, storm, network } = scenarioSchema.shape;

export const reference = `# Scenario reference

Every setting, action, condition, fault and expectation of a scenario file. [Scenarios](scenarios.md#writing-one) explains how they fit together, and [Writing a lesson](writing-lessons.md) has the fields of slides.

<!-- Made from the schema by: UPDATE=1 npm test -- test/docs/reference.test.ts -->

[Features](#features) · [Cluster](#cluster) · [Network](#network) · [Steps](#steps) · [What-ifs](#what-ifs) · [Conditions](#conditions) · [Actions](#actions) · [Options of requests](#options-of-requests) · [Load](#load) · [Storm](#storm) · [Expectations](#expectations)

A duration is written as \`250ms\`, \`5s\` or \`2m\`, or as a number of milliseconds. The examples use the nodes \`A\` to \`D\` and the labels \`a\` and \`b\`.

## Features

Many parts need a feature that not every kind of node has. A file that uses such a part with another kind is refused, with its line.

${table(["feature", "meaning", "kinds"], featureRows)}

## Cluster

${optionTable(parts.clusterSettings)}

[Configuration](configuration.md) lists the fields of \`membership\`, \`replication\` and \`storage\`. [Storage](storage.md#the-logs-place-and-size) has the settings of the log, and [Plug-ins](plug-ins.md) those of the clock store.

${ownSettings.join("\n\n")}

## Network

${descriptionOf(network)}

${fieldTable(network.unwrap().shape)}

## Steps

${fieldTable(steps.unwrap().element.shape, ["do", "when", "caption", "look", "until", "picture"])}

\`do\` is one [action](#actions), or a list of them that run in order.

A scenario [by hand](algorithms.md#step-by-hand) has more fields at its top. Its steps are 10 ms apart, unless they have an \`after\`.

${fieldTable({ byHand, exact })}

The default scenario of an algorithm has the field for [its searches](search.md).

${fieldTable({ search })}

## What-ifs

\`whatIf\` at the top of a scenario is a list of single faults, as [a lesson's slides](lessons.md#what-if) save them. Each leaves the run as it was up to its moment, and does nothing if that never comes. Such a scenario can only be simulated.

${Object.entries(whatIfSchemas)
  .map(([name, schema]) => `${code(name)}: ${descriptionOf(schema)}\n\n${fieldTable(schema.shape)}`)
  .join("\n\n")}

## Conditions

With \`when\`, a step begins as soon as its condition is true. Events count from the beginning of the previous step, and are matched as in the expectation \`event\`.

${table(
  ["condition", "meaning", "needs", "example"],
  parts.conditions.map(({ name, schema, needs, example }) => [
    code(name),
    descriptionOf(schema),
    codes(needs),
    code(`when: { ${example} }`),
  ]),
)}

## Actions

A request that a node refuses does not end the run: name it with \`as\`, and check it with the expectation \`operations\`. A fault that is not possible in a step ends the run as "unknown".

${overviewOf(parts.actions)}

${parts.actions.map(entryOf).join("\n\n")}

## Options of requests

${optionTable(parts.requestOptions)}

## Load

Clients that write and read at random times, beside the steps.

${optionTable(parts.loadOptions)}

The operations in \`mix\`:

${optionTable(parts.mix)}

## Storm

${descriptionOf(storm)}

${fieldTable(storm.unwrap().shape)}

${table(
  ["fault", "meaning", "needs"],
  parts.faults.map(({ name, schema, needs }) => [code(name), descriptionOf(schema), codes(needs)]),
)}

## Expectations

Each expectation holds, is violated, or is unknown. Those that count take a range: \`count\` for an exact number, or \`at-least\`, \`at-most\` or both. Without a range, they expect at least one. Those about the replicas of the store, such as \`no-lost-writes\` and \`converged\`, judge only eventual and causal keys.

${overviewOf(parts.expectations)}

${parts.expectations.map(entryOf).join("\n\n")}
`;
