/**
 * Redaction: what no export and no page of a run may show. These are full paths, and the secrets of real servers and
 * programs (../../text/secrets.ts).
 *
 * It needs only the recording, so it also covers those of earlier releases. It does not know the variables of a system
 * file: the lab hides their values while it records.
 *
 * Guarantee: the keys, values and idempotency keys of clients' operations never change, and neither do ids.
 */
import type { Source } from "../../contract/source.ts";
import { isRecord } from "../../events/detail.ts";
import { type Detail, type Json, labLane, type TraceEvent } from "../../events/event.ts";
import { hidden, isSecretSetting, Secrets, type TextKind } from "../../text/secrets.ts";
import { clusterOf } from "../../trace/cluster.ts";
import {
  isNotProse,
  mapProse,
  mapStrings,
  operationFields,
  operationTexts,
} from "../../trace/event-texts.ts";
import { RelativePaths } from "./relative-paths.ts";
import { rewriteScenario, type ScenarioWord, wordsOfScenario } from "./scenario-text.ts";

/** What the exporting machine knows. Its processes have inherited these variables. */
export interface Machine {
  readonly home: string;
  readonly variables: Readonly<Record<string, string | undefined>>;
}

/** In other kinds than real servers and programs, only these events can name a file. Others quote clients' data. */
const namingFiles: ReadonlySet<string> = new Set(
  "cluster node-added restart exited disconnected damage disk-copy old-disk error print stop property-broken".split(
    " ",
  ),
);

const isSetting = ({ path }: ScenarioWord): boolean => path[0] === "cluster" && path[1] === "settings";
const isOfOperation = (word: ScenarioWord): boolean =>
  word.path[0] !== "cluster" && word.path.some((field) => operationFields.has(field) || field === "ask");
const mayNameFile = (word: ScenarioWord): boolean =>
  word.path[0] !== "steps" &&
  word.path[0] !== "expect" &&
  !isOfOperation(word) &&
  /kind|command|workload|modules?|file/u.test(word.path.join(" "));

const fieldsOf = (value: Json | undefined): Detail => (isRecord(value) ? value : {});

const mapFields = (all: Json | undefined, rewrite: (name: string, value: Json) => Json): Detail =>
  Object.fromEntries(Object.entries(fieldsOf(all)).map(([name, value]) => [name, rewrite(name, value)]));

/** Whether this word of a command line is the value of the flag before it. */
const followsSecretFlag = (word: unknown, before: unknown): boolean =>
  typeof before === "string" &&
  /^--?[\w-]+$/u.test(before) &&
  isSecretSetting(before, word) &&
  !String(word).startsWith("-");

export class Redaction {
  /** True for real servers and programs. Then `learn` must get all events first. */
  readonly hasSecrets: boolean;
  readonly #isOfLab: boolean;
  readonly #secrets = new Secrets();
  readonly #paths: RelativePaths;

  /** `cluster` is the lab's event of that name. An import or a sketch has none, and its events stay as they are. */
  constructor(cluster: TraceEvent | undefined, source: Source | null, machine: Machine) {
    this.#isOfLab = cluster !== undefined;
    this.hasSecrets =
      cluster !== undefined &&
      clusterOf(cluster).features.some((each) => each === "system" || each === "program");
    this.#paths = new RelativePaths(machine.home);
    if (this.hasSecrets) this.#secrets.addSettings(machine.variables);
    if (cluster !== undefined) this.#learnCluster(cluster.detail ?? {});
    const words = source?.kind === "scenario" ? wordsOfScenario(source.text) : [];
    for (const word of words) {
      if (isSetting(word)) this.#secrets.addSettings({ [word.name]: word.value });
      if (typeof word.value !== "string") continue;
      if (isOfOperation(word)) this.#secrets.spare(word.value);
      else if (mayNameFile(word)) this.#paths.addFile(word.value);
    }
  }

  learn(events: readonly TraceEvent[]): void {
    if (!this.hasSecrets) return;
    for (const event of events) {
      for (const text of operationTexts(event)) this.#secrets.spare(text);
      mapProse(event, (text, kind) => {
        this.#secrets.addNamedIn(text, kind);
        return text;
      });
    }
  }

