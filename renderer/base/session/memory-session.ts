/** A session in the page's memory, and the commands that read it: on the site, in an exported page, and for an algorithm. */
import { type AnnotationChange, type Annotations, withChange } from "../../../shared/contract/annotations.ts";
import type { Handlers } from "../../../shared/contract/handlers.ts";
import type { Source } from "../../../shared/contract/source.ts";
import type { SessionInfo } from "../../../shared/contract/state.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";

export interface MemorySession {
  readonly info: SessionInfo;
  readonly source: Source | null;
  annotations: Annotations;
  /** The events after this id. `limit` is only a hint. */
  read(after: number, limit: number): RecordedEvent[] | Promise<RecordedEvent[]>;
  onAnnotated?(change: AnnotationChange): void;
}

/** `find` throws LabError for a session that is gone. */
export const sessionHandlers = (find: (id: string) => MemorySession): Partial<Handlers> => ({
  "session.open": ({ session }) => find(session).info,
  "session.source": ({ session }) => ({ source: find(session).source }),
  "events.page": async ({ session, after, limit }) => ({
    last: find(session).info.events,
    events: await find(session).read(after, limit),
  }),
  "annotations.get": ({ session }) => find(session).annotations,
  "annotations.change": ({ session, ...change }) => {
    const found = find(session);
    found.annotations = withChange(found.annotations, change);
    found.onAnnotated?.(change);
    return found.annotations;
  },
});
