/** Puts the views' pure parts together as the window does, at the sizes that they have in one of 1366 × 768. */
import { diskFaultsOf } from "../../../../shared/pictures/cluster/node-faults.ts";
import { standingFaults } from "../../../../shared/trace/faults/in-force.ts";
import { type ShownKey, shownKey } from "../../../../shared/pictures/cluster/shown-key.ts";
import { sidesOf } from "../../../../shared/pictures/cluster/sides.ts";
import type { Extent } from "../../../../renderer/cluster/labels.ts";
import { layoutMap, type MapLayout } from "../../../../renderer/cluster/map-layout.ts";
import { blockedPairs, settingsOf } from "../../../../shared/pictures/cluster/network.ts";
import { doubtedAmong, factsOf, type NodeFacts } from "../../../../shared/pictures/cluster/node-facts.ts";
import { placeMapLabels, usualValue } from "../../../../renderer/cluster/place-map-labels.ts";
import { shownLinks } from "../../../../renderer/cluster/shown-links.ts";
import { keyState } from "../../../../renderer/inspector/key-state.ts";
import { layoutOf } from "../../../../renderer/kinds/store/merkle/layout.ts";
import { descentOf, sceneOf } from "../../../../renderer/kinds/store/merkle/scene.ts";
import { comparedIn } from "../../../../renderer/kinds/store/merkle/value-box.ts";
import { columnsOf } from "../../../../shared/kinds/store/pictures/raft/cells.ts";
import { headlineOf } from "../../../../shared/kinds/store/pictures/ring/captions.ts";
import { changeAt } from "../../../../renderer/kinds/store/ring/change.ts";
import { positionsOf } from "../../../../shared/kinds/store/pictures/ring/preview.ts";
import { sceneOf as ringScene } from "../../../../renderer/kinds/store/ring/scene.ts";
import {
  changeTopic,
  keyTopic,
  ringSubject,
  storedKeys,
} from "../../../../shared/kinds/store/pictures/ring/subject.ts";
import type { Note } from "../../../../renderer/kinds/store/ring/track.ts";
import { zonesOf } from "../../../../shared/trace/zones.ts";
import { dottedCopiesAt } from "../../../../shared/kinds/store/trace/replicas/key-history.ts";
import { focusAt } from "../../../../shared/kinds/store/trace/divergence/focus.ts";
import { withHashes } from "../../../../shared/kinds/store/trace/divergence/hashes.ts";
import { ringIn } from "../../../../shared/kinds/store/trace/owners.ts";
import { groupsOf } from "../../../../shared/kinds/store/trace/raft/groups.ts";
import { markedEntries, marksIn } from "../../../../shared/kinds/store/trace/raft/marked.ts";
import { changesUntil } from "../../../../shared/kinds/store/trace/ring/changes.ts";
import type { EventLog } from "../../../../shared/trace/event-log.ts";
import { modelAt, type SessionModel } from "../../../../shared/trace/state/model.ts";
import type { Subject } from "../../../../shared/trace/search/subject.ts";
import type { Drawing, Holding, Seen } from "./types.ts";

const em = 13;
const sizes = (small: [number, number], large: [number, number]) =>
  [small, large].map(([width, height], index) => ({ width, height, em, isLarge: index === 1 }));
const boundsOf = ({ width, height }: Extent) => ({ x: width / 2, y: height / 2, width, height });
const textsOf = (values: readonly { readonly text: string }[]) => values.map(({ text }) => text);
const withoutNothing = (texts: readonly string[]) => texts.filter((text) => text !== "nothing");

interface Moment {
  readonly eventLog: EventLog;
  readonly model: SessionModel;
  readonly at: number;
  readonly shown: ShownKey | null;
}

