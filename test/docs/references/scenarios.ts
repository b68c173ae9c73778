/** Writes docs/reference.md from the schema of scenarios. */
import { z } from "zod";
import { kinds as builtIn } from "../../../shared/kinds/cores.ts";
import {
  type Feature,
  featureNames,
  featuresMeeting,
  type Requirement,
} from "../../../shared/node/features.ts";
import type { NodeKind } from "../../../shared/node/types.ts";
import { programKind, programTraits } from "../../../shared/kinds/program/settings.ts";
import { scenarioSchema } from "../../../shared/scenario/schema.ts";
import { whatIfSchemas } from "../../../shared/scenario/schema/what-if.ts";
import { type Part, parts } from "../../shared/scenario/parts.ts";
import {
  bullets,
  code,
  codes,
  defaultOf,
  descriptionOf,
  generatedNote,
  jsonOf,
  sentence,
  type Shape,
  traitsOf,
  typeOf,
} from "./fields.ts";

const kinds: readonly Pick<NodeKind, "name" | "features" | "settings">[] = [
  ...builtIn,
  { name: programKind, ...programTraits },
];

/** Fields of which the same is to be said share a line. */
function fieldLines(shape: Shape, without: readonly string[] = []): string[] {
  const names = Object.keys(shape).filter((name) => !without.includes(name));
  const groups = Map.groupBy(names, (name) => sentence(traitsOf(shape[name]!), descriptionOf(shape[name]!)));
  return [...groups].map(([said, group]) => sentence(codes(group), said));
}

const fieldList = (shape: Shape, without: readonly string[] = []): string =>
  bullets(fieldLines(shape, without));

const describeRequirement = (need: Requirement): string => featuresMeeting(need).map(code).join(" or ");

/** The parts under what they need. Those that need nothing come first. */
function byNeeds(all: readonly Part[], listOf: (group: readonly Part[]) => string): string {
  const groups = [
    ...Map.groupBy(all, ({ requirements }) => requirements.map(describeRequirement).join(" and ")),
  ];
  return groups
    .toSorted(([one], [other]) => Number(one !== "") - Number(other !== ""))
    .map(([needs, group]) => (needs === "" ? listOf(group) : `**With ${needs}:**\n\n${listOf(group)}`))
    .join("\n\n");
}

/** A required field is written for every kind of node. */
const withoutNeedsIfRequired = (part: Part): Part =>
  defaultOf(part.schema) === "required" ? { ...part, requirements: [] } : part;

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

/** Only the live lab asks for a driver. */
const featureLines = Object.entries(featureNames)
  .filter(([feature]) => feature !== "driver")
  .map(([feature, name]) => {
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

const { byHand, exact, search, assumes, steps, storm, network } = scenarioSchema.shape;
const {
  name: title,
  about,
  calm,
  end,
  rarePaths,
  seed,
  seedOffset,
  unstaged,
  planned,
} = scenarioSchema.shape;

export const scenarioReference = `# Scenario reference

Every setting, action, condition, fault and expectation of a [scenario](scenarios.md). [Writing a lesson](writing-lessons.md) has the fields of slides, such as a step's \`caption\`. Other references list [the command line](commands.md) and [the names of events](events.md).

${generatedNote}

A field is an optional text unless its brackets say otherwise. A duration is written as \`250ms\`, \`5s\` or \`2m\`, or as a number of milliseconds. The examples use the nodes \`A\` to \`D\` and the [labels](#labels) \`a\` and \`b\`.

## The file

A scenario has the sections [\`cluster\`](#cluster), [\`network\`](#network), [\`steps\`](#steps), [\`load\`](#load), [\`storm\`](#storm), [\`label\`](#labels) and [\`expect\`](#expectations). These fields stand beside them:

${fieldList({ name: title, about, calm, end, rarePaths, seed, seedOffset, planned })}

## Labels

A label names one event, so that expectations can refer to it. This scenario cuts off the leader, and demands a successful write within 3 s of the cut:

\`\`\`yaml
name: The cluster fails over in time
cluster: { nodes: [A, B, C], replication: { consistency: strong } }
rarePaths: false
load: { for: 5s, clients: 10 }
steps:
  - after: 1s
    do: { isolate-leader: {} }
label:
  cut: { node: lab, name: partition }
  elected: { name: raft-role, detail: { role: leader }, after: cut }
expect:
  - order: [cut, elected]
  - next-write: { after: cut, within: 3s }
\`\`\`

A label matches an event with the fields of the expectation \`event\`, or an action of the lab, as in \`{ action: kill, node: C }\`. With \`after\`, only events after that other label count.

## Features

The parts under "With …" need a feature that only some kinds of node have. With another kind, the file is refused. [Programs](scenarios.md#programs) and [real servers](scenarios.md#real-servers) also refuse some general faults, such as \`clock\`: their pages list what they take. Real servers take one form of the expectation \`workload\`, which is [\`availability\`](own-workloads.md#availability).

${bullets(featureLines)}

## Cluster

${optionList(parts.clusterSettings)}

[Configuration](configuration.md) has the fields of \`membership\`, \`replication\` and \`storage\`. [Storage and recovery](recovery.md#the-logs-place-and-size) has those for the log's place and size.

${[...ownSettings].join("\n\n")}

## Network

${descriptionOf(network)}

${fieldList(linkShape)}

## Steps

\`do\` is one [action](#actions), or a list of them that run in order.

${fieldList(steps.unwrap().element.shape, ["do", "when", "caption", "look", "until", "picture", "slides"])}

The scenario of [an algorithm](algorithms.md) has more fields at its top. With \`byHand\`, its steps are 10 ms apart, unless they have an \`after\`.

${fieldList({ byHand, exact, search, assumes })}

## What-ifs

\`whatIf\` at the top of a scenario is a list of single faults, as [a lesson's slides](lessons.md) save them. The run is unchanged until such a fault hits. A fault whose message or moment never comes has no effect. Such a scenario can only be simulated.

${whatIfs.join("\n")}

A saved what-if may also have this field at the top:

${fieldList({ unstaged })}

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
