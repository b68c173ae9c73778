/** The cluster picture: the nodes, what they hold of the followed key, and the faults of the network. */
import { Network } from "lucide-react";
import { type ComponentProps, useMemo, useRef, useState } from "react";
import { modelAt, type SessionModel } from "../../shared/trace/state/model.ts";
import { duration } from "../../shared/text/time.ts";
import { zoneMenu } from "../actions/zone-entries.ts";
import { act, linkRefusal } from "../actions/act.ts";
import { perspectiveItem } from "../actions/perspective.ts";
import { diskFaultsOf, wrongClocksOf } from "../../shared/pictures/cluster/node-faults.ts";
import { useFaults } from "../actions/use-faults.ts";
import { colourOf } from "../base/colours.ts";
import { useRefusal } from "../base/joined.ts";
import { kindIn } from "../base/kind-views.ts";
import { shownNodes, useNames } from "../base/nodes.ts";
import { usePointed } from "../base/pointed.ts";
import { select, showsMembership, useLab } from "../base/store.ts";
import { Aloud } from "../base/ui/aloud.tsx";
import { EmptyState } from "../base/ui/empty-state.tsx";
import { ContextMenu, Menu, type MenuEntry } from "../base/ui/menu.tsx";
import { NoCluster } from "../base/ui/no-cluster.tsx";
import { tellProblem } from "../base/ui/refusal.tsx";
import { type Size, useSize } from "../base/ui/use-size.ts";
import { useLateSelection } from "../base/use-late-selection.ts";
import { useMoment } from "../base/use-moment.ts";
import { useSteadyModel } from "../base/use-steady-model.ts";
import styles from "./cluster-map.module.css";
import { mainSideFirst, sidesOf } from "../../shared/pictures/cluster/sides.ts";
import { crossedPairs, cutCalls, type CutPlan, describeCut, planCut } from "./cut.ts";
import { describeLink } from "./describe-link.ts";
import { heldText, useHeld } from "./held.ts";
import { LinkDialog } from "./link-form.tsx";
import { mapCaption } from "./map-caption.ts";
import { MapDrawing } from "./map-drawing.tsx";
import { onMapKey } from "./map-keys.ts";
import { layoutMap, type MapLayout } from "./map-layout.ts";
import { backgroundEntries, linkEntries, nodeEntries } from "./map-menu.ts";
import { MessageDots } from "./message-dots.tsx";
import { blockedPairs, settingsOf } from "../../shared/pictures/cluster/network.ts";
import {
  describeNode,
  doubtedAmong,
  factsOf,
  type NodeFacts,
} from "../../shared/pictures/cluster/node-facts.ts";
import { placeMapLabels, usualValue } from "./place-map-labels.ts";
import { type ShownLink, shownLinks } from "./shown-links.ts";
import { useClusterSource } from "./slide-source.ts";
import { useCopies, useShownKeys } from "./use-copies.ts";
import { type Gesture, type Target, useMapGesture } from "./use-map-gesture.ts";
import { describeCount, useNews } from "./use-news.ts";
import type { ValueChip } from "../../shared/pictures/cluster/value-chips.ts";
import { shownZones } from "./shown-zones.ts";
import { zoneLatencyAt } from "../../shared/pictures/cluster/network.ts";
import { useZoneSentence, useZonesOf } from "./use-zones.ts";
import { endsForStroke, layoutZones } from "./zone-layout.ts";
import { sentenceEms, ZoneSentence } from "./zone-sentence.tsx";

export function ClusterMap({ isLarge = false }: { readonly isLarge?: boolean }) {
  const [box, size] = useSize<HTMLDivElement>();
  const present = useSteadyModel();
  // The map shows the same moment as the kind's own views.
  const { eventLog, upTo } = useMoment();
  const isAtStep = typeof upTo === "object" && upTo !== null;
  const model = isAtStep ? modelAt(eventLog, upTo.at) : present;
  const hasNodes = shownNodes(model).length > 0;
  return (
    <div ref={box} className={styles["map"]}>
      {size !== null && hasNodes && <Picture whole={size} model={model} isLarge={isLarge} />}
      {!hasNodes && (
        <EmptyState icon={Network} title="The nodes and their links appear here">
          <NoCluster>
            Start a cluster from the cluster menu; draw a line across the links to block them.
          </NoCluster>
        </EmptyState>
      )}
    </div>
  );
}

