/** The picture of an added slide of the ring: the shares of its nodes, the replicas of a key, or a join or leave. */
import { asKey } from "../../../../ids.ts";
import type { AddedPicture, Detach } from "../../../../pictures/slides/added/picture.ts";
import { nodeTone } from "../../../../pictures/story/tones.ts";

import { modelAt, type SessionModel } from "../../../../trace/state/model.ts";
import { middleOf, slideHeadlineOf } from "../../pictures/ring/captions.ts";
import { positionsOf } from "../../pictures/ring/preview.ts";
import {
  changeTopic,
  keyTopic,
  type RingSubject,
  ringSubject,
  storedKeys,
} from "../../pictures/ring/subject.ts";
import { ringIn, ringNodes } from "../../trace/owners.ts";
import { drawRingSlide } from "./draw-ring-slide.ts";
import { damaged, panelsOf, unlessIn } from "./parts.ts";
import { type RingDetails, ringDetailsSchema } from "./ring-details.ts";
import { barsOf, rowsOf } from "./ring-rows.ts";

export const ringPicture: AddedPicture = (eventLog, slide) => {
  const { data: details } = ringDetailsSchema.safeParse(slide.details);
  if (details === undefined) return damaged;
  const model = modelAt(eventLog, slide.at);
  const subject = subjectIn(model, details);
  if (subject === null) return "The ring cannot be drawn: this recording has none at that moment.";
  const { progress, isCountable = false } = details;
  const [fact, consequence] = slideHeadlineOf(subject, model);
  const drawn = {
    subject,
    progress,
    sentences: [unlessIn(slide.caption, fact), consequence] as const,
    middle:
      progress?.lines.map((text, index) => ({ text, isHighlighted: index === 0 })) ??
      middleOf(subject, isCountable),
    bars: progress?.bars ?? barsOf(subject),
    rows: rowsOf(subject),
    toneOf: (node: string) => nodeTone(node, eventLog.lanes),
  };
  const description = [
    "The hash ring.",
    fact,
    consequence,
    `${drawn.middle.map(({ text }) => text).join(" ")}.`,
    ...drawn.bars.map(({ name, text }) => `${name}: ${text}.`),
    ...drawn.rows.map(({ node, text, trouble }) => `${node}: ${[text, trouble].filter(Boolean).join(", ")}.`),
    ...(progress?.notes ?? []),
  ];
  return panelsOf(description, (builder) => drawRingSlide(builder, drawn));
};

export const detachRing: Detach = (eventLog, slide) => {
  const { data: details } = ringDetailsSchema.safeParse(slide.details);
  if (details === undefined) return {};
  // The walk from a key is drawn without the other keys.
  if (details.key?.isStrong === false && details.change === undefined) return { keys: [details.key.key] };
  const positions = details.positions ?? positionsOf(storedKeys(modelAt(eventLog, slide.at)));
  return { details: { ...details, positions }, keys: details.key ? [details.key.key] : [] };
};

function subjectIn(model: SessionModel, details: RingDetails): RingSubject | null {
  const { virtualNodes, key, change, others, active = null } = details;
  const cluster = model.replication;
  if (cluster === null || cluster.n < 1 || ringNodes(model).length === 0) return null;
  const ring = ringIn(model, virtualNodes);
  const keys = storedKeys(model);
  const positions = details.positions ?? positionsOf(keys);
  const zones = new Map(Object.entries(key?.zones ?? {}));
  const topic =
    change === undefined
      ? key && keyTopic({ ...key, key: asKey(key.key), copies: key }, ring, cluster, keys, zones)
      : changeTopic(change, ringIn(model, virtualNodes, others), positions, cluster.n);
  return topic === null
    ? null
    : ringSubject(model, ring, topic ?? { kind: "nodes" }, { positions, active, isLarge: false });
}