export function see(eventLog: EventLog, subject: Subject, at: number): Seen {
  const { key, isStrong } = subject;
  const model = modelAt(eventLog, at);
  const shown = key === null ? null : shownKey(eventLog, model, at, { key, isStrong });
  const moment = { eventLog, model, at, shown };
  const keys = shown === null ? [] : [shown];
  const nodes = factsOf(model, keys, diskFaultsOf(standingFaults(eventLog, at)));
  const ring = seeRing(moment);
  const diff = shown?.isStrong === true ? null : seeDiff(moment);
  const [group] = groupsOf(model);
  const marked = markedEntries(eventLog, subject, at);
  const columns = columnsOf(
    group?.members ?? [],
    9,
    marked.map(({ index }) => index),
  );
  const inspected = shown === null ? [] : keyState(eventLog, shown).holdings;
  return {
    keys: { ...(ring && { ring: ring.key }), ...(diff && { "Merkle diff": diff.key }) },
    owners: {
      ring: ring?.owners ?? [],
      inspector: isStrong ? [] : inspected.filter(({ note }) => note === null).map(({ node }) => node),
    },
    leaders: {
      map: nodes.find(({ leads }) => leads !== null)?.node ?? null,
      Raft: group?.leader?.node ?? null,
    },
    holdings: [
      ...nodes.map(({ node, holds }) => {
        const chips = (holds[0]?.values ?? []).filter(({ isLogged }) => isLogged !== true);
        return {
          view: "map",
          node,
          at,
          values: withoutNothing(textsOf(chips.filter(({ keptFor }) => keptFor === undefined))),
          keptFor: chips.flatMap(({ text, keptFor = [] }) => keptFor.map((owner) => `${text} for ${owner}`)),
        };
      }),
      ...inspected.map(({ node, values }) => ({ view: "inspector", node, at, values: textsOf(values) })),
      ...(diff?.holdings ?? []),
    ],
    standIns: ring?.standIns ?? [],
    marks: (group?.members ?? []).flatMap((member) =>
      marksIn(member, marked)
        .filter((index) => columns.includes(index))
        .map((index) => `${member.node} ${index}`),
    ),
    diff,
    change: ring?.change ?? null,
    drawings: [...drawMaps(model, nodes, keys), ...(ring?.drawings ?? []), ...(diff?.drawings ?? [])],
  };
}

const layouts = new Map<string, MapLayout>();

function drawMaps(model: SessionModel, nodes: readonly NodeFacts[], keys: readonly ShownKey[]): Drawing[] {
  const names = nodes.map(({ node }) => node);
  const settings = settingsOf(model);
  const sides = sidesOf(names, blockedPairs(settings));
  const usual = usualValue(nodes)?.text;
  const wordsOf = ({ node, status, leads, holds }: NodeFacts) =>
    [status === "failed" ? "crashed" : status, leads ?? [], textsOf(holds[0]?.values ?? [])]
      .flat()
      .filter((text) => text !== "running" && text !== usual)
      .map((text) => `${node} ${text}`);
  return sizes([310, usual === undefined ? 196 : 176], [476, 604]).map((size) => {
    const name = JSON.stringify([size, sides]);
    const layout = layouts.get(name) ?? layoutMap(names, sides, size);
    layouts.set(name, layout);
    const [links, doubted] = [
      shownLinks(nodes, layout, settings, null),
      doubtedAmong(nodes, layout, () => false),
    ];
    const { labels, folded } = placeMapLabels({
      nodes,
      links,
      layout,
      size,
      doubted,
      keys,
      heldIn: () => null,
    });
    const pieces = labels.flatMap(({ node, pieces: own }) =>
      own.map(({ text, look }) => ({ node, text, whole: typeof look === "string" ? text : look.text })),
    );
    const values = pieces.filter(({ text }) => text !== "");
    return {
      name: `map of ${size.width}`,
      bounds: boundsOf(size),
      wanted: nodes.flatMap(wordsOf),
      // The large map has room for every value.
      said: [
        ...values.map(({ node, whole }) => `${node} ${whole}`),
        ...(size.isLarge ? [] : folded.flatMap(wordsOf)),
      ],
      values,
      labels: labels.map((label) => ({ ...label, text: textsOf(label.pieces).join(" ") })),
      discs: [...layout.places.values()].map((place) => ({ ...place, radius: layout.radius })),
    };
  });
}

