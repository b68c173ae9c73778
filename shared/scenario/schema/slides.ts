/** The fields that make a scenario a deck of slides. None of them changes the run. */
import { z } from "zod";
import { kindFormat } from "../../kinds/formats.ts";
import { expectationSchema } from "./expectations.ts";
import { diagramSchema } from "./pictures/diagram.ts";
import { label } from "../../text/settings/terms.ts";
import { labelsSchema } from "./terms.ts";

/** A longer headline does not fit on a slide in type that the last row can read. */
const captionLengthMax = 170;
const caption = z.string().trim().min(1).max(captionLengthMax);

/** The figures that a slide can show, each with its options. A picture has one of them, or two. */
const pictureSchema = z.strictObject({ diagram: diagramSchema, ...kindFormat.figures }).partial();
export type PictureOptions = z.infer<typeof pictureSchema>;

/** What a slide shows of the run. */
const shotSchema = z.strictObject({
  look: z.array(label).optional().describe("Labels of the events that stand out. All others are faint."),
  until: label.optional().describe("The moment that is shown: nothing after this event is drawn."),
  picture: pictureSchema
    .optional()
    .describe("The figures of this slide. Their options are added to those under the scenario's picture."),
});
export type ShotOptions = z.infer<typeof shotSchema>;

const captionedSchema = shotSchema.extend({ caption });

export const stepSlideFields = {
  caption: caption.optional().describe("The headline of the step's slide. A step without one has no slide."),
  ...shotSchema.shape,
  slides: z
    .array(captionedSchema)
    .max(20)
    .optional()
    .describe(
      "Further slides of this step, shown after the slide with the step's caption. Each slide can end at a different event.",
    ),
};

const proofSchema = shotSchema.extend({ look: z.array(label).min(1) });

const changeSchema = z.strictObject({
  what: z.string().min(1).max(100).describe("The one thing that differs, as the heading of the second run."),
  instead: z.string().min(1).max(100).describe("The heading of the first run."),
  set: z
    .record(z.string().min(1), z.json())
    .describe(
      'New values by their path in this file: "cluster.w", "steps.2.do.put.w". List items are numbered from 1. Null removes the field.',
    ),
  answer: caption,
  label: labelsSchema.optional().describe("Further labels, and labels that mean another event in this run."),
  before: shotSchema.optional().describe("What is shown of the first run. By default, its proof."),
  proof: proofSchema,
  expect: z.array(expectationSchema).min(1),
});

export const slideFields = {
  aliases: z
    .array(z.string().min(1).max(100))
    .max(10)
    .optional()
    .describe("Former names. They are not shown, but the lesson is still found by them."),
  summary: z
    .string()
    .max(100)
    .optional()
    .describe(
      "One line for the list of lessons, and the title until the answer is shown. It must not contain the answer.",
    ),
  choices: z.array(z.string().min(1).max(80)).min(2).max(4).optional().describe("Answers to choose from."),
  right: z.string().optional().describe("The correct choice."),
  picture: pictureSchema.optional().describe("The figures of all slides. By default, a diagram."),
  proof: proofSchema
    .extend({
      asked: z
        .array(z.string())
        .min(1)
        .optional()
        .describe(
          "Labels of the events that answer the question, for the headline of a what-if. By default, the labels under `look`.",
        ),
    })
    .optional()
    .describe("The picture of the answer. By default it shows the end of the run."),
  why: z.array(captionedSchema).max(10).optional().describe("The reasons for the answer, one on each slide."),
  changes: z
    .array(changeSchema)
    .max(4)
    .optional()
    .describe("Runs in which one thing differs. Each is shown beside this one."),
};
