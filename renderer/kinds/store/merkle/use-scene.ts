/** What the Merkle diff shows at the cursor, with a comparison slowed down so that it can be followed. */
import { useEffect, useState } from "react";
import { create } from "zustand";
import { type Focus, focusAt } from "../../../../shared/kinds/store/trace/divergence/focus.ts";
import { withHashes } from "../../../../shared/kinds/store/trace/divergence/hashes.ts";
import type { Pair } from "../../../../shared/kinds/store/trace/divergence/placement.ts";
import { type MerkleExchange, exchangeOf } from "../../../../shared/kinds/store/trace/exchange.ts";
import type { SessionModel } from "../../../../shared/trace/state/model.ts";
import { useSubject } from "../../../base/subject.ts";
import { useLab } from "../../../base/store.ts";
import { useSteadyModel } from "../../../base/use-steady-model.ts";
import { descentOf, type Scene, sceneOf } from "./scene.ts";

/** What a person has chosen in the large view. */
export interface Choice {
  readonly pair: Pair | null;
  readonly exchange: string | null;
  /** The number of its messages that are shown; null for all so far. */
  readonly count: number | null;
}

export const noChoice: Choice = { pair: null, exchange: null, count: null };

export interface Shown {
  readonly model: SessionModel;
  readonly focus: Focus | null;
  readonly scene: Scene | null;
  /** True at the present of the live lab. */
  readonly canAct: boolean;
  /** True until the picture has come to the end of its comparison. */
  readonly isComparing: boolean;
}

/** At real speed a comparison descends within milliseconds. */
const stageMs = 650;
/** A comparison that ended longer ago is shown by its result. */
const freshMs = 2_000;
/** Above this, the timeline needs the page's time more than this view does. */
const busyEventsPerSecond = 500;

/** It outlives the view, so that the enlarged view shows the same two replicas. */
export const useShownPair = create<{ readonly pair: Pair | null }>()(() => ({ pair: null }));

export function useScene(choice: Choice): Shown {
  const isBusy = useLab((state) => state.rates.eventsPerSecond > busyEventsPerSecond);
  const model = useSteadyModel(isBusy ? 1_000 : 250);
  const eventLog = useLab((state) => state.eventLog);
  const cursor = useLab((state) => state.cursor);
  const isLive = useLab((state) => state.mode.kind === "live");
  const isLesson = useLab((state) => state.unfolding);
  const { key } = useSubject();
  const before = useShownPair(({ pair }) => pair);
  const chosen = choice.exchange === null ? null : exchangeOf(eventLog, choice.exchange, cursor);
  const focus = focusAt(eventLog, model, cursor, { key, pair: choice.pair, exchange: chosen, before });
  const [left, right] = focus?.diff.pair ?? [];
  useEffect(() => useShownPair.setState({ pair: left && right ? [left, right] : null }), [left, right]);
  const canAct = isLive && cursor === null;
  const exchange = focus?.exchange ?? null;
  const count = chosen === null ? null : choice.count;
  const descent =
    focus && exchange && descentOf(focus, exchange, count ?? exchange.messages.length, eventLog);
  const isFresh = model.at - (exchange?.ended?.event.at ?? model.at) < freshMs;
  const stages = descent?.stages ?? 0;
  const stage = useStage(exchange, stages, count === null && (canAct || isLesson), isFresh);
  const plain = descent?.sceneAt(stage) ?? (focus && sceneOf(focus, { eventLog, model, canAct }));
  // A step back through the messages shows the moment of that message.
  const at = (count === null ? undefined : exchange?.messages[count - 1]?.send.at) ?? model.at;
  const scene = focus &&
    plain && { ...plain, levels: withHashes(plain.levels, eventLog, focus.placement, focus.diff.pair, at) };
  const isComparing = exchange !== null && (exchange.ended === null || stage < stages);
  return { model, focus, scene, canAct, isComparing };
}

/** The stage that is shown. While `isPaced`, it follows a fresh comparison one stage at a time. */
function useStage(
  exchange: MerkleExchange | null,
  stages: number,
  isPaced: boolean,
  isFresh: boolean,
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
    const timer = setTimeout(() => setPaced({ id: paced.id, stage: paced.stage + 1 }), stageMs);
    return () => clearTimeout(timer);
  }, [isBehind, paced]);
  return isPaced ? Math.min(paced.stage, stages) : stages;
}
