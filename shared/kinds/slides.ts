/** What the kinds of node add to slides and exported episodes. */
import type { Episode } from "../explain/episodes/episodes.ts";
import type { Illustration } from "../pictures/handouts/episodes/illustration.ts";
import type { AddedPictures, Detach, ViewOfRow, ViewOfStep } from "../pictures/slides/added/picture.ts";
import { clusterIn, isStore } from "../trace/cluster.ts";
import type { EventLog } from "../trace/event-log.ts";
import { storeViewOfStep } from "./store/slides/added/step-view.ts";
import { storeViewOfRow } from "./store/slides/added/suggested.ts";
import { storeIllustration } from "./store/slides/episodes/illustration.ts";
import { logsIllustration } from "./store/slides/episodes/logs.ts";
import { storeDetachments, storeFigures, storePictures } from "./store/slides/figures.ts";

/** By their names in a lesson's file. */
export const kindFigures = { ...storeFigures };

/** The pictures of their views, for the slides that a user adds. */
export const kindPictures: AddedPictures = { ...storePictures };

export const kindDetachments: Readonly<Record<string, Detach>> = { ...storeDetachments };

export const kindViewOfRow: ViewOfRow = storeViewOfRow;

export const kindViewOfStep: ViewOfStep = storeViewOfStep;

export const illustrationOf = (eventLog: EventLog, episode: Episode): Illustration | null =>
  isStore(clusterIn(eventLog)) ? storeIllustration(eventLog, episode) : null;

/** For the last step of a demonstration. */
export const stepIllustrationOf = (eventLog: EventLog): Illustration | null =>
  isStore(clusterIn(eventLog)) ? logsIllustration(eventLog) : null;
