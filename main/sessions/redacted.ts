/**
 * A recording as every export reads it: without secrets and full paths (shared/formats/export/redaction.ts). The writers
 * of all formats take this type and no SessionFile, so that none can skip the redaction.
 */
import { homedir } from "node:os";
import type { Annotations } from "../../shared/contract/annotations.ts";
import { parseSource, type Source } from "../../shared/contract/source.ts";
import { parsedJson } from "../../shared/contract/stored-slides.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { type Machine, Redaction } from "../../shared/formats/export/redaction.ts";
import { startsCluster } from "../../shared/trace/cluster.ts";
import type { SessionFile, SessionMeta } from "./file.ts";

/** Gets the share of the work that is done. Other work may go on before it resolves. */
export type Pause = (share: number) => Promise<void>;

const pageEvents = 2_000;

const machine = (): Machine => ({ home: homedir(), variables: process.env });

/** For the pages of a run, or of a check, whose events are in memory. */
export function redactionOf(events: readonly RecordedEvent[], source: Source | null): Redaction {
  const redaction = new Redaction(events.find(startsCluster), source, machine());
  redaction.learn(events);
  return redaction;
}

export class RedactedSession {
  /** Of a recording that goes on, later events are left out. */
  readonly last: number;
  readonly meta: SessionMeta;
  readonly source: Source | null;
  readonly annotations: Annotations;
  readonly #file: SessionFile;
  readonly #redaction: Redaction;

  private constructor(file: SessionFile, redaction: Redaction, last: number) {
    const { meta, source, annotations } = file;
    [this.#file, this.#redaction, this.last] = [file, redaction, last];
    this.meta = {
      ...meta,
      name: redaction.text(meta.name),
      ...(meta.note && { note: redaction.text(meta.note) }),
    };
    this.source = redaction.source(source);
    this.annotations = redaction.written(annotations);
  }

  static async of(file: SessionFile, pause: Pause): Promise<RedactedSession> {
    const { last } = file;
    const redaction = new Redaction(file.ofLab(["cluster"], 0)[0], file.source, machine());
    for (let after = 0; redaction.hasSecrets && after < last; after += pageEvents) {
      await pause(after / last);
      redaction.learn(file.page(after, pageEvents));
    }
    return new RedactedSession(file, redaction, last);
  }

  get note(): string | null {
    return this.#text(this.#file.note);
  }

  get noteOnEvents(): string | null {
    return this.#text(this.#file.noteOnEvents);
  }

  get problemOfNotes(): string | null {
    return this.#file.problemOfNotes;
  }

  get storedDeck(): { readonly problem: string | null; readonly isLater: boolean } {
    const { problem, isLater = false } = this.#file.storedDeck;
    return { problem: this.#text(problem), isLater };
  }

  page(after: number, limit: number): RecordedEvent[] {
    return this.#file
      .page(after, Math.min(limit, this.last - after))
      .map((event) => this.#redaction.event(event));
  }

  *pages(): Generator<RecordedEvent[]> {
    for (let after = 0; after < this.last; after += pageEvents) yield this.page(after, pageEvents);
  }

  /** For what a window has made of the original events. */
  redact<Value>(value: Value): Value {
    return this.#redaction.prose(value);
  }

  /** Writes the whole recording as a file. */
  copyTo(path: string, pause: Pause): Promise<void> {
    const redaction = this.#redaction;
    return this.#file.rewriteTo(path, {
      last: this.last,
      pause,
      meta: (key, stored) => this.#storedText(key, stored),
      concerns: (name) => redaction.concerns(name),
      event: (event) => redaction.event(event),
    });
  }

  #text(text: string | null): string | null {
    return text === null ? null : this.#redaction.text(text);
  }

  /** The text of a key of the table `meta`, or null to leave it out. */
  #storedText(key: string, stored: string): string | null {
    // The old text of damaged notes or slides has those that were removed since.
    if (/-damaged(?:-\d+)?$/.test(key)) return null;
    if (key === "name" || key === "note") return this.#text(stored);
    if (key === "source") return parseSource(stored) && JSON.stringify(this.source);
    if (key !== "annotations" && key !== "slides") return stored;
    const parsed = parsedJson(stored) ?? stored;
    const redacted = this.#redaction.written(parsed);
    return redacted === parsed ? stored : typeof redacted === "string" ? redacted : JSON.stringify(redacted);
  }
}