  /** False if an event of this name never changes. */
  concerns(name: string): boolean {
    return this.hasSecrets || (this.#isOfLab && namingFiles.has(name));
  }

  /** Returns the event itself if nothing has changed. */
  event<Event extends TraceEvent>(event: Event): Event {
    if (event.detail === undefined || !this.concerns(event.name)) return event;
    if (event.node === labLane && event.name === "cluster")
      return { ...event, detail: this.#cluster(event.detail) };
    return mapProse(event, (text, kind) => this.text(text, kind));
  }

  text(text: string, kind: TextKind = "text"): string {
    const shown = this.hasSecrets ? this.#secrets.hide(text, kind) : text;
    return this.#paths.shorten(shown, (range) => this.#secrets.isSpared(shown, range));
  }

  /** For a report, a finding or a view, which may quote statements. Of other kinds, they quote only clients' data. */
  prose<Value>(value: Value): Value {
    return this.hasSecrets ? mapStrings(value, (text) => this.text(text, "statement"), isNotProse) : value;
  }

  /** For notes and slides. Returns the value itself if nothing has changed. */
  written<Value>(value: Value): Value {
    const rewrite = (text: string, path: readonly string[]): string => {
      if (this.hasSecrets) return this.text(text, path.includes("details") ? "statement" : "text");
      // The cells of a log and the values on a map are clients' data.
      return ["cells", "holds", "card", "levels"].some((field) => path.includes(field))
        ? text
        : this.text(text);
    };
    return mapStrings(value, rewrite, isNotProse);
  }

  source(source: Source | null): Source | null {
    if (source?.kind !== "scenario") return source;
    const { text, finding, changes, recorded } = source;
    const runs = (all: NonNullable<Source["changes"]>) =>
      all.map((run) => ({ ...run, events: run.events.map((event) => this.event(event)) }));
    return {
      ...source,
      file: this.#paths.shorten(source.file),
      text: this.#scenario(text),
      ...(finding && { finding: this.prose(finding) }),
      ...(changes && { changes: runs(changes) }),
      ...(recorded && { recorded: { ...recorded, changes: runs(recorded.changes) } }),
    };
  }

  #learnCluster({ kind, settings, system }: Detail): void {
    const { command = [], ...named } = fieldsOf(settings);
    const words = Array.isArray(command) ? command.map(String) : [];
    for (const word of typeof kind === "string" ? [kind, ...words] : words) this.#paths.addFile(word);
    if (!this.hasSecrets) return;
    this.#secrets.addSettings(named);
    for (const [name, setting] of Object.entries(fieldsOf(fieldsOf(system)["settings"])))
      this.#secrets.addSettings({ [name]: fieldsOf(setting)["default"] });
    for (const [index, word] of words.entries()) {
      const [, name = "", value = word] = /^([\w-]+)=(.*)$/su.exec(word) ?? [];
      this.#secrets.addSettings({
        [followsSecretFlag(word, words[index - 1]) ? words[index - 1]! : name]: value,
      });
    }
  }

  #cluster(detail: Detail): Detail {
    const shortened = mapStrings(detail, (text) => this.#paths.shorten(text));
    if (!this.hasSecrets) return shortened;
    const { settings, system } = shortened;
    const declared = (name: string, setting: Json): Json =>
      mapFields(setting, (field, value) => (field === "about" ? value : this.#setting(name, value)));
    return {
      ...shortened,
      ...(settings !== undefined && {
        settings: mapFields(settings, (name, value) => this.#setting(name, value)),
      }),
      ...(isRecord(system) && { system: { ...system, settings: mapFields(system["settings"], declared) } }),
    };
  }

  #setting(name: string, value: Json): Json {
    if (Array.isArray(value))
      return value.map((word: Json, index) =>
        followsSecretFlag(word, value[index - 1]) ? hidden : this.#setting(name, word),
      );
    if (isSecretSetting(name, value)) return hidden;
    return typeof value === "string" ? this.text(value) : value;
  }

  #scenario(text: string): string {
    let before: unknown;
    const ofWord = (word: ScenarioWord): unknown => {
      const { name, value } = word;
      const isSecret = isSetting(word) && (isSecretSetting(name, value) || followsSecretFlag(value, before));
      before = value;
      if (isSecret && this.hasSecrets) return hidden;
      if (typeof value !== "string" || isOfOperation(word)) return value;
      if (mayNameFile(word) && !isSetting(word)) return this.#paths.shorten(value);
      return (this.hasSecrets && !isNotProse(name)) || mayNameFile(word) ? this.text(value) : value;
    };
    return rewriteScenario(text, ofWord, (comment) => this.text(comment));
  }
}
