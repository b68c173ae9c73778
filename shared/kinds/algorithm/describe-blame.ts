/** Describes why a property is false: by the outputs that contradict each other, or by what it has read of each node. */
import { isRecord } from "../../events/detail.ts";
import type { Json, RecordedEvent } from "../../events/event.ts";
import { detailOf, isLocal } from "../../events/typed.ts";
import { valueText } from "../../trace/words/words.ts";
import type { Moment, Reads } from "./blame.ts";
import { truncated } from "../../text/phrases.ts";

/** Maximum length of one value. The sentence is stored for each failed seed, and the list of steps has the whole value. */
const lettersMax = 200;

/** Part of what was found when the proof has only the last step of each node, which is then not marked. */
export const noStepNeeded = "No single step is to blame.";

const short = (text: string): string => truncated(text, lettersMax);

/** A message's body or an output, without the outer braces: "term 4, entries [a, b]". */
export function fieldsText(value: Json | undefined): string {
  if (!isRecord(value)) return valueText(value);
  return Object.entries(value)
    .map(([name, field]) => `${name} ${valueText(field)}`)
    .join(", ");
}

export const outputText = (event: RecordedEvent): string =>
  fieldsText(detailOf(event, "output").value) || "{}";

/** `moments` has the last one of each node. `needed` is in the order of time. */
export function describeBlame(
  moments: readonly Moment[],
  needed: readonly RecordedEvent[],
  reads: Reads,
): string {
  if (needed.length > 1 && needed.every((event) => isLocal(event, "output")))
    return `${needed.map((event) => `${event.node} output ${short(outputText(event))}`).join("; then ")}.`;
  const nodes = moments.flatMap((moment) => describeNode(moment, needed, reads.get(moment.node.id)!) ?? []);
  return nodes.length === 0 ? "It has read no field of any node." : `${nodes.join("; ")}.`;
}

/** "A: leader (term 2)". Null for a node without a label that the property has not looked at. */
function describeNode(
  moment: Moment,
  needed: readonly RecordedEvent[],
  read: ReadonlySet<string>,
): string | null {
  const { node } = moment;
  const label = node.up ? moment.label : "down";
  const facts = [
    ...describeFields(moment, read),
    ...(read.has("outputs") ? describeOutputs(moment, needed) : []),
  ].join(", ");
  const text =
    label !== "" && facts !== "" ? `${label} (${facts})` : label || facts || (read.has("up") ? "up" : "");
  return text === "" ? null : `${node.id}${node.traitor ? " (traitor)" : ""}: ${text}`;
}

/** The fields that were read, without those that are a word of the label. */
function describeFields({ node, label }: Moment, read: ReadonlySet<string>): string[] {
  const words: readonly Json[] = [label, ...label.split(/[\s,:]+/)].filter((word) => word !== "");
  return (["state", "disk"] as const).flatMap((part) =>
    (Object.entries(node[part]) as [string, Json][])
      .filter(
        ([name, value]) => read.has(`${part}.${name}`) && !words.includes(value === true ? name : value),
      )
      .map(([name, value]) => `${name} ${short(valueText(value))}`),
  );
}

/** The needed outputs of the node, or else all of them. Nothing where the label has them. */
function describeOutputs({ outputs, label }: Moment, needed: readonly RecordedEvent[]): string[] {
  if (outputs.length === 0) return label === "" ? ["no output"] : [];
  const own = outputs.filter((event) => needed.includes(event));
  const texts = (own.length > 0 ? own : outputs).map((event) => valueText(detailOf(event, "output").value));
  return texts.every((text) => label.includes(text)) ? [] : [`output: ${short(texts.join(", "))}`];
}
