/**
 * The lab of the site. It is the window's connection, but nothing leaves the page: its parts answer the commands, and a
 * command that no part answers is refused with a sentence.
 */
import {
  type CommandName,
  type CommandParams,
  type CommandResults,
  type LabConnection,
  type LabEventName,
  type LabEvents,
  type LabState,
  withoutCluster,
} from "../../shared/contract/contract.ts";
import { LabError } from "../../shared/contract/errors.ts";
import { type Handlers, paramsOf } from "../../shared/contract/handlers.ts";
import { Recordings } from "./recordings.ts";

/** A part of the lab, such as its scenarios or its cluster. */
export interface SitePart {
  /** They get checked parameters, and throw LabError. The window is sent the state after each. */
  readonly handlers: Partial<Handlers>;
  /** The fields of the state that the part decides. The window keeps the values, so they must not be changed later. */
  state?(): Partial<LabState>;
}

/** `what` is the subject of the sentence. */
export const needsInstall = (what = "This"): LabError =>
  new LabError("refused", `${what} does not work in a web page: install Lightcone on your computer for it.`);

export class SiteLab implements LabConnection {
  readonly version: string;
  readonly recordings = new Recordings((news) => this.#emit("events", news));
  readonly #parts: SitePart[] = [{ handlers: { "lab.state": () => this.#state() } }, this.recordings];
  readonly #listeners = new Map<LabEventName, Set<(payload: never) => void>>();
  #isChanged = false;

  constructor(version: string) {
    this.version = version;
  }

  /** A part may be added at any time, so that its code is loaded only when it is needed. */
  add(part: SitePart): void {
    this.#parts.push(part);
    this.changed();
  }

  /** Sends the state to the window, once for all changes of this task. */
  changed(): void {
    if (this.#isChanged) return;
    this.#isChanged = true;
    queueMicrotask(() => {
      this.#isChanged = false;
      this.#emit("state", this.#state());
    });
  }

  notice(notice: LabEvents["notice"]): void {
    this.#emit("notice", notice);
  }

  async call<Name extends CommandName>(
    name: Name,
    params: CommandParams<Name>,
  ): Promise<CommandResults[Name]> {
    const handler = this.#parts.findLast(({ handlers }) => name in handlers)?.handlers[name];
    if (handler === undefined) throw needsInstall();
    try {
      return ((await handler(paramsOf(name, params) as CommandParams<Name>)) ?? {}) as CommandResults[Name];
    } finally {
      if (!isQuestion(name)) this.changed();
    }
  }

  on<Name extends LabEventName>(name: Name, listener: (payload: LabEvents[Name]) => void): () => void {
    const listeners = this.#listeners.get(name) ?? new Set();
    this.#listeners.set(name, listeners.add(listener));
    return () => void listeners.delete(listener);
  }

  /** This connection cannot be lost. */
  onConnected(): () => void {
    return () => undefined;
  }

  close(): void {
    this.#listeners.clear();
  }

  #state(): LabState {
    const state = { ...withoutCluster, version: this.version, session: this.recordings.live.info };
    return Object.assign(state, ...this.#parts.map((part) => part.state?.())) as LabState;
  }

  #emit<Name extends LabEventName>(name: Name, payload: LabEvents[Name]): void {
    for (const listener of this.#listeners.get(name) ?? []) listener(payload as never);
  }
}

/** These commands are frequent and change nothing, so the window need not draw again after them. */
const isQuestion = (name: CommandName): boolean => /^events\.|\.(state|list|source)$/.test(name);
