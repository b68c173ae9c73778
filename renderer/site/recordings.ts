/** The recordings of the site, and the commands that read them. They last until the page is closed or reloaded. */
import type { LabEvents } from "../../shared/contract/contract.ts";
import { LabError } from "../../shared/contract/errors.ts";
import type { Handlers } from "../../shared/contract/handlers.ts";
import { asKey } from "../../shared/ids.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { sessionHandlers } from "../base/session/memory-session.ts";
import { Recording, type RecordingFacts } from "./recording.ts";

export class Recordings {
  readonly #kept = new Map<string, Recording>();
  readonly #tell: (news: LabEvents["events"]) => void;
  #count = 0;
  #live: Recording;

  constructor(tell: (news: LabEvents["events"]) => void) {
    this.#tell = tell;
    this.#live = this.add({ name: "No cluster has started" }, []);
    this.#live.isRecording = true;
  }

  /** The recording of the running cluster. It is empty until a cluster starts. */
  get live(): Recording {
    return this.#live;
  }

  /** Keeps a recording that is complete. */
  add(facts: RecordingFacts, events: readonly RecordedEvent[]): Recording {
    this.#count += 1;
    const recording = new Recording(`session-${this.#count}`, facts, events);
    this.#kept.set(recording.id, recording);
    return recording;
  }

  /** Ends the live recording, and begins that of a new cluster. */
  beginLive(facts: RecordingFacts): Recording {
    this.#live.isRecording = false;
    if (this.#live.last === 0) this.#kept.delete(this.#live.id);
    this.#live = this.add(facts, []);
    this.#live.isRecording = true;
    return this.#live;
  }

  /** Adds events to the live recording, and sends them to the window. */
  record(events: readonly RecordedEvent[]): void {
    this.#live.append(events);
    this.#tell({ session: this.#live.id, events: [...events] });
  }

  has(id: string): boolean {
    return this.#kept.has(id);
  }

  /** Throws LabError when there is no such recording. */
  get(id: string): Recording {
    const recording = this.#kept.get(id);
    if (recording !== undefined) return recording;
    throw new LabError("unknown_session", "This recording is gone: the page keeps it only until a reload.");
  }

  delete(id: string): void {
    if (this.get(id) === this.#live)
      throw new LabError("wrong_state", "This session is being recorded: start a new cluster first.");
    this.#kept.delete(id);
  }

  readonly handlers = {
    ...sessionHandlers((id) => this.get(id)),
    "session.list": () => ({
      sessions: [...this.#kept.values()]
        .flatMap(({ listed }) => (listed.events > 0 ? listed : []))
        .toReversed(),
    }),
    "session.save": ({ name }) => {
      const { annotations, events } = this.#live;
      return this.add({ name, annotations }, events).info;
    },
    "session.delete": ({ session }) => {
      this.delete(session);
      return {};
    },
    // The data of a simulated cluster ends with it.
    "cluster.list": () => ({ clusters: [] }),
    "events.piece": ({ session, before, at }) =>
      at === undefined ? this.get(session).piece(before) : this.get(session).around(at),
    "events.ofKey": ({ session, key, before }) => {
      const recording = this.get(session);
      return { events: recording.index.ofKey(asKey(key), before).flatMap((id) => recording.event(id) ?? []) };
    },
    "events.find": (search) => this.get(search.session).find(search),
    "events.outline": ({ session, since = 0 }) => ({ update: this.get(session).index.outlineSince(since) }),
    "events.requests": ({ session }) => ({ chart: this.get(session).index.chart() }),
    "events.density": ({ session }) => ({ density: this.get(session).index.density }),
  } satisfies Partial<Handlers>;
}
