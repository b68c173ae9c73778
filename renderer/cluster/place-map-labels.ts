/** Places the labels of the cluster picture, and tells which nodes had no room for all that there is to say. */
import { abbreviateAll } from "../../shared/text/abbreviate.ts";
import type { Size } from "../base/ui/use-size.ts";
import { recentValues, type ShownKey } from "../../shared/pictures/cluster/shown-key.ts";
import { settingTexts } from "../../shared/pictures/cluster/link-texts.ts";
import { between, distance, type Point } from "./geometry.ts";
import { type Disc, type Wish, placeAll } from "./labels.ts";
import { along, type Route, routeOf } from "./link-route.ts";
import type { MapLayout } from "./map-layout.ts";
import type { NodeFacts } from "../../shared/pictures/cluster/node-facts.ts";
import { type Label, labelForms, labelOf, type LabelOptions } from "./node-label.ts";
import type { ShownLink } from "./shown-links.ts";
import type { ValueChip } from "../../shared/pictures/cluster/value-chips.ts";
import type { ShownZones } from "./shown-zones.ts";

interface Given {
  readonly nodes: readonly NodeFacts[];
  readonly links: readonly ShownLink[];
  readonly layout: MapLayout;
  readonly zones?: ShownZones | null;
  readonly size: Size;
  readonly keys: readonly ShownKey[];
  readonly doubted: ReadonlySet<string>;
  /** What the chosen links hold back, in words. */
  readonly heldIn: (isChosen: (from: string, to: string) => boolean) => string | null;
}

interface PlacedLabel extends Label, Point {
  readonly node: string | undefined;
  /** The point of the node, link or cut that the label is about. */
  readonly anchor: Point;
}

export interface PlacedLabels {
  readonly labels: readonly PlacedLabel[];
  /** The nodes whose labels are partial or missing. */
  readonly folded: readonly NodeFacts[];
  /** The value of all nodes without a chip, shortened. See {@link usualValue}. */
  readonly usual: ValueChip | null;
  /** Among many discs a label is near to several. */
  readonly isCrowded: boolean;
}

/** With more faulty links than this, they have no words. */
export const wordedLinksMax = 4;

const rank = ({ holds, status, isLeader, leads }: NodeFacts) =>
  status !== "running" ? 0 : holds.length > 0 || isLeader === true || leads !== null ? 1 : 2;

const fewNodes = 6;

/**
 * Where all of many nodes should hold a key, the most frequent value is said once, and only the others get chips. A
 * value that is only in a node's log always gets one.
 */
export function usualValue(nodes: readonly NodeFacts[]): ValueChip | null {
  const chips = nodes.map(({ holds }) =>
    holds.flatMap(({ values }) => values.filter((chip) => !chip.isLogged)),
  );
  if (nodes.length <= fewNodes || chips.some((own) => own.length !== 1 || own[0]!.keptFor)) return null;
  const alike = [...Map.groupBy(chips.flat(), ({ text }) => text).values()];
  return alike.sort((a, b) => b.length - a.length)[0]![0]!;
}

