/**
 * The recorded sessions of a lab: one folder with one file each, including the one that is being recorded.
 *
 * Windows refer to sessions by id, never by path. An id is looked up among the files of the folder, so it can never
 * lead outside. Paths are used only for import and export, and an export replaces nothing but exported sessions.
 */
import { randomBytes } from "node:crypto";
import { existsSync, readdirSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { type AnnotationChange, type Annotations, withChange } from "../../shared/contract/annotations.ts";
import type { CommandParams, CommandResults } from "../../shared/contract/contract.ts";
import { badInput, LabError } from "../../shared/contract/errors.ts";
import type { Source } from "../../shared/contract/source.ts";
import type { SessionInfo } from "../../shared/contract/state.ts";
import type { RecordedEvent, TraceEvent } from "../../shared/events/event.ts";
import type { Key, TimeMs } from "../../shared/ids.ts";
import { pieceBefore, stepsToPieceAround } from "../../shared/lab/pieces.ts";
import type { Density } from "../../shared/trace/state/density.ts";
import type { OutlineUpdate } from "../../shared/trace/outline/revisions.ts";
import type { SessionChart } from "../../shared/trace/impact/sums.ts";
import { SessionIndex } from "../../shared/trace/state/session-index.ts";
import { makeDirectory } from "../storage/make-directory.ts";
import { isFull } from "../storage/refused-access.ts";
import { IndexFile, indexSuffix, storeIndex } from "./index-file.ts";
import type { Ending } from "./recorder.ts";
import { SessionImport, isSameFile, assertAbsolute, removeSession } from "./import.ts";
import { type AsyncCheck, type CheckedSession, Checks, isDamage, isLong } from "./check.ts";
import { exportTarget } from "./export.ts";
import { indexOf } from "./indexing.ts";
import { findIn, type SessionSearch } from "./search.ts";
import { SessionFile, type SessionMeta } from "./file.ts";
import { SpillFile } from "./spill-file.ts";
import { ListedConditions } from "./conditions.ts";

const sessionExtension = ".lightcone";
/** A recorded session is closed after nobody has read it for this long. */
const idleMs = 60_000;

/** The events that are shown first of a session without an index. */
const firstEvents = 2_500;

type ImportOptions = Omit<CommandParams<"session.import">, "path">;

interface Opened {
  readonly file: SessionFile;
  readonly idle: NodeJS.Timeout;
  index: SessionIndex | IndexFile | null;
  indexing: Promise<SessionIndex> | null;
}

/** Ids sort by time, and are unique without a central counter. */
export function newSessionId(): string {
  const stamp = new Date()
    .toISOString()
    .replace(/[-:]|\..*$/g, "")
    .replace("T", "-");
  return `${stamp}-${randomBytes(3).toString("hex")}`;
}

export class Sessions {
  readonly #dir: string;
  readonly #recordedBy: string;
  /** The sessions being recorded, oldest first. There are two while one cluster replaces another. */
  readonly #live: SessionFile[] = [];
  /** Recorded sessions that are being read. Each is closed after a while without readers. */
  readonly #open = new Map<string, Opened>();
  readonly #checks = new Checks();
  readonly #conditions = new ListedConditions();
  /** Ids of the copies that were imported before their check. They are kept only if it finds them sound. */
  readonly #provisional = new Set<string>();
  readonly #longFrom: number;

  /** Other folders whose sessions can be read here while they are recorded. */
  readonly #guests = new Set<Sessions>();

  /** `longFrom`: the index of a session with so many events is stored beside it. */
  constructor(dir: string, recordedBy: string, longFrom = 200_000) {
    this.#longFrom = longFrom;
    this.#dir = dir;
    this.#recordedBy = recordedBy;
  }

  /** Begins a new session to record into. Throws LabError when its file cannot be made. */
  begin(name: string, note?: string): SessionFile {
    const meta = { ...this.#newMeta(name), ...(note !== undefined && { note }) };
    try {
      makeDirectory(this.#dir);
      const file = SessionFile.create(this.#pathOf(meta.id), meta);
      file.index = new SessionIndex({ spill: new SpillFile() });
      this.#live.push(file);
      return file;
    } catch (error) {
      const advice = isFull(error) ? "make room on its disk" : "check its permissions";
      throw new LabError(
        "refused",
        `No session can be recorded in ${this.#dir} (${(error as Error).message}): ${advice}, or choose another --data-dir.`,
      );
    }
  }

  /**
   * Lets windows read what is being recorded into another folder, by its id. It is not listed here. Returns the
   * function that ends this.
   */
  admit(guest: Sessions): () => void {
    this.#guests.add(guest);
    return () => void this.#guests.delete(guest);
  }

  /** Ends the recording: the session becomes a single file, like any other recorded session. */
  end(file: SessionFile, note?: string): void {
    file.close(note);
    // A session with a note has ended abnormally. Without an index, it is checked when it is opened.
    if (note === undefined) this.#store(file, file.index);
    file.index?.close();
    this.#live.splice(this.#live.indexOf(file), 1);
  }

  /** Begins the session that replaces one that ended before its cluster, with everything that can be carried over. */
  async renew(file: SessionFile, ending: Ending): Promise<{ file: SessionFile; isWhole: boolean }> {
    if (ending === "gap" || ending === "damaged") {
      const next = this.begin(file.meta.name, `It goes on from session ${file.meta.id}; ${between[ending]}.`);
      this.end(file, `It ends before its cluster did and goes on in ${next.meta.id}; ${between[ending]}.`);
      return { file: next, isWhole: false };
    }
    const copy = ending === "overwritten" ? null : await this.#carryOver(file);
    if (copy !== null) this.#live.push(copy);
    const next = copy ?? this.begin(file.meta.name, "What was recorded before it was lost with its file.");
    this.#live.splice(this.#live.indexOf(file), 1);
    file.abandon(ending);
    if (copy === null) file.index?.close();
    return { file: next, isWhole: copy !== null };
  }

  /** An open file can be read even after it has lost its name. */
  async #carryOver(file: SessionFile): Promise<SessionFile | null> {
    const meta = { ...file.meta, id: newSessionId() };
    makeDirectory(this.#dir);
    try {
      await file.copyTo(this.#pathOf(meta.id), meta);
      const copy = SessionFile.resume(this.#pathOf(meta.id));
      copy.index = file.index;
      return copy;
    } catch {
      // There may be no room for a copy: the file without a name takes up space until it is closed.
      return null;
    }
  }

  /** Id of the live cluster's session. That of a cluster which may replace it does not count yet. */
  get recording(): string | null {
    return this.#live[0]?.meta.id ?? null;
  }

  list(): SessionInfo[] {
    return this.#ids()
      .map((id) => this.#describe(id))
      .sort((a, b) => b.createdAt - a.createdAt || (a.id < b.id ? 1 : -1));
  }

  open(id: string): SessionInfo {
    const file = this.#file(id);
    return { ...file.info(), id };
  }

  /** Checks a session with `check` if that is needed, so that reading it does not block the lab. */
  async prepare(id: string, check: AsyncCheck): Promise<void> {
    if (this.#isOpen(id) && !this.isUnchecked(id)) return;
    this.#assertExists(id);
    try {
      await this.#checks.ensure(this.#pathOf(id), check);
    } catch (error) {
      if (isDamage(error)) this.#release(id);
      if (isDamage(error) && this.#provisional.delete(id)) removeSession(this.#pathOf(id));
      throw error;
    }
    this.#provisional.delete(id);
    if (this.isUnchecked(id)) this.#trust(this.#open.get(id)!);
  }

  /** Like `prepare`, but a long session is opened without its check, unless an index makes that check short. */
  async prepareEarly(id: string, check: AsyncCheck): Promise<void> {
    if (this.#isOpen(id)) return;
    this.#assertExists(id);
    const path = this.#pathOf(id);
    if (!isLong(path) || existsSync(path + indexSuffix) || this.#checks.of(path) !== null)
      return this.prepare(id, check);
    const file = SessionFile.open(path, false);
    file.isUnchecked = true;
    this.#keepOpen(id, file, null);
  }

  /** True for a session that is being read before its check. */
  isUnchecked(id: string): boolean {
    return this.#open.get(id)?.file.isUnchecked === true;
  }

  #isOpen(id: string): boolean {
    return (this.#liveFile(id) ?? this.#guestFile(id) ?? this.#open.get(id)) !== undefined;
  }

  #trust({ file, index }: Opened): void {
    const checked = this.#checks.of(file.path);
    if (checked === null) return;
    file.isUnchecked = false;
    file.isChecksumValid = checked.isChecksumValid;
    if (index instanceof SessionIndex) this.#store(file, index);
  }

  page(id: string, after: number, limit: number): { events: RecordedEvent[]; last: number } {
    const file = this.#file(id);
    return { events: file.page(after, limit), last: file.last };
  }

  pages(id: string): Iterable<RecordedEvent[]> {
    return this.#file(id).pages();
  }

  /** The events around a moment: from one keyframe to the next. */
  async around(id: string, at: TimeMs): Promise<CommandResults["events.piece"]> {
    const file = this.#file(id);
    const { last } = file;
    const first = this.#readyIndex(id) === null ? file.page(0, firstEvents) : [];
    // The beginning of a recorded session can be shown before its index has been made.
    if (first.length === last || (first.at(-1)?.at ?? at) > at) return { events: first, last, start: null };
    const { keyframes } = await this.#indexOf(id);
    const steps = stepsToPieceAround(this.#file(id), keyframes, at);
    for (let step = steps.next(); ; step = steps.next()) {
      if (step.done === true) return step.value;
      await setImmediate();
    }
  }

  /** The newest events, or those before the event `before`: from one keyframe to the next, if there are keyframes. */
  piece(id: string, before?: number): CommandResults["events.piece"] {
    const file = this.#file(id);
    const { last } = file;
    if (file.index !== null && before === undefined) return { ...file.index.keyframes.newest(), last };
    return pieceBefore(file, this.#readyIndex(id)?.keyframes ?? null, before ?? last + 1);
  }

  /** Events before `before` that tell which versions of a key the nodes hold. */
  async ofKey(id: string, key: Key, before: number): Promise<RecordedEvent[]> {
    const ids = (await this.#indexOf(id)).ofKey(key, before);
    return this.#file(id).events(ids);
  }

  /** The number of events over time. */
  async density(id: string): Promise<Density | null> {
    return (await this.#indexOf(id)).density;
  }

  async chart(id: string): Promise<SessionChart | null> {
    return (await this.#indexOf(id)).chart();
  }

  /** Revisions count only while the session is recorded: a later index is another one. */
  async outline(id: string, since = 0): Promise<OutlineUpdate> {
    return (await this.#indexOf(id)).outlineSince(this.#file(id).index === null ? 0 : since);
  }

  /** The index of a session. For a recorded one it is made when somebody needs it: a million events take some seconds. */
  async #indexOf(id: string): Promise<SessionIndex | IndexFile> {
    const ready = this.#readyIndex(id);
    if (ready !== null) return ready;
    const known = this.#open.get(id)!;
    known.indexing ??= indexOf(() => this.#file(id))
      .then((index) => {
        this.#store(known.file, index);
        return (known.index = index);
      })
      .finally(() => (known.indexing = null));
    return known.indexing;
  }

  #readyIndex(id: string): SessionIndex | IndexFile | null {
    const index = this.#file(id).index ?? this.#open.get(id)?.index ?? null;
    return index instanceof IndexFile && index.isBroken ? null : index;
  }

  #store(file: SessionFile, index: SessionIndex | null): void {
    if (index !== null && !file.isUnchecked && file.last >= this.#longFrom && existsSync(file.path))
      storeIndex(file, index, this.#recordedBy);
  }

  find(id: string, search: SessionSearch): Promise<{ id: number; at: number } | null> {
    return findIn(() => this.#file(id), search);
  }

  source(id: string): Source | null {
    return this.#file(id).source;
  }

  annotations(id: string): Annotations {
    return this.#file(id).annotations;
  }

  annotate(id: string, change: AnnotationChange): Annotations {
    const file = this.#file(id);
    const annotations = withChange(file.annotations, change);
    file.annotate(annotations);
    return annotations;
  }

  /** Keeps a run that has ended. */
  add(name: string, events: readonly TraceEvent[]): SessionInfo {
    const file = this.begin(name);
    try {
      file.append(events);
    } finally {
      this.end(file);
    }
    return this.open(file.meta.id);
  }

  /** Keeps everything recorded so far as a separate session. */
  async save(name: string, check?: AsyncCheck): Promise<SessionInfo> {
    const [live] = this.#live;
    if (live === undefined) throw new LabError("wrong_state", "Nothing is being recorded.");
    const meta = this.#newMeta(name);
    await live.copyTo(this.#pathOf(meta.id), meta);
    if (check !== undefined) await this.prepare(meta.id, check);
    return this.open(meta.id);
  }

  delete(id: string): void {
    this.#assertExists(id);
    if (this.#liveFile(id) !== undefined) {
      throw new LabError(
        "wrong_state",
        "This recording is still in progress: start a new cluster before deleting it.",
      );
    }
    this.#release(id);
    removeSession(this.#pathOf(id));
  }

  /** Copies the file and checks the copy, so that exactly the checked file is kept. */
  import(path: string): SessionInfo {
    return this.#imported(this.#importOf(path).runSync());
  }

  /** Like `import`, but checks the file with `check`. The options are those of the command `session.import`. */
  async importAsync(path: string, check: AsyncCheck, options: ImportOptions = {}): Promise<SessionInfo> {
    const incoming = this.#importOf(path);
    const prepare = (id: string) =>
      options.checkLater ? this.prepareEarly(id, check) : this.prepare(id, check);
    const known = options.reuse ? await this.#earlierCopy(path, incoming.fingerprint, prepare) : null;
    if (known !== null) return known;
    if (!options.checkLater || !incoming.canBeCheckedLater)
      return this.#imported(await incoming.runAsync(check));
    const id = basename(await incoming.runUnchecked(), sessionExtension);
    this.#provisional.add(id);
    await prepare(id);
    return this.open(id);
  }

  #importOf(path: string): SessionImport {
    return new SessionImport(
      path,
      (fingerprint) => this.#pathOf(`${newSessionId()}-${fingerprint}`),
      this.#live,
    );
  }

  #imported(checked: CheckedSession): SessionInfo {
    this.#checks.remember(checked);
    return this.open(basename(checked.path, sessionExtension));
  }

  /** The session that is this file, or else its oldest copy. A copy that is known to be damaged does not count. */
  async #earlierCopy(
    path: string,
    fingerprint: string,
    prepare: (id: string) => Promise<void>,
  ): Promise<SessionInfo | null> {
    const ids = this.#ids().toSorted();
    const itself = ids.filter((id) => isSameFile(this.#pathOf(id), path));
    for (const id of [...itself, ...ids.filter((each) => each.endsWith(`-${fingerprint}`))]) {
      try {
        await prepare(id);
        if (this.#file(id).isChecksumValid || itself.includes(id)) return this.open(id);
      } catch (error) {
        if (!(error instanceof LabError)) throw error;
      }
    }
    return null;
  }

  /** Makes an exact copy in a folder of the lab, for work during which the session may grow or be deleted. Returns its path. */
  async copyInto(id: string, folder: string): Promise<string> {
    const [file, path] = [this.#file(id), join(folder, `session${sessionExtension}`)];
    try {
      await file.copyTo(path, file.meta);
    } catch (error) {
      throw badInput(
        `The recording cannot be copied to ${folder} (${(error as Error).message}): make room on that disk.`,
      );
    }
    return path;
  }

  /** Replaces only exported sessions, unless `force` is set. Returns the path of the copy. */
  async export(id: string, path: string, force = false): Promise<string> {
    const file = this.#file(id);
    assertAbsolute(path);
    const wanted = path.endsWith(sessionExtension) ? path : path + sessionExtension;
    const target = exportTarget(wanted, this.#dir, force);
    try {
      const { RedactedSession } = await import("./redacted.ts");
      // Asking for the file again keeps it open.
      const pause = () => setImmediate().then(() => void this.#file(id));
      await (await RedactedSession.of(file, pause)).copyTo(target, pause);
    } catch (error) {
      throw badInput(
        `The recording cannot be written to ${target} (${(error as Error).message}): choose another place.`,
      );
    }
    return wanted;
  }

  close(): void {
    while (this.#live[0] !== undefined) this.end(this.#live[0]);
    for (const id of this.#open.keys()) this.#release(id);
  }

  #newMeta(name: string): SessionMeta {
    return { id: newSessionId(), name, createdAt: Date.now(), recordedBy: this.#recordedBy };
  }

  #pathOf(id: string): string {
    return join(this.#dir, id + sessionExtension);
  }

  #liveFile(id: string): SessionFile | undefined {
    return this.#live.find((file) => file.path === this.#pathOf(id));
  }

  #guestFile(id: string): SessionFile | undefined {
    return [...this.#guests].map((guest) => guest.#liveFile(id)).find((file) => file !== undefined);
  }

  #ids(): string[] {
    if (!existsSync(this.#dir)) return [];
    return readdirSync(this.#dir, { withFileTypes: true })
      .filter((entry) => entry.name.endsWith(sessionExtension) && !entry.isDirectory())
      .map((entry) => basename(entry.name, sessionExtension));
  }

  /** An id must be one of the names in the folder, so `../` is never accepted. */
  #assertExists(id: string): void {
    if (!this.#ids().includes(id)) {
      throw new LabError("unknown_session", `There is no recording "${id}" in this lab.`);
    }
  }

  #file(id: string): SessionFile {
    const live = this.#liveFile(id) ?? this.#guestFile(id);
    if (live !== undefined) return live;
    this.#assertExists(id);
    const known = this.#open.get(id);
    if (known !== undefined) {
      known.idle.refresh();
      return known.file;
    }
    let index: IndexFile | null = null;
    const path = this.#pathOf(id);
    const checked = this.#checks.of(path);
    const file = SessionFile.open(path, checked === null, (opened) => {
      if (checked?.isChecksumValid !== false) index = IndexFile.of(opened, this.#recordedBy);
      return index !== null;
    });
    if (checked !== null) file.isChecksumValid = checked.isChecksumValid;
    this.#keepOpen(id, file, index);
    return file;
  }

  #keepOpen(id: string, file: SessionFile, index: IndexFile | null): void {
    const idle = setTimeout(() => this.#release(id), idleMs).unref();
    this.#open.set(id, { file, index, indexing: null, idle });
  }

  #release(id: string): void {
    const known = this.#open.get(id);
    if (known === undefined) return;
    clearTimeout(known.idle);
    known.file.close();
    if (known.index instanceof SessionIndex) known.index.close();
    this.#open.delete(id);
  }

  /** A damaged file is listed too, without events. Opening it says what is wrong, and it can be deleted. */
  #describe(id: string): SessionInfo {
    const live = this.#liveFile(id);
    if (live !== undefined) return { ...live.info(), ...this.#conditions.of(live) };
    const known = this.#open.get(id);
    if (known !== undefined) return { ...known.file.info(), ...this.#conditions.of(known.file), id };
    const path = this.#pathOf(id);
    try {
      const file = SessionFile.open(path, false);
      const info = { ...file.info(), ...this.#conditions.of(file), id };
      file.close();
      return info;
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      const { birthtimeMs = 0, size = 0 } = statSync(path, { throwIfNoEntry: false }) ?? {};
      const unknown = { events: 0, recording: false, isUnreadable: true, note: error.message };
      return { id, name: id, path, createdAt: birthtimeMs, bytes: size, ...unknown };
    }
  }
}

/** Why a session ended although its file can still be read. */
const between = {
  gap: "events between the two were lost while the disk was full",
  damaged: "its file was damaged",
} as const;
