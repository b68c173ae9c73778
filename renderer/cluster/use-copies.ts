import { useMemo } from "react";
import { asKey, type NodeId } from "../../shared/ids.ts";
import { copiesAt } from "../../shared/trace/copies.ts";
import type { SessionModel } from "../../shared/trace/model.ts";
import { usePointed } from "../base/pointed.ts";
import { type Selection, useLab } from "../base/store.ts";
import { useKeyPast } from "../base/use-key-past.ts";
import { useOwnersOf } from "../base/use-owners.ts";
import { type Held, heldBy, strongHeldBy } from "./held.ts";
import { groupOfKey } from "../../shared/trace/raft/groups.ts";
import { strongVersions } from "../../shared/trace/raft/versions.ts";

/** The keys that a lesson is about, or else the selected key. */
function useKeys(selection: Selection | null): readonly string[] {
  const keys = usePointed((state) => state.keys);
  const selected = useLab(({ history }) => {
    if (selection?.kind === "key") return selection.key;
    return selection?.kind === "event" ? (history.event(selection.id)?.key ?? null) : null;
  });
  return useMemo(() => (selected === null || keys.includes(selected) ? keys : [selected]), [keys, selected]);
}

export interface Copies {
  /** Keys of these that were written before the cursor. */
  readonly keys: readonly string[];
  readonly of: (node: NodeId, key: string) => readonly Held[];
}

/** The versions that each node holds of these keys, at the time of the cursor. */
export function useCopies(model: SessionModel, selection: Selection | null): Copies {
  const history = useLab((state) => state.history);
  const cursor = useLab((state) => state.cursor);
  const keys = useKeys(selection);
  const ownersOf = useOwnersOf(model);
  const { isKnown } = useKeyPast(keys);
  return useMemo(() => {
    const known = new Map(
      keys.flatMap((key) => {
        const owners = ownersOf(key);
        const copies = copiesAt(history, asKey(key), cursor, owners);
        const strong = copies.writes.size > 0 ? [] : strongVersions(history, asKey(key), cursor);
        return copies.writes.size + strong.length === 0 ? [] : [[key, { copies, owners, strong }]];
      }),
    );
    return {
      keys: [...known.keys()],
      of(node, key) {
        const told = known.get(key);
        if (told === undefined) return [];
        if (told.strong.length === 0) return heldBy(node, told.copies, told.owners);
        const group = groupOfKey(model.raft, key);
        return strongHeldBy(
          model.raft.members.find((each) => each.node === node && each.group === group),
          told.strong,
        );
      },
    };
    // The model is a new one whenever an event arrived or the moment changed.
    // oxlint-disable-next-line react/exhaustive-deps
  }, [model, history, cursor, keys, ownersOf, isKnown]);
}
