import { readerOf } from "../../shared/kinds/readers.ts";
import { clockWords } from "../../shared/trace/diagram/names.ts";
import { isJoined } from "../../shared/trace/cluster.ts";
import type { EventOperation } from "../../shared/events/event.ts";
import { coneClock } from "../base/event-clock.ts";
import { useFeature, useOperations } from "../base/features.ts";
import { isImported } from "../base/session/imported.ts";
import { useLab } from "../base/store.ts";
import { Sign } from "../base/ui/sign.tsx";
import styles from "./timeline.module.css";

const meanings: Readonly<Record<EventOperation, string>> = {
  put: "write",
  get: "read",
  delete: "delete",
  internal: "between nodes",
  membership: "membership, idle heartbeats",
  consensus: "consensus",
  lab: "what you did",
};

const useSeesInside = (): boolean => useLab(({ eventLog }) => readerOf(eventLog).seesInside);

/** The meanings of the signs. */
export function Signs({ isPlain = false }: { readonly isPlain?: boolean }) {
  const [operations, seesInside] = [useOperations(), useSeesInside()];
  return (
    <ul className={styles["legend"]} aria-label="Symbols">
      {operations.map((op) => (
        <li key={op}>
          <Sign op={op} size="1em" plain={isPlain} /> {meanings[op]}
        </li>
      ))}
      {!seesInside && (
        <li>
          <Sign op="membership" size="1em" /> heartbeats
        </li>
      )}
    </ul>
  );
}

function OfCluster() {
  const [hasRaft, hasBeliefs] = [useFeature("raft"), useFeature("membership")];
  const hasGaps = useLab(({ eventLog }) => isJoined(eventLog));
  return (
    <>
      <dt>✕ to node-4</dt>
      <dd>a message for node-4 was lost</dd>
      {hasGaps && <dt>grey hatching</dt>}
      {hasGaps && <dd>a gap: the recording lacks what the node did; dotted messages may have arrived</dd>}
      {hasRaft && <dt>strip</dt>}
      {hasRaft && <dd>under a lane: the node leads Raft (solid), or asks for votes (dashed)</dd>}
      {hasBeliefs && <dt>thin lines</dt>}
      {hasBeliefs && (
        <dd>
          under a lane, what other nodes believe about that node: suspected (broken line), dead (thick line),
          or alive (only at the finest level of detail)
        </dd>
      )}
    </>
  );
}

const ofImport = (
  <>
    <dt>✕</dt>
    <dd>the step failed</dd>
    <dt>dashed arrow</dt>
    <dd>the import has guessed this message: select its end to see why</dd>
  </>
);

const ofBytes = (
  <>
    <dt>ribbon</dt>
    <dd>
      the role that the node reports: filled if it leads, and red if another node has taken the lead since
    </dd>
    <dt>arrow</dt>
    <dd>bytes that the lab has delivered; heartbeats are drawn only at the level “everything”</dd>
    <dt>dotted stub</dt>
    <dd>bytes that a fault holds back; a short arrow shows their delivery when the fault ends</dd>
  </>
);

/** Explains everything that is drawn on the timeline. A word in the corner opens it. */
export function Legend({ keys }: { readonly keys: readonly string[] }) {
  const [isImport, seesInside] = [useLab(isImported), useSeesInside()];
  const eventClock = useLab(coneClock);
  return (
    <details className={styles["key"]}>
      <summary>Legend</summary>
      <div>
        {!isImport && <Signs isPlain={keys.length > 0} />}
        <dl>
          {keys.length > 0 && (
            <>
              <dt>colour</dt>
              <dd>
                a value of {keys.length > 1 ? "one of the story’s keys" : keys[0]}, as in the story; all other
                events are grey, except in histograms
              </dd>
            </>
          )}
          {seesInside && (
            <>
              <dt>⟨2,0,1⟩</dt>
              <dd>
                {eventClock === null
                  ? "vector clock: how many steps of each node, in the order of their names, an event could have known; right-click the timeline to set where counting starts"
                  : `${clockWords[eventClock].name}, with nodes in name order: it counts ${clockWords[eventClock].counts}; T switches to the other clock`}
              </dd>
            </>
          )}
          <dt>⋯ 0.5 s ⋯</dt>
          <dd>an idle period of this length, drawn compressed</dd>
          <dt>×12</dt>
          <dd>this many events overlap here: zoom in with Ctrl and the wheel</dd>
          {isImport ? ofImport : seesInside ? <OfCluster /> : ofBytes}
        </dl>
      </div>
    </details>
  );
}
