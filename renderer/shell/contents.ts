/** What a session contains, which decides the views that it has. */
import { useEffect, useState } from "react";
import { shallow } from "zustand/shallow";
import { type Feature, featureNames, isAble } from "../../shared/node/features.ts";
import { modelAt } from "../../shared/trace/state/model.ts";
import { featuresOf } from "../base/features.ts";
import { shownKind } from "../base/kind-views.ts";
import { isSimulated, labStore, type LabStore } from "../base/store.ts";
import type { Facts } from "../base/view.ts";
import { subjectOf } from "../base/subject.ts";

/** The general facts, and those that the session's kind of node adds. */
export type Contents = Facts & Readonly<Record<string, boolean | undefined>>;

/** Of the whole session, whatever the cursor. Only the usual views follow the subject. */
export function contentsOf(state: LabStore): Contents {
  const { eventLog, mode, isPage, isSite } = state;
  const model = modelAt(eventLog, null);
  const cluster = mode.kind === "live" || model.cluster !== null;
  const has = Object.fromEntries(
    Object.keys(featureNames).map((feature) => [
      feature,
      cluster && featuresOf(state).includes(feature as Feature),
    ]),
  ) as Record<Feature, boolean>;
  return {
    ...has,
    keys: has.keys || model.keys.size > 0,
    lab: !isPage && !isSite,
    cluster,
    files: cluster && !isSimulated(state),
    lacksRing: cluster && !has.ring,
    lacksKeys: cluster && !has.keys,
    foreign: cluster && isAble(featuresOf(state), "foreign"),
    ...shownKind(state).factsOf?.(model, eventLog, subjectOf(state)),
  };
}

const updateEveryMs = 500;

/** Draws again only when the contents change, not with each event that arrives. */
export function useContents(): Contents {
  const [contents, setContents] = useState(() => contentsOf(labStore.getState()));
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const update = () => {
      clearTimeout(timer);
      timer = undefined;
      const now = contentsOf(labStore.getState());
      setContents((before) => (shallow(before, now) ? before : now));
    };
    const unsubscribe = labStore.subscribe((state, before) => {
      const isRead = state.loading === null && before.loading !== null;
      // A session that is being opened is empty at first. The views of the one before stay until it has events.
      if (state.eventLog.size === 0 && state.loading !== null) return;
      const isOtherPart =
        state.session === before.session && state.eventLog.isPart && before.eventLog.size > 0;
      const isOtherSubject = state.subject !== before.subject || state.selection !== before.selection;
      if (isOtherSubject || ((state.eventLog !== before.eventLog || isRead) && !isOtherPart)) update();
      else if (isRead || state.cursor !== before.cursor || state.eventLogVersion !== before.eventLogVersion)
        timer ??= setTimeout(update, updateEveryMs);
    });
    update();
    return () => {
      unsubscribe();
      clearTimeout(timer);
    };
  }, []);
  return contents;
}
