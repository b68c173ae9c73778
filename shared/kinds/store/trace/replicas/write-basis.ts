/** What one write replaces, and which of the newest versions it has not seen. */
import type { ConflictStrategy } from "../../replication/settings.ts";
import { asKey } from "../../../../ids.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { modelAt } from "../../../../trace/state/model.ts";
import { eventsOfKey } from "../../../../trace/search/subjects.ts";
import { detailOf } from "../../../../events/typed.ts";
import { type Content, contentOf } from "../../../../trace/keys/versions.ts";
import { firstStored } from "../../../../trace/keys/write-stamps.ts";
import { Strategies } from "../../replication/strategies/behaviours.ts";
import { isSeen, merged, partsOf } from "./contexts.ts";
import { keyPast } from "./key-history.ts";

export interface WriteBasis {
  /** The node whose versions the write replaces, because its client sent no context. Otherwise null. */
  readonly coordinator: string | null;
  /** A content is undefined when the recording lacks it. */
  readonly replaced: readonly (Content | undefined)[];
  readonly unseen: readonly (Content | undefined)[];
}

export function strategyOf(eventLog: EventLog, key: string): ConflictStrategy {
  const conflicts = modelAt(eventLog, null).replication?.conflicts ?? {};
  return new Strategies(conflicts as Record<string, ConflictStrategy>).of(asKey(key));
}

/** Null when the request has stored nothing, when its context is not recorded, and for a key without siblings. */
export function basisOf(eventLog: EventLog, asked: RecordedEvent): WriteBasis | null {
  const [{ key }, stored] = [asked, firstStored(eventLog, asked)];
  if (key === undefined || stored === undefined || strategyOf(eventLog, key) !== "siblings") return null;
  const { context, sessionContext, options = {}, client, readsFirst } = detailOf(asked, "request");
  const sent = [context, sessionContext].flatMap((entries) => (entries ? [entries.map(partsOf)] : []));
  // Only a node that records the client also tells of its session. In a read before the write, other owners have a say.
  if (client === undefined || (sent.length === 0 && ("token" in options || readsFirst === true))) return null;
  const past = keyPast(eventLog, key, stored.at, stored);
  const own = past.held.get(stored.node)?.at(-1);
  const seen = merged(sent.length === 0 ? [own?.context ?? []] : sent);
  const answer = eventsOfKey(eventLog, key)
    .map((event) => detailOf(event, "reply"))
    .find(
      (reply) =>
        reply.context?.length === seen.size &&
        reply.context.map(partsOf).every(([node, counter]) => seen.get(node) === counter),
    );
  const newest = past.newest();
  const replaced =
    sent.length === 0 ? (own?.dots ?? []) : (answer?.versions ?? newest.filter((dot) => isSeen(dot, seen)));
  return {
    coordinator: sent.length === 0 ? stored.node : null,
    replaced: replaced.map((dot) => contentOf(past, dot)),
    unseen: newest.filter((dot) => !isSeen(dot, seen)).map((dot) => contentOf(past, dot)),
  };
}
