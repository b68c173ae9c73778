/** What a slide shows of the cluster map. It comes from the same model as the map in the window. */
import { z } from "zod";
import type { AddedSlide } from "../../../../contract/added-slides.ts";
import type { LinkSettings } from "../../../../contract/state.ts";
import { asKey, asNodeId } from "../../../../ids.ts";
import { pairName } from "../../../../lab/network/partition.ts";
import { counted } from "../../../../text/phrases.ts";
import { duration } from "../../../../text/time.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { standingFaults } from "../../../../trace/faults/in-force.ts";
import { nodesLabel, statusLabel } from "../../../../trace/faults/labels.ts";
import { modelAt } from "../../../../trace/state/model.ts";
import { zonesOf } from "../../../../trace/zones.ts";
import { settingTexts } from "../../../cluster/link-texts.ts";
import { blockedPairs, settingsOf, zoneLatencyAt } from "../../../cluster/network.ts";
import { doubtedAmong, factsOf, type NodeFacts } from "../../../cluster/node-facts.ts";
import { diskFaultsOf, wrongClocksOf } from "../../../cluster/node-faults.ts";
import { shownKey } from "../../../cluster/shown-key.ts";
import { describeSides, mainSideFirst, pairsOf, sidesOf } from "../../../cluster/sides.ts";
import { allValueTones } from "../../../story/tones.ts";

const words = z.string().max(1_000);
const tone = z.enum(allValueTones);

const chipSchema = z.object({
  kind: z.enum(["value", "count", "deleted", "nothing"]),
  text: words,
  tone,
  keptFor: z.array(words).readonly().exactOptional(),
  isLogged: z.literal(true).exactOptional(),
});

/** What only the window knows. */
export const clusterDetailsSchema = z.object({
  /** What the kind of node says about each node, such as the role of a real server. */
  marks: z
    .array(
      z.object({
        node: words,
        label: z.object({ kind: z.literal("value"), text: words, tone }).optional(),
        isTraitor: z.boolean().exactOptional(),
        isLeader: z.boolean().exactOptional(),
        warnings: z.array(words).readonly().exactOptional(),
      }),
    )
    .optional(),
  /** The values. Once the session is long, they may have been written before the part that holds the moment. */
  holds: z
    .array(z.object({ node: words, key: z.number().int().min(0), values: z.array(chipSchema).readonly() }))
    .optional(),
  /** The sentences of the kind of node, such as what the loss of a zone means. */
  remark: words.optional(),
  /** The selected link. */
  link: z.tuple([words, words]).optional(),
});

export type ClusterDetails = z.infer<typeof clusterDetailsSchema>;

/** A link with a fault that no line between sides stands for. */
export interface FaultyLink {
  readonly from: string;
  readonly to: string;
  readonly isBothWays: boolean;
  readonly isBlocked: boolean;
  /** "blocked", "200 ms, 10 % lost". */
  readonly text: string;
}

export interface ClusterScene {
  readonly nodes: readonly NodeFacts[];
  readonly sides: readonly (readonly string[])[];
  readonly links: readonly FaultyLink[];
  readonly keys: readonly string[];
  readonly doubted: ReadonlySet<string>;
  readonly selected: readonly string[];
  /** What is wrong, in one line. */
  readonly headline: string;
  readonly remark: string;
}

function faultyLinks(side: readonly string[], settings: ReadonlyMap<string, LinkSettings>): FaultyLink[] {
  const linkOf = (from: string, to: string): FaultyLink[] => {
    const own = settings.get(pairName(from, to));
    const text = own === undefined ? "" : own.blocked ? "blocked" : settingTexts(own).join(", ");
    return text === "" ? [] : [{ from, to, text, isBlocked: own!.blocked, isBothWays: false }];
  };
  return pairsOf(side).flatMap(({ a, b }) => {
    const both = [...linkOf(a, b), ...linkOf(b, a)];
    return both.length === 2 && both[0]!.text === both[1]!.text ? [{ ...both[0]!, isBothWays: true }] : both;
  });
}

function headlineOf(nodes: readonly NodeFacts[], sides: string | null, links: readonly FaultyLink[]): string {
  const halted = Map.groupBy(
    nodes.filter(({ status }) => status !== "running"),
    ({ status }) => status,
  );
  const pairs = new Set(links.map(({ from, to }) => [from, to].sort().join()));
  const faults = [
    ...(sides === null ? [] : [sides]),
    ...[...halted].map(
      ([status, own]) => `${nodesLabel(own.map(({ node }) => node))} ${statusLabel(status)}`,
    ),
    ...(pairs.size === 0 ? [] : [`${counted(pairs.size, "link")} with faults`]),
  ];
  return `${counted(nodes.length, "node")}: ${faults.join("; ") || "all running and connected"}`;
}

/** Null before the first node. */
export function clusterSceneOf(
  eventLog: EventLog,
  slide: Pick<AddedSlide, "at" | "keys" | "subject" | "node" | "seenBy">,
  { marks = [], holds, remark, link }: ClusterDetails,
): ClusterScene | null {
  const { at, subject, keys: named = subject === undefined ? [] : [subject] } = slide;
  const faults = standingFaults(eventLog, at);
  const [model, zones, clocks] = [modelAt(eventLog, at), zonesOf(eventLog), wrongClocksOf(faults)];
  const keys = named.map(({ key }) => key);
  const copies = (holds === undefined ? named : []).map(({ key, isStrong }) =>
    shownKey(eventLog, model, at, { key: asKey(key), isStrong }),
  );
  const seenBy = slide.seenBy === undefined ? null : asNodeId(slide.seenBy);
  const nodes = factsOf(model, copies, diskFaultsOf(faults), seenBy).map((facts): NodeFacts => ({
    ...facts,
    ...marks.find(({ node }) => node === facts.node),
    node: facts.node,
    zone: zones.get(facts.node),
    wrongClock: clocks.get(facts.node),
    ...(holds && {
      holds: holds.flatMap(({ node, key, values }) =>
        node === facts.node ? { key: keys[key] ?? "", values } : [],
      ),
    }),
  }));
  if (nodes.length === 0) return null;
  const zoneOf = new Map(
    nodes.flatMap(({ node, zone }) => (zone === undefined ? [] : [[node, zone] as const])),
  );
  const settings = settingsOf(model);
  const sides = mainSideFirst(
    sidesOf(
      nodes.map(({ node }) => node),
      blockedPairs(settings),
    ),
    zoneOf,
    model.partition?.zone,
  );
  const links = sides.flatMap((side) => faultyLinks(side, settings));
  const places = new Map(sides.flatMap((own, side) => own.map((node) => [node, { side }] as const)));
  const latencyMs = zoneOf.size === 0 ? 0 : zoneLatencyAt(eventLog, at);
  const remarks = [
    nodes.some(({ holds: own, label }) => own.length > 0 && label === undefined) &&
      keys.length === 1 &&
      `Beside each replica is its value of ${keys[0]}.`,
    seenBy !== null && model.beliefs.has(seenBy) && `The beliefs are those of ${seenBy}.`,
    latencyMs > 0 && `Latency between zones: ${duration(latencyMs)}.`,
  ];
  return {
    nodes,
    sides,
    links,
    keys,
    doubted: doubtedAmong(nodes, { places }, (node) => node === slide.node),
    selected: link ?? (slide.node === undefined ? [] : [slide.node]),
    headline: headlineOf(nodes, describeSides(sides, zoneOf), links),
    remark: [remark, ...remarks].filter(Boolean).join(" "),
  };
}
