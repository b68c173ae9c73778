/**
 * The scenarios that a lab offers: those that come with Lightcone, the user's own in the folder `scenarios` of the data
 * directory, and files that were opened in a window. These are kept only in memory.
 */
import { readdirSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { badInput } from "../../shared/contract/errors.ts";
import { type LoadedScenario, openedId, scenarioInfoOf } from "../../shared/contract/runs.ts";
import type { ScenarioInfo } from "../../shared/contract/studio.ts";
import { parseCover } from "../../shared/scenario/cover.ts";
import { isSystemFile } from "../../shared/text/code-file.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { userPath } from "../files/path.ts";
import { locateCode } from "../scenario/locate-code.ts";
import { readScenario, readScenarioText, recogniseScenario } from "../scenario/read-scenario.ts";
import { hasRecording } from "../scenario/recorded-lesson.ts";
import { ScenarioError } from "../../shared/text/settings/problem.ts";

const ending = /\.ya?ml$/;
const noFolder =
  "A browser does not reveal the path of a file: write the full path into the scenario, or play it with lightcone run.";

export class Library {
  /** Files in later folders hide earlier ones of the same name. */
  readonly #folders: readonly string[];
  readonly #shipped: string | undefined;
  readonly #opened = new Map<string, LoadedScenario>();
  readonly #known = new Map<string, { readonly stamp: string; readonly info: ScenarioInfo }>();

  /** The files in `shipped` come before those of `folders`. They are known to be sound, so `list` reads only their covers. */
  constructor(folders: readonly string[], shipped?: string) {
    this.#folders = shipped === undefined ? folders : [shipped, ...folders];
    this.#shipped = shipped;
  }

  /** Parses new files one at a time, so that `list` is quick. A busy lab would hold up the messages of programs. */
  async readAhead(): Promise<void> {
    for (const [id, path] of this.#paths()) {
      if (this.#known.has(path)) continue;
      await setImmediate();
      try {
        this.#infoOf(id, path);
      } catch {
        // `list` reports the mistake.
      }
    }
  }

  /** All scenario files, sorted by name. One that cannot be used has the reason. Changed files are read again. */
  list(): ScenarioInfo[] {
    const ofWindows = [...this.#opened.values()].map(({ id, path }) => [id, path] as const);
    return [...this.#paths(), ...ofWindows].flatMap(([id, path]) => {
      try {
        const opened = this.#opened.get(id);
        return opened === undefined ? this.#infoOf(id, path) : scenarioInfoOf(withFreshSystem(opened));
      } catch (error) {
        // It belongs to a scenario beside it.
        if (error instanceof ScenarioError && error.kind === "system-file") return [];
        return {
          id,
          path,
          name: id,
          lesson: null,
          hasSlides: false,
          summary: null,
          about: null,
          setting: null,
          predict: null,
          error: messageOf(error),
        };
      }
    });
  }

  /** Throws LabError when the file does not exist, or with the mistake in it and its line. */
  load(id: string): LoadedScenario {
    const opened = this.#opened.get(id);
    if (opened !== undefined) return asBadInput(() => withFreshSystem(opened));
    const path = this.#paths().get(id);
    if (path === undefined) throw badInput(`There is no scenario "${id}" any more.`);
    return asBadInput(() => loadFile(id, path));
  }

  /**
   * Returns the id of the file, or null when it is not a scenario. Throws LabError with a mistake and its line. A browser
   * does not tell the `path`: the file then counts as one of the last folder.
   */
  open(name: string, bytes: Buffer, path?: string): string | null {
    const folder = path === undefined ? this.#folders.at(-1)! : dirname(userPath(path));
    const adviceOn = (mistake: string) =>
      path === undefined && mistake.includes(folder) ? ` ${noFolder}` : "";
    const read = asBadInput(() => recogniseScenario(bytes, name, folder), adviceOn);
    if (read === null) return null;
    const id = openedId(name);
    this.#opened.set(id, { id, path: name, ...read });
    return id;
  }

  /** Parsing all lessons would hold up the lab each time that the palette opens. */
  #infoOf(id: string, path: string): ScenarioInfo {
    const { ctimeMs, size, ino } = statSync(path, { throwIfNoEntry: false }) ?? {};
    const stamp = [ctimeMs, size, ino, hasRecording(path)].join();
    const known = this.#known.get(path);
    // The commands of a system file may have changed without the scenario.
    if (known?.stamp !== stamp || known.info.codeFiles?.some(isSystemFile) === true)
      this.#known.set(path, { stamp, info: scenarioInfoOf(this.#coverOf(id, path) ?? loadFile(id, path)) });
    return this.#known.get(path)!.info;
  }

  #coverOf(id: string, path: string): LoadedScenario | null {
    if (this.#shipped === undefined || path !== join(this.#shipped, basename(path))) return null;
    const text = readScenarioText(path, basename(path));
    const scenario = parseCover(text);
    return scenario && { id, path, text, scenario, ...(hasRecording(path) && { isRecorded: true }) };
  }

  #paths(): Map<string, string> {
    const found = new Map<string, string>();
    for (const folder of this.#folders) {
      if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) continue;
      for (const file of readdirSync(folder)) {
        if (ending.test(file)) found.set(file.replace(ending, ""), join(folder, file));
      }
    }
    return new Map([...found].toSorted(([a], [b]) => (a < b ? -1 : 1)));
  }
}

const loadFile = (id: string, path: string): LoadedScenario => ({
  id,
  path,
  ...readScenario(path, basename(path), hasRecording(path)),
  ...(hasRecording(path) && { isRecorded: true }),
});

/** The user agrees to the commands that the system file has now. */
const withFreshSystem = (opened: LoadedScenario): LoadedScenario =>
  isSystemFile(opened.scenario.cluster.kind ?? "")
    ? { ...opened, ...locateCode(opened, "", opened.path) }
    : opened;

function asBadInput<Result>(read: () => Result, adviceOn = (_mistake: string) => ""): Result {
  try {
    return read();
  } catch (error) {
    throw badInput(messageOf(error) + adviceOn(messageOf(error)));
  }
}