/** The height of the caption, in em, and with the usual value above it. */
const captionEms = { alone: 2, withValue: 3.5 };

/** In a picture that is lower than this, in em, the sentence about zones takes the place of the usual caption. */
const lowEms = 19;

function Picture(props: { readonly whole: Size; readonly model: SessionModel; readonly isLarge: boolean }) {
  const { whole, model, isLarge } = props;
  const stage = useRef<HTMLDivElement>(null);
  const selection = useLateSelection();
  const isLive = useLab((state) => state.mode.kind === "live");
  const seenBy = useLab((state) => state.seenBy);
  const [entries, setEntries] = useState<readonly MenuEntry[]>([]);
  const [dialog, setDialog] = useState<{ readonly from: string; readonly to: string } | null>(null);
  const copies = useCopies(model, useShownKeys());
  const { eventLog, upTo } = useMoment();
  const held = useHeld(model.at);
  const { map } = kindIn(eventLog);
  const marksOf = map?.marksAt({ eventLog, at: model.at, upTo, held });
  const inForce = useFaults();
  const wrongClocks = wrongClocksOf(inForce);
  const names = useNames(shownNodes(model));
  const zoneOf = useZonesOf(eventLog, names);
  const nodes = factsOf(model, copies, diskFaultsOf(inForce), seenBy).map((facts) => ({
    ...facts,
    zone: zoneOf.get(facts.node),
    wrongClock: wrongClocks.get(facts.node),
    ...marksOf?.(facts),
  }));
  const alarm = map?.alarmOf?.(nodes) ?? null;
  const news = useNews(model);
  const settings = settingsOf(model);
  const blocked = blockedPairs(settings);
  const sides = mainSideFirst(sidesOf(names, blocked), zoneOf, model.partition?.zone);
  const sentence = useZoneSentence(eventLog, model, zoneOf, sides);
  const captions = usualValue(nodes) === null ? captionEms.alone : captionEms.withValue;
  const isLow = sentence !== null && whole.height < lowEms * whole.em && captions === captionEms.alone;
  const bottom = isLow ? 0.2 : captions - 0.3;
  const below = sentence === null ? captions : bottom + sentenceEms(whole);
  const size = useMemo(
    () => ({ ...whole, height: Math.max(0, whole.height - below * whole.em) }),
    [whole, below],
  );
  const layout = useLayout(names, sides, zoneOf, size, Math.max(1, copies.length));
  const latencyMs = zoneLatencyAt(eventLog, model.at);
  const zones = shownZones(layout, nodes, latencyMs);
  const links = shownLinks(nodes, layout, settings, selection);
  useClusterSource({ model, nodes, keys: copies, marksOf, remarks: [alarm, sentence] });
  const refusal = useRefusal("links.set");
  const openLink = (from: string, to: string) => {
    const problem = linkRefusal(from);
    if (problem === null) setDialog({ from, to });
    else tellProblem(problem);
  };

  const gesture = useMapGesture(stage, isLive, {
    done(last) {
      if (last.kind === "stroke") void act(cutCalls(planOf(last, layout, blocked), zoneOf));
      else if (last.over !== null) openLink(last.from, last.over);
    },
    clicked: choose,
    menu(target) {
      if (target.node === null) choose(target);
      if (!isLive) setEntries((target.node === null ? names : [target.node]).map(perspectiveItem));
      else if (target.node !== null) setEntries(nodeEntries(target.node, nodes, openLink));
      else if (target.link !== null) setEntries(linkEntries(target.link.from, target.link.to, openLink));
      else if (target.zone !== undefined) setEntries(zoneMenu(target.zone));
      else setEntries(backgroundEntries());
    },
  });

  function choose({ node, link }: Target) {
    if (node !== null) select({ kind: "node", node });
    else if (link !== null) select({ kind: "link", ...link });
    else if (selection?.kind === "node" || selection?.kind === "link") select(null);
  }

  const plan = planOf(gesture, layout, blocked);
  const chosen = nodes.find(({ node }) => selection?.kind === "node" && selection.node === node);
  const selected = chosen?.node ?? null;
  const current = chosen ?? nodes[0]!;
  const doubted = useDoubted(nodes, layout, selected, isLarge);
  const placed = placeMapLabels({
    nodes,
    links,
    layout,
    zones,
    size,
    doubted,
    keys: copies,
    heldIn: (isChosen) => heldText(held, isChosen),
  });
  const oneControl: ComponentProps<"div"> = {
    role: "application",
    tabIndex: 0,
    "aria-label": `Nodes: arrow keys select one${isLive ? ", Enter opens its menu" : ""}`,
    onKeyDown: (event) => onMapKey(event, names, current.node, isLive),
  };
  const drawing = (
    <div
      ref={stage}
      className={styles["stage"]}
      data-stage
      data-drawing={gesture?.kind}
      {...(!isLarge && oneControl)}
    >
      <MapDrawing
        {...{ model, nodes, links, layout, zones, size, selected, gesture, placed, doubted }}
        current={isLarge ? null : current.node}
        heard={news === null ? null : new Set([news.about, ...news.heard.map(({ node }) => node)])}
        crossed={plan.kind === "nothing" || refusal !== null ? [] : plan.pairs}
      />
      {isLarge && <MapButtons {...{ nodes, layout, selected, isLive }} current={current.node} />}
      <MessageDots layout={layout} size={size} />
    </div>
  );
  const { folded, usual } = placed;
  const room = { ...size, width: size.width - (folded.length > 0 ? foldEms * size.em : 0) };
  const advice = isLive && refusal === null && nodes.length > 1 ? "Drag across links to block them" : "";
  const plain = isLow ? "" : mapCaption(copies, sides, links, room, zoneOf) || advice;
  const usualCaption = news === null ? plain : describeCount(news);
  const resting = seenBy !== null && model.beliefs.has(seenBy) ? `Beliefs of ${seenBy}` : usualCaption;
  const isBusy = gesture !== null || alarm !== null || resting !== "";

  return (
    <>
      <ContextMenu entries={entries}>{drawing}</ContextMenu>
      {sentence !== null && !(isLow && isBusy) && (
        <ZoneSentence
          text={sentence}
          {...{ whole, bottom }}
          right={isLow && folded.length > 0 ? foldEms : 0}
        />
      )}
      {usual !== null && <UsualValue chip={usual} />}
      <p className={styles["caption"]} data-drawing={gesture?.kind}>
        {gesture === null && folded.length > 0 && <FoldedLabels nodes={folded} />}
        <span aria-live="polite">
          {gesture !== null && (refusal ?? gestureCaption(gesture, plan, zoneOf))}
        </span>
        {gesture === null && (alarm === null ? resting : <b className={styles["down"]}>{alarm}</b>)}
      </p>
      <SpokenPicture nodes={isLarge ? [] : nodes} links={links} current={current} latencyMs={latencyMs} />
      {dialog !== null && <LinkDialog {...dialog} settings={settings} onClose={() => setDialog(null)} />}
    </>
  );
}

