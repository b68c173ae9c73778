/**
 * Plays only the open rows of a list on the handlers of its algorithm, without the simulator. If the list lacks a
 * step that the failure needs, a message or a timer comes from nowhere, or the property holds in the end.
 */
import { expect } from "vitest";
import type { Step } from "../../../../../shared/explain/steps/types.ts";
import { infoOf } from "../../../../../shared/kinds/algorithm/info.ts";
import { inOrder, neighboursOf } from "../../../../../shared/kinds/algorithm/members.ts";
import { firstSnapshot } from "../../../../../shared/kinds/algorithm/snapshot.ts";
import { canonicalText } from "../../../../../shared/text/canonical.ts";
import type { Json } from "../../../../../shared/events/event.ts";
import { detailOf, isLab, isLocal } from "../../../../../shared/events/typed.ts";
import type { Story } from "./wrong.ts";

type Handler = (node: object, ...given: unknown[]) => unknown;
type Group = "on" | "actions" | "timers";
type Handlers = Partial<Record<Group, Record<string, Handler>>> & { start?: Handler };

class Replay {
  readonly #story: Story;
  readonly #nodes;
  readonly #underWay: string[] = [];
  readonly #arrived = new Set<string>();

  constructor(story: Story) {
    this.#story = story;
    const all = inOrder(story.algorithm.definition, story.eventLog.lanes);
    this.#nodes = new Map(
      all.map((id) => [
        id,
        {
          id,
          ...this.#first(id),
          up: true,
          traitor: false,
          outputs: [] as Json[],
          timers: new Set<string>(),
        },
      ]),
    );
    for (const id of all) this.#run(id, ({ start }) => start);
  }

  get nodes() {
    return [...this.#nodes.values()];
  }

  play({ events, text, state }: Step): void {
    const step = events.map((id) => this.#story.eventLog.event(id)!);
    const cause = step[0]!;
    const { name, peer, detail } = cause;
    const node = this.#nodes.get(cause.node);
    const sent = this.#underWay.length;
    let first = sent;
    if (cause.type === "receive") {
      const message = canonicalText([peer!, cause.node, name, detail ?? {}]);
      if (text.startsWith("gets a copy of")) expect(this.#arrived, text).toContain(message);
      else {
        expect(this.#underWay, text).toContain(message);
        this.#underWay.splice(this.#underWay.indexOf(message), 1);
        first -= 1;
      }
      this.#arrived.add(message);
      this.#run(cause.node, ({ on }) => on?.[name], structuredClone(detail ?? {}), peer);
    } else if (isLocal(cause, "timer")) {
      const { timer = "" } = detailOf(cause, "timer");
      expect(node!.timers.delete(timer), text).toBe(true);
      this.#run(cause.node, ({ timers }) => timers?.[timer]);
    } else if (isLocal(cause, "action")) {
      const { action = "", value = null } = detailOf(cause, "action");
      this.#run(cause.node, ({ actions }) => actions?.[action], structuredClone(value));
    } else if (isLocal(cause, "traitor")) node!.traitor = true;
    else if (isLocal(cause, "start") && !node!.up) {
      Object.assign(node!, { up: true }, this.#story.variant.disk === false && this.#first(cause.node));
      this.#run(cause.node, ({ start }) => start);
    }
    if (step.some((event) => isLocal(event, "crash")))
      this.#underWay.length = first + step.filter(({ type }) => type === "send").length;
    const ended = detailOf(
      step.find((event) => isLab(event, "exited")),
      "exited",
    ).node;
    if (ended === undefined) return;
    expect(state).toBe("down");
    Object.assign(this.#nodes.get(ended)!, { up: false, state: this.#first(ended).state, timers: new Set() });
  }

  #first(id: string) {
    return structuredClone(firstSnapshot(this.#story.algorithm.definition, id));
  }

  #run(id: string, pick: (handlers: Handlers) => Handler | undefined, ...given: unknown[]): void {
    const { algorithm } = this.#story;
    const definition = algorithm.definition as Handlers & { traitor?: Handlers };
    const [node, all] = [this.#nodes.get(id)!, [...this.#nodes.keys()]];
    expect(node.up).toBe(true);
    const handler = (node.traitor ? pick(definition.traitor ?? {}) : undefined) ?? pick(definition);
    const send = (to: string | string[], type: string, body: Json) =>
      this.#underWay.push(...[to].flat().map((peer) => canonicalText([id, peer, type, body])));
    const facts = {
      ...node,
      all,
      peers: all.filter((other) => other !== id),
      neighbours: neighboursOf(algorithm.definition, id, all),
      options: infoOf(algorithm).options,
      send,
      after: (_ms: number, timer: string) => node.timers.add(timer),
      cancel: (timer: string) => node.timers.delete(timer),
      output: (value: Json) => node.outputs.push(structuredClone(value)),
      explain: () => undefined,
      // These algorithms draw only the lengths of their timers.
      random: () => 0.5,
    };
    handler?.(facts, ...given);
  }
}

export function expectComplete(story: Story): void {
  const { algorithm, eventLog, broken, open } = story;
  const isAtEnd = broken.words.endsWith("at the end");
  const replay = new Replay(story);
  for (const row of open) replay.play(row);
  const property = /^"(.*)" is /.exec(broken.words)![1]!;
  expect(algorithm.definition[isAtEnd ? "atEnd" : "always"]![property]!(replay.nodes)).toBe(false);

  const told = new Set(open.flatMap(({ events }) => events));
  const marked = open.filter(({ verdict }) => verdict === "wrong").flatMap(({ events }) => events);
  expect(marked).toEqual(
    broken.found.includes("No single step") ? [] : expect.arrayContaining([...broken.proof]),
  );
  const last = open.at(-1)!.events[0]!;
  const acts = eventLog.all.filter(
    (event) =>
      event.id < last && (isLab(event, "exited", "partition", "rule", "pause") || isLocal(event, "action")),
  );
  expect(acts.filter((event) => !told.has(event.id))).toEqual([]);
}
