/** What the Merkle diff shows at the cursor, with a comparison slowed down so that it can be followed. */
import { useEffect, useState } from "react";
import { create } from "zustand";
import { knownTree } from "../../../../shared/kinds/store/trace/divergence/digests.ts";
import type { Focus } from "../../../../shared/kinds/store/trace/divergence/focus.ts";
import { withHashes } from "../../../../shared/kinds/store/trace/divergence/hashes.ts";
import type { Pair } from "../../../../shared/kinds/store/trace/divergence/placement.ts";
import type { TreePlace, Unknown } from "../../../../shared/kinds/store/trace/divergence/tree-diff.ts";
import { type MerkleExchange, exchangeOf } from "../../../../shared/kinds/store/trace/exchange.ts";
import type { SessionModel } from "../../../../shared/trace/state/model.ts";
import { useSubject } from "../../../base/subject.ts";
import { useLab } from "../../../base/store.ts";
import { useSteadyModel } from "../../../base/use-steady-model.ts";
import { type DiffScene, diffSceneOf, stepsOf } from "./diff-scene.ts";
import { hashedFocusAt } from "./hashed-focus.ts";
import { descentOf, type Scene, sceneOf } from "./scene.ts";

/** What a person has chosen in the large view. */
export interface Choice {
  readonly pair: Pair | null;
  readonly exchange: string | null;
  /** The number of its messages that are shown; null for all so far. */
  readonly count: number | null;
  /** The box that is open; null follows the difference. */
  readonly opened: TreePlace | null;
}

export const noChoice: Choice = { pair: null, exchange: null, count: null, opened: null };

export interface Shown {
  readonly model: SessionModel;
  readonly focus: Focus | null;
  readonly scene: Scene | null;
  /** The same scene, if it has the nodes' real hashes. Otherwise `lack` says why it has not. */
  readonly hashed: DiffScene | null;
  readonly lack: Unknown | null;
  /** The number of the comparison's messages that are shown. */
  readonly count: number;
  /** True at the present of the live lab. */
  readonly canAct: boolean;
  /** True until the picture has come to the end of its comparison. */
  readonly isComparing: boolean;
}

/** At real speed a comparison descends within milliseconds. */
const stageMs = 650;
const messageMs = 400;
/** A comparison that ended longer ago is shown by its result. */
const freshMs = 2_000;
/** Above this, the timeline needs the page's time more than this view does. */
const busyEventsPerSecond = 500;

/** It outlives the view, so that the enlarged view shows the same two replicas. */
export const useShownPair = create<{ readonly pair: Pair | null }>()(() => ({ pair: null }));

/** `hasCaption`: the view has a sentence of its own for each message. */
export function useScene(choice: Choice, hasCaption: boolean): Shown {
  const isBusy = useLab((state) => state.rates.eventsPerSecond > busyEventsPerSecond);
  const model = useSteadyModel(isBusy ? 1_000 : 250);
  const eventLog = useLab((state) => state.eventLog);
  const cursor = useLab((state) => state.cursor);
  const isLive = useLab((state) => state.mode.kind === "live");
  const isLesson = useLab((state) => state.unfolding);
  const { key } = useSubject();
  const before = useShownPair(({ pair }) => pair);
  const chosen = choice.exchange === null ? null : exchangeOf(eventLog, choice.exchange, cursor);
  const focus = hashedFocusAt(eventLog, model, cursor, { key, pair: choice.pair, exchange: chosen, before });
  const [left, right] = focus?.diff.pair ?? [];
  useEffect(() => useShownPair.setState({ pair: left && right ? [left, right] : null }), [left, right]);
  const canAct = isLive && cursor === null;
  const setting = { eventLog, model, canAct };
  const exchange = focus?.exchange ?? null;
  const chosenCount = chosen === null ? null : choice.count;
  const sent = chosenCount ?? exchange?.messages.length ?? 0;
  const hasTrees = focus?.diff.pair.every((node) => typeof knownTree(eventLog, model, node) !== "string");
  const steps = focus && exchange && hasTrees ? stepsOf(exchange, focus) : null;
  const descent = focus && exchange && !hasTrees ? descentOf(focus, exchange, sent, eventLog) : null;
  const isFresh = model.at - (exchange?.ended?.event.at ?? model.at) < freshMs;
  const stages = descent?.stages ?? Math.max(0, (steps?.length ?? 0) - 1);
  const isPaced = chosenCount === null && (canAct || isLesson);
  const stage = useStage(exchange, stages, isPaced, isFresh, hasTrees ? messageMs : stageMs);
  const count = chosenCount ?? steps?.[stage] ?? sent;
  const isComparing = exchange !== null && (exchange.ended === null || stage < stages);
  const common = { model, focus, canAct, isComparing, count };
  if (focus === null) return { ...common, scene: null, hashed: null, lack: null };
  const hashed = diffSceneOf(focus, setting, { count, opened: choice.opened, hasCaption });
  if (!("lack" in hashed)) return { ...common, scene: hashed, hashed, lack: null };
  const played = descent ?? (exchange && descentOf(focus, exchange, sent, eventLog));
  const plain = played?.sceneAt(descent === null ? played.stages : stage) ?? sceneOf(focus, setting);
  // A step back through the messages shows the moment of that message.
  const at = (chosenCount === null ? undefined : exchange?.messages[chosenCount - 1]?.send.at) ?? model.at;
  const levels = withHashes(plain.levels, eventLog, focus.placement, focus.diff.pair, at);
  return { ...common, scene: { ...plain, levels }, hashed: null, lack: hashed };
}

/** The stage that is shown. While `isPaced`, it follows a fresh comparison one stage at a time. */
function useStage(
  exchange: MerkleExchange | null,
  stages: number,
  isPaced: boolean,
  isFresh: boolean,
  everyMs: number,
): number {
  const id = exchange?.id ?? null;
  const [paced, setPaced] = useState({ id, stage: Number.POSITIVE_INFINITY });
  if (paced.id !== id) {
    const isStill = !isFresh || window.matchMedia("(prefers-reduced-motion: reduce)").matches;
    setPaced({ id, stage: isStill ? Number.POSITIVE_INFINITY : 0 });
  }
  const isBehind = paced.stage < stages;
  useEffect(() => {
    if (!isBehind) return undefined;
    const timer = setTimeout(() => setPaced({ id: paced.id, stage: paced.stage + 1 }), everyMs);
    return () => clearTimeout(timer);
  }, [isBehind, paced, everyMs]);
  return isPaced ? Math.min(paced.stage, stages) : stages;
}