/** The small map shows beliefs only in a perspective, and in a lesson about them. */
function useDoubted(
  nodes: readonly NodeFacts[],
  layout: MapLayout,
  selected: string | null,
  isLarge: boolean,
) {
  const isDetailed = useLab(showsMembership);
  const isTaught = usePointed(({ show }) => show?.panel === "members");
  const shown = isLarge || isTaught ? nodes : nodes.filter(({ belief }) => belief !== undefined);
  return doubtedAmong(shown, layout, (node) => isDetailed || isTaught || node === selected);
}

/** The same layout as long as the sides are the same. */
function useLayout(
  names: readonly string[],
  sides: readonly (readonly string[])[],
  zones: ReadonlyMap<string, string>,
  size: Size,
  rows: number,
) {
  const text = JSON.stringify(sides);
  return useMemo(() => {
    const kept = JSON.parse(text) as string[][];
    return (
      (zones.size > 0 ? layoutZones(names, kept, zones, size, rows) : null) ??
      layoutMap(names, kept, size, rows)
    );
  }, [names, text, zones, size, rows]);
}

const spokenLinksMax = 20;

/** The picture for screen readers. The node that the arrow keys have reached is announced while it has the focus. */
function SpokenPicture(props: {
  readonly nodes: readonly NodeFacts[];
  readonly links: readonly ShownLink[];
  readonly current: NodeFacts;
  readonly latencyMs: number;
}) {
  const faults = props.links
    .filter(({ isHighlighted }) => isHighlighted)
    .slice(0, spokenLinksMax)
    .flatMap(({ a, b, there, back }) => [
      there && describeLink(a, b, there, null),
      back && describeLink(b, a, back, null),
    ]);
  const latency = props.latencyMs > 0 ? `Latency between zones: ${duration(props.latencyMs)}` : undefined;
  const sentences = [...props.nodes.map(describeNode), latency, ...faults].filter(
    (text) => text !== undefined,
  );
  return (
    <Aloud>
      {sentences.map((text) => (
        <span key={text}>{`${text}. `}</span>
      ))}
      {props.nodes.length > 0 && (
        <output>
          <span className={styles["announced"]}>{describeNode(props.current)}</span>
        </output>
      )}
    </Aloud>
  );
}

