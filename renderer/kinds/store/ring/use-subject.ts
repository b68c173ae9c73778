/** Works out what the ring shows from the subject, the cursor and the lesson. */
import { useMemo, useState } from "react";
import type { Key } from "../../../../shared/ids.ts";
import { Ring } from "../../../../shared/kinds/store/ring/ring.ts";
import type { SessionModel } from "../../../../shared/trace/model.ts";
import type { Replication } from "../../../../shared/kinds/store/trace/owners.ts";
import { useSubject } from "../../../base/subject.ts";
import { usePointed } from "../../../base/pointed.ts";
import { useLab, selectedEvent } from "../../../base/store.ts";
import { useCopies } from "../../../cluster/use-copies.ts";
import { changeAt, type RingChange } from "./change.ts";
import { ringNodes } from "../../../../shared/kinds/store/trace/owners.ts";
import { eventsOfRequest } from "../../../../shared/trace/subjects.ts";
import { detailOf } from "../../../../shared/trace/typed.ts";
import { positionsOf } from "./preview.ts";
import {
  type KeyTopic,
  type RingSubject,
  changeTopic,
  keyTopic,
  ringSubject,
  storedKeys,
} from "./subject.ts";

/** What somebody has asked for with the controls of the large view. */
export interface Asked {
  readonly places: number;
  readonly preview: RingChange | null;
  readonly pointed: string | null;
}

/** How long a join or leave stays in the picture. The large view leaves time to try the slider on it. */
const recentMs = { small: 15_000, large: 60_000 };

interface Shown {
  readonly subject: RingSubject;
  /** The walk from the followed key, also when the picture is about something else. */
  readonly followed: KeyTopic | null;
  readonly seen: readonly Key[];
}

/** `asked` is null in the small view. */
export function useRingSubject(model: SessionModel, cluster: Replication, asked: Asked | null): Shown {
  const { key, isStrong } = useSubject();
  const ring = Ring.of(ringNodes(model), asked?.places ?? cluster.virtualNodes);
  const selected = useLab(({ selection }) => (selection?.kind === "node" ? selection.node : null));
  const seen = useStoredKeys(model);
  const positions = useMemo(() => positionsOf(seen), [seen]);
  const [shown] = useCopies(model, key === null ? [] : [{ key, isStrong }]);
  const ofKey = shown && keyTopic(shown, ring, cluster, seen);
  const { kind, node, isPreview = false } = useChange(model, asked) ?? {};
  const changed = useMemo(
    () => kind && node && changeTopic({ kind, node, isPreview }, ring, positions, cluster.n),
    [kind, node, isPreview, ring, positions, cluster.n],
  );
  const setting = { positions, active: asked?.pointed ?? selected, isLarge: asked !== null };
  const subject = ringSubject(model, ring, changed ?? ofKey ?? { kind: "nodes" }, setting);
  return { subject, followed: ofKey?.kind === "key" ? ofKey : null, seen };
}

/** A chosen key goes before a join or leave. While the views follow the latest request, the later of the two does. */
function useChange(model: SessionModel, asked: Asked | null): RingChange | null {
  const eventLog = useLab((state) => state.eventLog);
  const about = usePointed(({ show }) => (show?.panel === "ring" ? (show.about ?? null) : null));
  const { key, request } = useSubject();
  const isChosen = useLab((state) => state.subject !== null || selectedEvent(state)?.key !== undefined);
  if (asked?.preview) return asked.preview;
  if (key !== null && isChosen) return null;
  const taught = about === null ? undefined : model.nodes.get(about);
  if (taught !== undefined)
    return { kind: taught.status === "removed" ? "leave" : "join", node: taught.node, isPreview: false };
  const [arrival] = request === null ? [] : eventsOfRequest(eventLog, request);
  const after = detailOf(arrival, "request").load === true ? undefined : arrival?.at;
  return changeAt(eventLog.lab, model, asked === null ? recentMs.small : recentMs.large, after);
}

/** The same list as long as the keys are the same. */
function useStoredKeys(model: SessionModel): readonly Key[] {
  const keys = useMemo(() => storedKeys(model), [model]);
  const [kept, setKept] = useState(keys);
  if (kept.length === keys.length && kept.at(-1) === keys.at(-1)) return kept;
  setKept(keys);
  return keys;
}
