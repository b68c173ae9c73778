/** Works out what the ring shows from the cursor, the selection and the lesson. */
import { useMemo, useState } from "react";
import { asKey, type Key } from "../../../../shared/ids.ts";
import { isStrongKey } from "../../../../shared/kinds/store/replication/strong-settings.ts";
import { Ring } from "../../../../shared/kinds/store/ring/ring.ts";
import { ringKeyOf } from "../../../../shared/kinds/store/strong/charter.ts";
import type { SessionModel } from "../../../../shared/trace/model.ts";
import type { Replication } from "../../../../shared/kinds/store/trace/fold.ts";
import { groupsOf } from "../../../../shared/kinds/store/trace/raft/groups.ts";
import { useSubject } from "../../../base/subject.ts";
import { isHalted, shownNodes } from "../../../base/nodes.ts";
import { usePointed } from "../../../base/pointed.ts";
import { useLab } from "../../../base/store.ts";
import { useCopies } from "../../../cluster/use-copies.ts";
import { changeAt, type RingChange } from "./change.ts";
import { arcsOf, movesBetween, sharesOf, walk } from "../../../../shared/kinds/store/ring/arcs.ts";
import { keysToCount, positionsOf, previewOf } from "./preview.ts";
import type { ChangeTopic, KeyTopic, RingSubject } from "./subject.ts";

/** What somebody has asked for with the controls of the large view. */
export interface Asked {
  readonly places: number;
  readonly key: string | null;
  readonly preview: RingChange | null;
  readonly pointed: string | null;
}

/** How long a join or leave stays in the picture. The large view leaves time to try the slider on it. */
const recentMs = { small: 15_000, large: 60_000 };

interface Shown {
  readonly subject: RingSubject;
  /** The walk from the followed key, also when the picture is about something else. */
  readonly followed: KeyTopic | null;
  readonly seen: readonly Key[];
}

/** `asked` is null in the small view. */
export function useRingSubject(model: SessionModel, cluster: Replication, asked: Asked | null): Shown {
  const nodes = shownNodes(model);
  const present = Ring.of(
    nodes.map(({ node }) => node),
    asked?.places ?? cluster.virtualNodes,
  );
  const selected = useLab(({ selection }) => (selection?.kind === "node" ? selection.node : null));
  const seen = useSeenKeys(model);
  const positions = useMemo(() => positionsOf(seen), [seen]);
  const { followed, isStrong } = useWalk(model, cluster, present, asked?.key ?? null);
  const change = useChange(model, asked);
  const changed = useChangeTopic(present, change, positions, cluster.n);
  const ring = changed === null ? present : present.with(changed.change.node);
  const shares = useMemo(() => sharesOf(arcsOf(ring.points)), [ring]);
  const ofKey = followed !== null && isStrong ? ({ kind: "strong", key: followed.key } as const) : followed;
  const topic = changed ?? ofKey ?? { kind: "nodes" };
  const unwritten = () => (asked === null ? [] : keysToCount([]).drawn);
  const groups = asked !== null || topic.kind === "strong" ? groupsOf(model) : [];
  const subject: RingSubject = {
    ring,
    topic,
    shares,
    down: new Map(nodes.filter(({ status }) => isHalted(status)).map(({ node, status }) => [node, status])),
    active: asked?.pointed ?? (selected !== null && shares.has(selected) ? selected : null),
    dots: changed?.keys.drawn ?? (positions.length > 0 ? positions : unwritten()),
    leaders: groups.map(({ number, leader }) => ({
      group: number,
      position: ring.position(ringKeyOf(number)),
      node: leader?.node ?? null,
    })),
  };
  return { subject, followed, seen };
}

function useWalk(model: SessionModel, cluster: Replication, ring: Ring, typed: string | null) {
  const followedKey = useSubject().key;
  const key = typed ?? followedKey;
  const [versions] = useCopies(model, followedKey !== null && key === followedKey ? [followedKey] : []);
  if (key === null) return { followed: null, isStrong: false };
  // The nodes that really keep a hint say nothing about a ring with other places.
  const hints = ring.virtualNodes === cluster.virtualNodes ? (versions?.copies.hints ?? []) : [];
  const fallbacks = hints.map(({ holder }) => holder).filter((holder) => ring.nodes.includes(holder));
  const position = ring.position(asKey(key));
  const followed: KeyTopic = {
    kind: "key",
    key,
    position,
    steps: walk(ring.points, position, cluster.n, fallbacks),
  };
  return { followed, isStrong: isStrongKey(cluster.consistency, key) || versions?.isStrong === true };
}

/** A key that somebody has selected or typed goes before a join that merely happened. */
function useChange(model: SessionModel, asked: Asked | null): RingChange | null {
  const history = useLab((state) => state.history);
  const about = usePointed(({ show }) => (show?.panel === "ring" ? (show.about ?? null) : null));
  const isKeySelected = useLab(
    ({ selection }) =>
      selection?.kind === "key" ||
      (selection?.kind === "event" && history.event(selection.id)?.key !== undefined),
  );
  if (asked?.preview) return asked.preview;
  if (isKeySelected || (asked?.key ?? null) !== null) return null;
  const taught = about === null ? undefined : model.nodes.get(about);
  if (taught !== undefined)
    return { kind: taught.status === "removed" ? "leave" : "join", node: taught.node, isPreview: false };
  return changeAt(history.lab, model, asked === null ? recentMs.small : recentMs.large);
}

function useChangeTopic(
  present: Ring,
  change: RingChange | null,
  positions: readonly number[],
  n: number,
): ChangeTopic | null {
  const { kind, node, isPreview = false } = change ?? {};
  return useMemo(() => {
    if (kind === undefined || node === undefined) return null;
    const [within, without] = [present.with(node), present.without(node)];
    if (without.nodes.length === 0) return null;
    const [before, after] = kind === "join" ? [without, within] : [within, without];
    const keys = keysToCount(positions);
    const moves = movesBetween(before.points, after.points);
    const preview = previewOf(keys.all, before, after, n);
    return { kind: "change", change: { kind, node, isPreview }, before, after, moves, keys, preview };
  }, [present, kind, node, isPreview, positions, n]);
}

/** Most keys that are counted. More would have to be hashed again each time and would give the same result. */
const keysMax = 5_000;

/** The keys of the session. Returns the same list until there is a new key. */
function useSeenKeys(model: SessionModel): readonly Key[] {
  const [kept, setKept] = useState<readonly Key[]>([]);
  // Keys are only ever added, unless the cursor moves. So the number and the last key show whether the list changed.
  const count = Math.min(model.keys.size, keysMax);
  if (kept.length === count && (count === 0 || model.keys.has(kept.at(-1)!))) return kept;
  const seen = [...model.keys.keys().take(count)];
  setKept(seen);
  return seen;
}