function planOf(gesture: Gesture | null, layout: MapLayout, blocked: ReadonlySet<string>): CutPlan {
  if (gesture?.kind !== "stroke") return { kind: "nothing" };
  return planCut(
    [...layout.places.keys()],
    crossedPairs(gesture.points, endsForStroke(layout, gesture.points)),
    blocked,
  );
}

function gestureCaption(gesture: Gesture, plan: CutPlan, zones: ReadonlyMap<string, string>): string {
  if (gesture.kind === "stroke") return describeCut(plan, zones);
  return gesture.over === null
    ? "Drop on another node to set the link between them."
    : `Set the link from ${gesture.from} to ${gesture.over}`;
}

/** The buttons of the large cluster picture: a round one over each disc. One of them can be reached with Tab. */
function MapButtons(props: {
  readonly nodes: readonly NodeFacts[];
  readonly layout: MapLayout;
  readonly selected: string | null;
  readonly current: string;
  readonly isLive: boolean;
}) {
  const { nodes, layout, selected, current, isLive } = props;
  const side = layout.radius * 2.2;
  return nodes.map((facts) => {
    const { node } = facts;
    const place = layout.places.get(node)!;
    return (
      <button
        key={node}
        type="button"
        data-node={node}
        className={styles["button"]}
        style={{ left: place.x - side / 2, top: place.y - side / 2, width: side, height: side }}
        title={describeNode(facts)}
        aria-label={describeNode(facts)}
        aria-pressed={selected === node}
        aria-haspopup={isLive ? "menu" : undefined}
        tabIndex={current === node ? 0 : -1}
        onKeyDown={(event) => onMapKey(event, [...layout.places.keys()], node, isLive)}
      />
    );
  });
}

/** The value that most nodes hold, which their labels leave out. */
function UsualValue({ chip }: { readonly chip: ValueChip }) {
  const { strong, soft } = colourOf(chip.tone);
  return (
    <p className={styles["usual"]}>
      <b style={{ color: strong, background: soft }}>{chip.text}</b> unless another value is shown
    </p>
  );
}

/** The room that its button takes from the caption, in em. */
const foldEms = 5;

/** The labels for which there is no room. */
function FoldedLabels({ nodes }: { readonly nodes: readonly NodeFacts[] }) {
  const entries = nodes.map((facts) => ({
    label: describeNode(facts),
    run: () => select({ kind: "node", node: facts.node }),
  }));
  return (
    <Menu entries={entries}>
      <button type="button" className={styles["folded"]} title="Labels that have no room in the picture">
        {nodes.length} more…
      </button>
    </Menu>
  );
}
