/**
 * The stored index of a long recorded session: `ID.lightcone-index`, beside the session. With it, any moment can be
 * shown without reading the events before it. It also stands for the check of each row, because it is only made of
 * events that this lab has recorded or checked.
 *
 * It is a cache. An index that is missing, damaged or of another version is made again, and it is never exported.
 */
import { closeSync, existsSync, openSync, rmSync } from "node:fs";
import { deflateSync, inflateSync } from "node:zlib";
import Database from "better-sqlite3";
import { LabError } from "../../shared/contract/errors.ts";
import type { Key, TimeMs } from "../../shared/ids.ts";
import type { Density } from "../../shared/trace/state/density.ts";
import type { Keyframe, Opening } from "../../shared/trace/event-log.ts";
import type { Keyframes } from "../../shared/trace/state/keyframes.ts";
import { type OutlineUpdate, outlineVersion } from "../../shared/trace/outline/revisions.ts";
import type { SessionChart } from "../../shared/trace/impact/sums.ts";
import { stateVersion } from "../../shared/trace/state/state.ts";
import { idsOfKey, type SessionIndex } from "../../shared/trace/state/session-index.ts";
import { disposable } from "../files/with-file.ts";
import type { SessionFile } from "./file.ts";

export const indexSuffix = "-index";

interface Head {
  readonly stamp: string;
  readonly density: Density | null;
  readonly holdings: readonly number[];
  readonly keyframes: readonly { readonly from: number; readonly at: TimeMs }[];
}

interface StoredStart {
  readonly keyframe: Keyframe;
  readonly opening: Omit<Opening, "lasting">;
  /** Ids of the opening's events. */
  readonly lasting: readonly number[];
}

const stampOf = ({ last, meta }: SessionFile, version: string): string =>
  JSON.stringify([version, stateVersion, outlineVersion, meta.id, meta.createdAt, last]);

/** If the index cannot be written, on a full disk for example, the session works without it. */
export function storeIndex(file: SessionFile, index: SessionIndex, version: string): void {
  const path = file.path + indexSuffix;
  let db: Database.Database | undefined;
  try {
    rmSync(path, { force: true });
    closeSync(openSync(path, "wx", 0o600));
    db = new Database(path);
    db.pragma("journal_mode = MEMORY");
    db.exec("BEGIN; CREATE TABLE parts (name TEXT PRIMARY KEY, value BLOB NOT NULL)");
    const insert = db.prepare("INSERT INTO parts VALUES (?, ?)");
    // The zlib format has a checksum, so a flipped bit cannot become a wrong state.
    const put = (name: string, value: unknown) =>
      insert.run(name, deflateSync(JSON.stringify(value), { level: 1 }));
    const keyframes: Head["keyframes"][number][] = [];
    for (const {
      keyframe,
      opening: { lasting, ...opening },
    } of index.keyframes.all()) {
      keyframes.push({ from: keyframe.from, at: keyframe.after.at });
      put(`start ${keyframe.from}`, {
        keyframe,
        opening,
        lasting: lasting.map(({ id }) => id),
      } satisfies StoredStart);
    }
    const { keys, holdings } = index.places;
    for (const key of keys.keys()) put(`key ${key}`, keys.of(key));
    put("outline", index.outlineSince(0));
    put("requests", { chart: index.chart() });
    put("head", {
      stamp: stampOf(file, version),
      density: index.density,
      holdings,
      keyframes,
    } satisfies Head);
    db.exec("COMMIT");
  } catch (error) {
    if (!(error instanceof Error && "code" in error)) throw error;
  } finally {
    db?.close();
  }
}

/** The file is opened for each part, so that it can be deleted at any time. */
function readPart(path: string, name: string): unknown {
  using db = disposable(new Database(path, { readonly: true }));
  const value = db.prepare<[string], Buffer>("SELECT value FROM parts WHERE name = ?").pluck().get(name);
  return value === undefined ? undefined : JSON.parse(inflateSync(value).toString());
}

export class IndexFile {
  readonly #file: SessionFile;
  readonly #head: Head;
  /** True after a read has failed. */
  isBroken = false;

  private constructor(file: SessionFile, head: Head) {
    this.#file = file;
    this.#head = head;
  }

  /** Null when the session has no index that fits it. */
  static of(file: SessionFile, version: string): IndexFile | null {
    if (!existsSync(file.path + indexSuffix)) return null;
    try {
      const head = readPart(file.path + indexSuffix, "head") as Head;
      return head.stamp === stampOf(file, version) ? new IndexFile(file, head) : null;
    } catch {
      return null;
    }
  }

  get density(): Density | null {
    return this.#head.density;
  }

  readonly keyframes: Pick<Keyframes, "around" | "before"> = {
    around: (moment) => {
      const { keyframes } = this.#head;
      const index = keyframes.findLastIndex(({ at }) => at <= moment);
      const next = keyframes[index + 1]?.from ?? Number.POSITIVE_INFINITY;
      if (index === -1) return { start: null, next };
      const { keyframe, opening, lasting } = this.#read(`start ${keyframes[index]!.from}`) as StoredStart;
      return { start: { keyframe, opening: { ...opening, lasting: this.#file.events(lasting) } }, next };
    },
    before: (id) => {
      const found = this.#head.keyframes.findLast(({ from }) => from < id);
      return found === undefined ? null : (this.#read(`start ${found.from}`) as StoredStart).keyframe;
    },
  };

  /** Always the whole outline. */
  outlineSince(): OutlineUpdate {
    return this.#read("outline") as OutlineUpdate;
  }

  chart(): SessionChart | null {
    return (this.#read("requests") as { chart: SessionChart | null }).chart;
  }

  ofKey(key: Key, before: number): number[] {
    return idsOfKey(this.#read(`key ${key}`, []) as number[], this.#head.holdings, before);
  }

  #read(name: string, absent?: unknown): unknown {
    try {
      const part = readPart(this.#file.path + indexSuffix, name) ?? absent;
      if (part === undefined) throw new Error("a part is missing");
      return part;
    } catch (error) {
      this.isBroken = true;
      throw new LabError(
        "bad_session_file",
        `The index of this recording cannot be read (${(error as Error).message}). Try again, and a new one is made.`,
      );
    }
  }
}
