/** What a session contains, which decides the views that it has. */
import { useEffect, useState } from "react";
import { shallow } from "zustand/shallow";
import { type Feature, featureNames } from "../../shared/node/features.ts";
import { algorithmIn } from "../../shared/kinds/algorithm/trace/session.ts";
import { modelAt } from "../../shared/trace/model.ts";
import { featuresOf } from "../base/features.ts";
import { isSimulated, labStore, type LabStore } from "../base/store.ts";

/** The features of its kind of node, and further facts. An imported log may have keys, but no other feature. */
export interface Contents extends Readonly<Record<Feature, boolean>> {
  /** An installed lab answers questions about the session. An exported page and the site have none. */
  readonly lab: boolean;
  /** Nodes with their links. Logs of other programs have none. */
  readonly cluster: boolean;
  /** Its nodes have files. */
  readonly files: boolean;
  /** Keys are placed on a ring and repaired by Merkle trees, unless all of them are strong. */
  readonly usesRing: boolean;
  readonly usesRaft: boolean;
  /** A cluster without these features shows its keys, or else its events, in the place of the ring. */
  readonly lacksRing: boolean;
  readonly lacksKeys: boolean;
  readonly hasProperties: boolean;
  /** Its nodes are programs or real servers. */
  readonly foreign: boolean;
}

/** Of the whole session, so that views do not come and go with the cursor. */
export function contentsOf(state: LabStore): Contents {
  const { history, mode, isPage, isSite } = state;
  const model = modelAt(history, null);
  const cluster = mode.kind === "live" || model.cluster !== null;
  const has = Object.fromEntries(
    Object.keys(featureNames).map((feature) => [
      feature,
      cluster && featuresOf(state).includes(feature as Feature),
    ]),
  ) as Record<Feature, boolean>;
  const rules = model.replication?.consistency ?? {};
  const isAllStrong = rules[""] === "strong" && !Object.values(rules).includes("eventual");
  const { always = [], atEnd = [] } = algorithmIn(history) ?? {};
  return {
    ...has,
    // The lab does not know what a real server holds.
    keys: has.keys || (model.keys.size > 0 && !has.system),
    lab: !isPage && !isSite,
    cluster,
    files: cluster && !isSimulated(state),
    usesRing: has.ring && !isAllStrong,
    usesRaft: model.raft.members.length > 0,
    lacksRing: cluster && !has.ring,
    lacksKeys: cluster && !has.keys,
    foreign: has.program || has.system,
    hasProperties: always.length + atEnd.length > 0,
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
      if (state.history.size === 0 && state.loading !== null) return;
      const isOtherPart = state.session === before.session && state.history.isPart && before.history.size > 0;
      if ((state.history !== before.history || isRead) && !isOtherPart) update();
      else if (isRead || state.historyVersion !== before.historyVersion)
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
