/** The way from a lesson about an algorithm to its code. */
import { isAlgorithmFile } from "../../shared/text/code-file.ts";
import { clusterIn } from "../../shared/trace/cluster.ts";
import type { AlgorithmWish } from "../base/algorithm.ts";
import { labStore } from "../base/store.ts";
import { useSlides } from "./store.ts";

/** Null unless the slides are those of a shipped algorithm. A recording never leads to a user's file. */
export function codeOfLesson({ own, recorded } = useSlides.getState()): AlgorithmWish | null {
  if (
    own !== null ||
    recorded?.history === undefined ||
    recorded.source.kind !== "scenario" ||
    labStore.getState().isPage
  )
    return null;
  const { kind, features } = clusterIn(recorded.history);
  if (!features.includes("algorithm") || isAlgorithmFile(kind)) return null;
  const { text, seed } = recorded.source;
  return { kind: "shipped", name: kind, lesson: { name: recorded.deck.title, scenario: text, seed } };
}
