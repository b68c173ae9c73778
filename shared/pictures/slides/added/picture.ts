/** The picture of an added slide. Each view that can be added has one, under the name that its slides have as `view`. */
import type { AddedSlide } from "../../../contract/added-slides.ts";
import type { TimeMs } from "../../../ids.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import type { OutlineRow } from "../../../trace/outline/types.ts";
import type { Subject } from "../../../trace/search/subject.ts";
import type { Panel } from "../types.ts";

/**
 * `eventLog` may have events after the slide's moment, which must not change the picture. Of a long session it may be a
 * part (`isPart`), which holds that moment. `details` come from a file, so the picture parses them.
 *
 * A sentence says why the slide cannot be drawn, and stands in the place of the picture.
 */
export type AddedPicture = (eventLog: EventLog, slide: AddedSlide) => readonly Panel[] | string;

export type AddedPictures = Readonly<Record<string, AddedPicture>>;

/**
 * Makes a slide independent of the keys that it does not show, for a page that has no others. `details` replace its own,
 * with all that the picture has computed from those keys. `keys` are shown besides the slide's subject.
 */
export type Detach = (
  eventLog: EventLog,
  slide: AddedSlide,
) => Pick<AddedSlide, "details"> & { readonly keys?: readonly string[] };

export type SuggestedView = Pick<AddedSlide, "view" | "at" | "details">;

/** The view of a kind of node that shows a row better than the timeline. `at`: the end of the row's time. */
export type ViewOfRow = (eventLog: EventLog, row: OutlineRow, at: TimeMs) => SuggestedView | null;

/** The view of a kind of node that the window shows beside a demonstration at this moment. `named` begins its caption. */
export type ViewOfStep = (
  eventLog: EventLog,
  at: TimeMs,
) => (Pick<AddedSlide, "view" | "details"> & { readonly named: string; readonly subject: Subject }) | null;
