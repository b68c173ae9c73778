/** The pictures of added slides, by the names that recordings store. A name must never change. */
import type { AddedSlide } from "../../../contract/added-slides.ts";
import { entryNamed } from "../../../entries.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { kindDetachments, kindPictures } from "../../../kinds/slides.ts";
import { clusterPicture } from "./cluster/picture.ts";
import { logPicture } from "./log/picture.ts";
import { detachPhases, phasesPicture } from "./phases/picture.ts";
import { detachRestart, restartPicture } from "./restart/picture.ts";
import type { AddedPictures, Detach } from "./picture.ts";
import { timelinePicture } from "./timeline.ts";

export const addedPictures: AddedPictures = {
  none: () => [],
  timeline: timelinePicture,
  ...kindPictures,
  cluster: clusterPicture,
  log: logPicture,
  phases: phasesPicture,
  restart: restartPicture,
};

const detachments: Readonly<Record<string, Detach>> = {
  ...kindDetachments,
  phases: detachPhases,
  restart: detachRestart,
};

/** The slide as it can be drawn without other keys, and the keys that it shows besides its subject. */
export function detachedSlide(
  eventLog: EventLog,
  slide: AddedSlide,
): { slide: AddedSlide; keys: readonly string[] } {
  const { details, keys = [] } = entryNamed(detachments, slide.view)?.(eventLog, slide) ?? {};
  return { slide: details === undefined ? slide : { ...slide, details }, keys };
}