export function placeMapLabels(given: Given): PlacedLabels {
  const { nodes, layout, keys, doubted, zones } = given;
  const namesKeys = keys.length > 1;
  const { places, radius, em } = layout;
  const { width, height } = given.size;
  const isCrowded = nodes.length > fewNodes || radius < em * 1.2;
  const [usual, shorten] = [usualValue(nodes), shortener(given)];
  const ranked = nodes.toSorted((a, b) => rank(a) - rank(b));
  const loud = given.links.filter(({ isHighlighted }) => isHighlighted);
  const faults = loud.length <= wordedLinksMax ? loud : [];
  const ofNodes = ranked.map((facts): Wish<Label> => {
    const place = places.get(facts.node)!;
    const box = zones?.boxes.find((each) => each.nodes.includes(facts.node));
    const holds = facts.holds
      .map((hold) => ({
        ...hold,
        values: hold.values.filter(({ text, isLogged }) => isLogged || text !== usual?.text),
      }))
      .filter(({ values }) => values.length > 0);
    return {
      beside: { ...place, radius },
      towards: place.outward,
      forms: labelForms(
        { ...facts, holds },
        {
          em,
          namesKeys,
          isCrowded,
          shorten,
          showsDoubt: doubted.has(facts.node),
          isInZone: box !== undefined,
          hidesStatus: zones?.halted.has(facts.node) === true,
        },
      ),
      // Further away, a label would seem to be in another zone, or beyond the partition.
      within: box && { ...box, width: box.width + em * 1.6, height: box.height + em * 1.6 },
      reaches: isCrowded ? [1, 2.5, 4.5] : [1],
      // Among the links, a label seems to belong to them. Only many nodes need that room, and their labels have stems.
      outside:
        nodes.length > fewNodes || zones
          ? []
          : [...places.values()].filter(({ side }) => side === place.side),
    };
  });
  const avoided = [
    ...[...places.values()].map((place) => ({ ...place, radius })),
    ...layout.borders.flatMap((border) => beads({ ...border, via: between(border, 0.5) }, em * 0.35)),
    ...(zones ? [...zones.boxes.map(({ title }) => title), ...zones.latencies] : []).flatMap(
      ({ x, y, width: length }) =>
        beads({ from: { x: x - length / 2, y }, via: { x, y }, to: { x: x + length / 2, y } }, em * 0.45),
    ),
    ...faults.flatMap((link) => beads(routeOf(link, layout), em * 0.15)),
  ];
  const bounds = { x: width / 2, y: height / 2, width: width - 4, height: height - 2 };
  const wishes = [...ofNodes, ...faults.map((link) => ofLink(link, given)), ...ofBorder(given)];
  const placed = placeAll(wishes, avoided, bounds, em * 0.35);
  return {
    labels: placed.flatMap((label, index) => (label === null ? [] : { ...label, node: ranked[index]?.node })),
    folded: ranked.filter((_, index) => placed[index]?.isPartial ?? ofNodes[index]!.forms.length > 0),
    usual: usual && { ...usual, text: shorten(usual.text, 14) },
    isCrowded,
  };
}

function shortener({ nodes, keys }: Given): LabelOptions["shorten"] {
  const texts = nodes.flatMap(
    ({ holds, label }) =>
      label?.text ?? holds.flatMap(({ key, values }) => [key, ...values.map(({ text }) => text)]),
  );
  texts.push(...keys.flatMap(({ copies }) => recentValues(copies)));
  const byLength: Map<string, string>[] = [];
  return (text, lengthMax) => (byLength[lengthMax] ??= abbreviateAll(texts, lengthMax)).get(text) ?? text;
}

/** The faults of a link in a few words, one line for each. */
function faultTexts(link: ShownLink): string[] {
  const cut = link.there?.blocked === true && link.back?.blocked === true ? "blocked" : "blocked one way";
  const texts = [link.there, link.back].flatMap((settings) =>
    settings === undefined ? [] : settings.blocked ? [cut] : settingTexts(settings),
  );
  return [...new Set(texts)];
}

function ofLink(link: ShownLink, { layout, size: { width, height }, heldIn }: Given): Wish<Label> {
  const { em } = layout;
  const route = routeOf(link, layout);
  const pointAt = (share: number): Disc => ({ ...along(route, share), radius: em * 0.4 });
  const middle = pointAt(0.5);
  const look = link.there?.blocked === true || link.back?.blocked === true ? "down" : "warning";
  const held = heldIn((...ends) => ends.includes(link.a) && ends.includes(link.b));
  const rows = [...faultTexts(link), ...(held === null ? [] : [held])].map((text) => [
    { text, look } as const,
  ]);
  return {
    beside: middle,
    elsewhere: [0.35, 0.65, 0.2, 0.8].map(pointAt),
    isMinor: true,
    reaches: [1, 3],
    towards: { x: middle.x - width / 2, y: middle.y - height / 2 },
    forms:
      rows.length === 0
        ? []
        : [labelOf(rows, em), { ...labelOf(rows.slice(0, 1), em), isPartial: rows.length > 1 }],
  };
}

/** What the partition holds, near one end of its line. */
function ofBorder({ layout: { borders, places, em }, heldIn }: Given): Wish<Label>[] {
  const [border] = borders;
  const text = heldIn((from, to) => places.get(from)?.side !== places.get(to)?.side);
  if (border === undefined || text === null) return [];
  const broken = text.split(/ (?=held)/).map((word) => [{ text: word, look: "down" } as const]);
  const forms = [labelOf([[{ text, look: "down" }]], em), labelOf(broken, em)];
  return [
    {
      beside: { ...between(border, 0.92), radius: em * 0.4 },
      isMinor: true,
      towards: { x: -1, y: 0 },
      reaches: [1, 3],
      forms,
    },
  ];
}

/** A line as a row of discs, which labels avoid. */
function beads(line: Route, radius: number): Disc[] {
  const count = Math.ceil(distance(line.from, line.to) / 10);
  return Array.from({ length: count + 1 }, (_, index) => ({
    ...along(line, index / (count || 1)),
    radius,
  }));
}
