/** The options of a slide's space-time diagram. Events are named by their labels. */
import { z } from "zod";
import { key, label, nodeIds } from "../../../text/settings/terms.ts";
import { eventMatchSchema } from "../terms.ts";

const phrase = z.string().max(60);

export const saidSchema = z.strictObject({
  text: phrase
    .optional()
    .describe("Replaces the usual words. {name} is replaced by the event's detail of that name."),
  note: phrase.optional().describe("A second, smaller line."),
  tone: z.enum(["good", "bad"]).optional(),
  on: z
    .enum(["mark", "message"])
    .optional()
    .describe("Whether the words are shown at the event or along its message."),
});
export type Said = z.infer<typeof saidSchema>;

const fieldName = z.string().min(1).max(30);
const shownFieldSchema = z.strictObject({
  field: fieldName,
  as: fieldName.optional().describe("Its name on the slide."),
  at: nodeIds.optional().describe("The nodes at which it is shown. By default, all."),
});
export type ShownField = z.infer<typeof shownFieldSchema>;

const pair = z.tuple([label, label]);

const tableSchema = z.union([
  z.strictObject({ clock: label.describe("How this event's vector clock is computed.") }),
  z.strictObject({ question: label.describe("The same, with the result left to the class.") }),
  z.strictObject({ compare: pair.describe("Two vector clocks, compared entry by entry.") }),
  z.strictObject({
    decision: label.describe("What the node decided at this event, with the vectors that it compared."),
    rows: z.array(fieldName).optional().describe("The names of those vectors."),
  }),
]);

export const diagramSchema = z
  .strictObject({
    keys: z
      .array(key)
      .describe("The keys whose requests are drawn. The lanes show the values of the first key."),
    lanes: nodeIds.describe("The nodes that are drawn, from top to bottom."),
    from: label.describe("The diagram begins here. By default, at the first step with a caption."),
    hide: z.array(eventMatchSchema).describe("Events that are left out, with their messages."),
    also: z.array(eventMatchSchema).describe("Events that are drawn although they carry no data."),
    only: z.array(label).describe("No other events are drawn, except the events under `look` and `say`."),
    words: z
      .record(z.string(), phrase)
      .describe(
        "Words for all messages of a type, or all events with a name or text, also in a what-if. {name} is replaced by the field of that name.",
      ),
    say: z.record(label, z.union([phrase.transform((text): Said => ({ text })), saidSchema])),
    clients: z.boolean().describe("Whether clients have rows of their own."),
    roles: z.boolean().describe("Whether leaders and candidates are shown on their lanes."),
    colours: z
      .record(z.string(), z.enum(["green", "orange", "blue", "purple", "teal", "yellow", "red", "grey"]))
      .describe(
        "Colours for an algorithm's labels by their text, and for its messages by their type or a text in their body.",
      ),
    states: z
      .array(z.union([fieldName.transform((field): ShownField => ({ field })), shownFieldSchema]))
      .max(8)
      .describe(
        "Fields that are shown beside each lane: those of an algorithm's state and disk, or Raft's role, term, vote, votes, leader, log, commit and copies.",
      ),
    clocks: z.enum(["none", "lamport", "vector"]),
    table: tableSchema.describe("A table of vectors beside the lanes."),
    versions: z
      .boolean()
      .describe(
        "Whether values show their version vectors, or else their tags, timestamps, or terms and indexes.",
      ),
    cone: label.describe("The light cone of this event."),
    concurrent: pair,
    next: pair.describe("A request that completed, and another that began after that."),
    cut: z.array(label).min(2).describe("A cut through the diagram, after one event of each lane."),
  })
  .partial();
export type DiagramOptions = z.infer<typeof diagramSchema>;
