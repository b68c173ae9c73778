/** Writes docs/lab-commands.md from the lab's contract and its comments. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { type CommandName, commandSchemas } from "../../../shared/contract/contract.ts";
import { readComments, requireComment } from "./comments.ts";
import { bullets, code, descriptionOf, generatedNote, sentence, type Shape, traitsOf } from "./fields.ts";

const comments = new Map(
  readdirSync(join(import.meta.dirname, "../../../shared/contract")).flatMap((file) => [
    ...readComments(`shared/contract/${file}`, String.raw`\w+Schemas`),
  ]),
);
const dataFields = readComments("shared/contract/contract.ts", "(?:asked|written)");

function entry(name: CommandName): string {
  const shape: Shape = commandSchemas[name].shape;
  const parameters = Object.entries(shape).map(([field, schema]) => {
    const comment = name.startsWith("data.") ? dataFields.get(field) : comments.get(`${name} ${field}`);
    return sentence(code(field), traitsOf(schema), comment ?? descriptionOf(schema));
  });
  return `- **${code(name)}** ${requireComment(comments, name)}\n${bullets(parameters, "  ")}`.trim();
}

const names = (Object.keys(commandSchemas) as CommandName[]).filter((name) => !name.startsWith("algorithm."));
const groups = Map.groupBy(names, (name) => (name.includes(".") ? name.split(".")[0]! : "lab"));

export const labCommandReference = `# Lab commands

What a script can ask of a running lab, with [\`lightcone call\`](commands.md#lightcone-call) or with [the library](library.md#steering-a-lab):

\`\`\`js
await lab.call("partition.make", { kind: "isolate", node: "node-3" });
await lab.call("partition.heal", {});
\`\`\`

${generatedNote}

A parameter is an optional text unless its brackets say otherwise. \`node\`, \`from\` and \`to\` usually name nodes. Except in the \`data\` commands, \`session\` is the id of a recording, from \`session.list\`. \`allowCode\` lists the files that you [agree to run](modules.md#when-your-code-runs).

The package's types describe each answer. A command that fails has [an error code](errors.md#the-lab). The commands \`algorithm.…\` are left out, because they serve only the window and may change.

${[...groups].map(([group, members]) => `## ${group}\n\n${members.map(entry).join("\n")}`).join("\n\n")}
`;
