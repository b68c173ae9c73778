/** The styles in which the stories of the kinds of node are told. */
import { plainStyle, type StoryStyle } from "../pictures/story/style.ts";
import { clusterIn, isStore } from "../trace/cluster.ts";
import type { History } from "../trace/history.ts";
import { algorithmStyle } from "./algorithm/story/style.ts";
import { programStyle } from "./program/story/style.ts";
import { storeStyle } from "./store/story/style.ts";
import { systemStyle } from "./system/story/style.ts";

/** By the feature that only this kind has. */
const styles = [
  ["algorithm", algorithmStyle],
  ["program", programStyle],
  ["system", systemStyle],
] as const;

export function styleOf(history: History): StoryStyle {
  const cluster = clusterIn(history);
  if (isStore(cluster)) return storeStyle;
  return styles.find(([feature]) => cluster.features.includes(feature))?.[1] ?? plainStyle;
}
