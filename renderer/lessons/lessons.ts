import { listed } from "../../shared/text/listed.ts";
import type { CommandName, DataAnswer } from "../../shared/contract/contract.ts";
import { asNodeId, type NodeId } from "../../shared/ids.ts";
import type { RecordedEvent } from "../../shared/trace/event.ts";
import { naturalOrder } from "../../shared/trace/history.ts";
import { modelAt } from "../../shared/trace/model.ts";
import { isSupported, type Needing } from "../base/features.ts";
import { duration } from "../base/format.ts";
import { refusalOf } from "../base/joined.ts";
import { labStore } from "../base/store.ts";
import { type Guide, newestEvent, runningNodes, statusOf } from "./guide.ts";

/** The result of a step. */
export interface Seen {
  readonly text: string;
}

export interface LessonStep {
  /** The label of the button that does the step. */
  readonly action: string;
  /** Explains the step before it is done. */
  readonly text: string;
  /** Does the step and shows its result. */
  perform(guide: Guide): Promise<Seen>;
}

export interface Lesson extends Needing {
  readonly id: "follow" | "cut" | "clock";
  readonly title: string;
  readonly text: string;
  /** The key that the lesson writes. If it is played again on the same cluster, it takes a new key. */
  readonly key: string;
  /** The commands that a joined cluster must allow. */
  readonly commands: readonly CommandName[];
  /** Returns the steps for one run with this key. They share the state of that run. */
  start(key: string): readonly LessonStep[];
}

const quoted = (answer: DataAnswer) => listed(answer.values.map(({ value }) => `“${value}”`));

/** Waits for the newest event with this name about a key. */
const newest = (guide: Guide, name: string, key: string, since: number, node?: string) =>
  guide.until(`the event “${name}” of ${key}`, ({ history }) =>
    newestEvent(
      history.all,
      (each) =>
        each.id > since &&
        each.name === name &&
        each.key === key &&
        (node === undefined || each.node === node),
    ),
  );

/** A client's request, all events that it caused, and the reply. */
async function followed(guide: Guide, node: string, key: string, since: number) {
  const request = await newest(guide, "request", key, since, node);
  const events = await guide.outcomeOf(request);
  const reply = events.find((event) => event.name === "reply" && event.node === node);
  return { request, reply: reply ?? request };
}

/** The id of the newest event. All later events have higher ids. */
const here = (guide: Guide) => guide.until("the timeline", ({ history }) => history.all.at(-1)?.id ?? 0);

function someNode(guide: Guide, among: readonly string[] = runningNodes(guide.lab())): string {
  const running = runningNodes(guide.lab());
  const node = among.find((each) => running.includes(each));
  if (node === undefined) throw new Error("No node runs. Start one with the button Restart.");
  return node;
}

const follow: Lesson = {
  id: "follow",
  title: "Write a value and follow it",
  text: "One write becomes messages, copies and a reply. See how a reader elsewhere learns of it.",
  key: "drink",
  commands: ["data.put"],
  needs: ["keys"],
  start(key) {
    let write: RecordedEvent;
    return [
      {
        action: `Write ${key} = tea`,
        text: "A client asks one node to store a value. That node passes it on to the other owners of the key.",
        async perform(guide) {
          const since = await here(guide);
          // The first owner will coordinate the read. If another one takes the write, the way between them can be seen.
          const node = someNode(guide, [
            ...guide.ownersOf(key).slice(1).sort(naturalOrder),
            ...runningNodes(guide.lab()),
          ]);
          const answer = await guide.call("data.put", { node, key, value: "tea" });
          const { request, reply } = await followed(guide, node, key, since);
          write = request;
          guide.show();
          const holders = answer.replicas.length > 0 ? answer.replicas : guide.ownersOf(key);
          return {
            text: `${listed(holders)} each hold a copy: their lanes show it. The client had its answer after ${duration(reply.at - request.at)}, when ${answer.successful.length || "enough"} of them had stored it.`,
          };
        },
      },
      {
        action: "Read it elsewhere",
        text: "Ask another node for the value, and see how it can know of the write.",
        async perform(guide) {
          const since = await here(guide);
          const owners = guide.ownersOf(key);
          const others = runningNodes(guide.lab()).filter((node) => !owners.includes(node));
          const node = someNode(guide, [...others, ...owners]);
          const answer = await guide.call("data.get", { node, key });
          const { reply } = await followed(guide, node, key, since);
          guide.show(write, reply);
          return {
            text: `${node} answered ${quoted(answer)}, because a chain of arrows leads from the write to its answer.`,
          };
        },
      },
    ];
  },
};

/** Splits the nodes into two sides, with an owner of the key on each. */
export function sidesAround(owners: readonly string[], nodes: readonly string[]): [string[], string[]] {
  const left = [owners[0]!];
  const right = owners.slice(1).toReversed();
  for (const node of nodes) {
    if (left.includes(node) || right.includes(node)) continue;
    (left.length <= right.length ? left : right).push(node);
  }
  return [left, [...right]];
}

