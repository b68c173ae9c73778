/** The pictures that the kinds of node add to exported episodes. */
import type { Episode } from "../explain/episodes/episodes.ts";
import type { Illustration } from "../pictures/handouts/episodes/illustration.ts";
import { clusterIn, isStore } from "../trace/cluster.ts";
import type { EventLog } from "../trace/event-log.ts";
import { storeIllustration } from "./store/slides/episodes/illustration.ts";
import { logsIllustration } from "./store/slides/episodes/logs.ts";

export const illustrationOf = (eventLog: EventLog, episode: Episode): Illustration | null =>
  isStore(clusterIn(eventLog)) ? storeIllustration(eventLog, episode) : null;

/** For the last step of a demonstration. */
export const stepIllustrationOf = (eventLog: EventLog): Illustration | null =>
  isStore(clusterIn(eventLog)) ? logsIllustration(eventLog) : null;