function seeRing({ eventLog, model, shown }: Moment) {
  const cluster = model.replication!;
  const ring = ringIn(model);
  if (ring.nodes.length === 0) return null;
  const keys = storedKeys(model);
  const positions = positionsOf(keys);
  const change = changeAt(changesUntil(eventLog, model), model, 15_000);
  const topic = (shown
    ? keyTopic(shown, ring, cluster, keys, zonesOf(eventLog))
    : change && changeTopic({ ...change, isPreview: false }, ring, positions, cluster.n)) ?? {
    kind: "nodes",
  };
  const subjectIn = (isLarge: boolean) =>
    ringSubject(model, ring, topic, { positions, active: null, isLarge });
  const walked = (role: string) =>
    (topic.kind === "key" ? topic.steps : []).filter((step) => step.role === role).map(({ node }) => node);
  const drawings = sizes([342, 196], [685, 545]).map((size): Drawing => {
    const scene = ringScene(subjectIn(size.isLarge), size, size.isLarge);
    const { notes, discs } = scene.lens ?? scene.ring;
    const nameOf = ({ beside }: Note) =>
      notes.flatMap((note, index) => (note.beside === beside ? `${index} ${note.text}` : [])).join();
    const labels = scene.notes;
    const bounds = { ...size, x: size.width / 2 - scene.centre.x, y: size.height / 2 - scene.centre.y };
    return {
      name: `ring of ${size.width}`,
      bounds,
      wanted: notes.map(nameOf),
      said: labels.map(nameOf),
      values: [],
      labels,
      discs,
    };
  });
  return {
    key: "key" in topic ? topic.key : null,
    owners: walked("owner"),
    standIns: walked("stand-in"),
    change:
      // The ring gives no shares for a change that has not come about.
      topic.kind === "change" && topic.change.setback === undefined
        ? { node: topic.change.node, sentence: headlineOf(subjectIn(true))[1] }
        : null,
    drawings,
  };
}

function seeDiff({ eventLog, model, at, shown }: Moment) {
  const focus = focusAt(eventLog, model, at, {
    key: shown?.key ?? null,
    pair: null,
    exchange: null,
    before: null,
  });
  if (focus === null) return null;
  const { exchange, key } = focus;
  const descent = exchange && descentOf(focus, exchange, exchange.messages.length, eventLog);
  const scene = descent?.sceneAt(descent.stages) ?? sceneOf(focus, { eventLog, model, canAct: false });
  const compared =
    key === null
      ? null
      : comparedIn(eventLog, focus, key, dottedCopiesAt(eventLog, key, focus.at), shown!.copies);
  const isBefore = scene.values === "repaired" || scene.values === "travels";
  const holdings = compared?.sides.map(({ node, values }): Holding => ({
    view: "Merkle diff",
    node,
    at: isBefore ? focus.at : at,
    values: withoutNothing(textsOf(values)),
  }));
  const levels = withHashes(scene.levels, eventLog, focus.placement, focus.diff.pair, at);
  const drawings = sizes([372, 179], [719, 490]).flatMap((size): Drawing[] => {
    const { rows, values } = layoutOf({ ...scene, levels }, compared, size, size.isLarge);
    if (values === null) return [];
    const { box, place } = values;
    return [
      {
        name: `Merkle diff of ${size.width}`,
        bounds: boundsOf(size),
        wanted: [key!],
        said: [box.title],
        values: box.sides.flatMap((side) => side.values),
        labels: [{ ...place, text: box.title }, ...rows.flatMap(({ boxes }) => boxes)],
        discs: [],
      },
    ];
  });
  return {
    key: scene.values === null ? null : key,
    pair: focus.diff.pair,
    at: focus.repair?.at ?? at,
    sentences: scene.sentences,
    exchange: exchange?.id ?? null,
    offered: focus.others,
    holdings,
    drawings,
  };
}