const cut: Lesson = {
  id: "cut",
  title: "Cut the network and write on both sides",
  text: "Two clients write the same key, neither side hears of the other. Which value is right?",
  key: "meeting",
  commands: ["partition.make", "data.put"],
  needs: ["dots", "ring", "membership"],
  start(key) {
    let sides: readonly [string[], string[]] = [[], []];
    let writes: readonly RecordedEvent[] = [];
    return [
      {
        action: "Cut the network",
        text: `Find the owners of the key “${key}” and cut between them, so that each side holds a copy.`,
        async perform(guide) {
          const owners = guide.ownersOf(key);
          if (owners.length < 2)
            throw new Error("This needs two running owners of the key. Start the nodes that are down.");
          sides = sidesAround(owners, runningNodes(guide.lab()));
          await guide.call("partition.make", { kind: "custom", groups: sides.map((side) => [...side]) });
          guide.show();
          return { text: `${listed(sides[0])} on one side, ${listed(sides[1])} on the other.` };
        },
      },
      {
        action: "Write on both sides",
        text: "Each write waits for one copy only (W = 1), so both succeed.",
        async perform(guide) {
          const write = async (side: readonly string[], value: string) => {
            const [since, node] = [await here(guide), someNode(guide, side)];
            await guide.call("data.put", { node, key, value, context: {}, w: 1 });
            return (await followed(guide, node, key, since)).request;
          };
          writes = [await write(sides[0], "noon"), await write(sides[1], "six")];
          guide.show(...writes);
          return { text: "Both clients were told that their value is stored. No arrow crosses the cut." };
        },
      },
      {
        action: "Heal and read",
        text: "The sides find each other again. A read that asks every owner brings their copies together.",
        async perform(guide) {
          await guide.call("partition.heal", {});
          await untilAllAlive(guide);
          const [since, node] = [await here(guide), someNode(guide, sides[0])];
          const answer = await guide.call("data.get", { node, key, r: guide.ownersOf(key).length });
          await followed(guide, node, key, since);
          guide.show(...writes);
          return {
            text: `${node} answered ${quoted(answer)}. Neither write could have known of the other, so neither is thrown away.`,
          };
        },
      },
    ];
  },
};

/** Right after a heal, an owner may still be thought dead, and a read would miss its version. */
const untilAllAlive = (guide: Guide) =>
  guide.until("the nodes to find each other", ({ history }) => {
    const { beliefs } = modelAt(history, null);
    const nodes = runningNodes(guide.lab()).map(asNodeId);
    const isAlive = (observer: NodeId, node: NodeId) =>
      observer === node || beliefs.get(observer)?.get(node)?.status === "alive";
    return nodes.every((observer) => nodes.every((node) => isAlive(observer, node))) || null;
  });

const clock: Lesson = {
  id: "clock",
  title: "Kill a node and lose its clock",
  text: "A node that forgets its clock gives new events old numbers. See what that does.",
  key: "greeting",
  commands: ["node.kill", "node.restart", "data.put"],
  needs: ["keys"],
  start(key) {
    let node = "";
    let write: RecordedEvent;
    return [
      {
        action: "Write through one node",
        text: "A node numbers all its events. It saves that clock on disk before anything leaves the node.",
        async perform(guide) {
          const since = await here(guide);
          node = someNode(guide, [...guide.ownersOf(key), ...runningNodes(guide.lab())]);
          await guide.call("data.put", { node, key, value: "hello" });
          write = (await followed(guide, node, key, since)).request;
          guide.show();
          return { text: `Watch ${node}. It gave the write the number ${countAt(write)}.` };
        },
      },
      {
        action: "Kill it",
        text: "A crash: no goodbye, no flush. What was on disk is all that is left.",
        async perform(guide) {
          await guide.call("node.kill", { node });
          await guide.until(`${node} to be gone`, (state) =>
            statusOf(state, node) === "killed" ? true : null,
          );
          guide.show();
          return { text: `${node} is dead: its lane ends. The others will notice by its silence.` };
        },
      },
      {
        action: "Start it without its clock",
        text: "Its data is still there, but its clock store is emptied, as after restoring an old backup.",
        async perform(guide) {
          const since = await here(guide);
          await guide.call("node.restart", { node, clock: "lose" });
          await guide.until(`${node} to run`, (state) => (statusOf(state, node) === "running" ? true : null));
          const start = await guide.until(`the first event of ${node}`, ({ history }) =>
            newestEvent(
              history.all,
              (event) => event.id > since && event.node === node && event.name === "start",
            ),
          );
          guide.show(write, start);
          return {
            text: `The write was number ${countAt(write)} of ${node}. Its restart came later, and is number ${countAt(start)}.`,
          };
        },
      },
    ];
  },
};

/** The counter of the event's own node in its clock. */
const countAt = (event: RecordedEvent) => event.clock?.[event.node] ?? 0;

export const lessons: readonly Lesson[] = [follow, cut, clock];

/** The cards that can run on the present cluster. */
export const supportedLessons = (): readonly Lesson[] => lessons.filter((lesson) => isSupported(lesson));

export const refusalOfLesson = ({ commands }: Lesson): string | null =>
  refusalOf(labStore.getState().lab, commands);

export const lessonAfter = (lesson: Lesson): Lesson | undefined =>
  supportedLessons()
    .slice(supportedLessons().indexOf(lesson) + 1)
    .find((next) => refusalOfLesson(next) === null);
