/** What each kind adds to the outline of a session. */
import { type Cluster, entryFor } from "../trace/cluster.ts";
import type { Outliner } from "../trace/outline/kind.ts";
import { plainOutliner } from "../trace/outline/plain.ts";
import { algorithmOutliner } from "./algorithm/trace/outliner.ts";
import { programOutliner } from "./program/trace/outliner.ts";
import { storeOutliner } from "./store/trace/outline/outliner.ts";
import { systemOutliner } from "./system/trace/outliner.ts";

const outliners = {
  store: storeOutliner,
  algorithm: algorithmOutliner,
  program: programOutliner,
  system: systemOutliner,
};

export const outlinerFor = (cluster: Cluster): Outliner => entryFor(outliners, cluster) ?? plainOutliner;
