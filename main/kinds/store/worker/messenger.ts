/**
 * Carries questions to other nodes, and their answers back. The messages pass through the core, so they
 * carry the epoch, appear in the trace, and suffer the faults of the links. A question is repeated until it is answered.
 */
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { NodeId } from "../../../../shared/ids.ts";
import type { PartMessage } from "../../../../shared/kinds/store/cluster-snapshots/cutter.ts";
import type { StoreHost } from "./ask-strong.ts";
import type { Subject } from "./views.ts";
import type { KeeperAnswers, KeeperQuestion } from "./snapshots/keeper.ts";
import type { LocalWriteQuestion } from "./snapshots/local-writes.ts";

/** Whether a node stays in the cluster (./decommission-guard). */
export type Intention = "staying" | "asking" | "going";

type Question = KeeperQuestion | LocalWriteQuestion | { readonly kind: "intention" };

interface Answers extends KeeperAnswers {
  intention: Intention;
  "write-local": void;
}

type Responder = (question: Question) => Promise<unknown>;

/** `problem` is a sentence. */
export type Reply<Answer> = { readonly answer: Answer } | { readonly problem: string };

const repeatMs = 1_000;
const triesMax = 6;

const silence = (node: NodeId): Reply<never> => ({ problem: `${node} does not respond.` });

export class Messenger {
  readonly #subject: Subject;
  readonly #host: StoreHost;
  readonly #respond: Responder;
  readonly #waiting = new Map<
    string,
    { readonly node: NodeId; readonly resolve: (reply: unknown) => void }
  >();

  constructor(subject: Subject, host: StoreHost, respond: Responder) {
    this.#subject = subject;
    this.#host = host;
    this.#respond = respond;
  }

  /** Called after the message was given to the core. */
  async received(from: NodeId, { kind, id, content }: PartMessage): Promise<void> {
    await this.#host.awake();
    if (kind === "PART_REPLY") this.#waiting.get(id)?.resolve(content);
    else this.#send(from, "PART_REPLY", id, await this.#answer(content as Question));
  }

  /** No connection to this node can be made, so waiting for it is useless. */
  unreachable(gone: NodeId | null): void {
    for (const { node, resolve } of this.#waiting.values()) if (node === gone) resolve(silence(node));
  }

  async ask<Asked extends Question>(node: NodeId, question: Asked): Promise<Reply<Answers[Asked["kind"]]>> {
    const reply = await (node === this.#subject.node
      ? this.#answer(question)
      : this.#askOther(node, question));
    return (reply ?? silence(node)) as Reply<Answers[Asked["kind"]]>;
  }

  /** Asks all members that have not left. This node's answer is the first. */
  async askAll<Asked extends Question>(
    question: Asked,
  ): Promise<{ answers: Map<NodeId, Answers[Asked["kind"]]>; unreachable: NodeId[] }> {
    const members = this.#subject.replica.members().filter(({ status }) => status !== "left");
    const nodes = [...new Set([this.#subject.node, ...members.map(({ node }) => node)])];
    const replies = await Promise.all(nodes.map((node) => this.ask(node, question)));
    const answers = new Map(
      replies.flatMap((reply, index) => ("answer" in reply ? [[nodes[index]!, reply.answer] as const] : [])),
    );
    return { answers, unreachable: nodes.filter((node) => !answers.has(node)) };
  }

  /** Null when no reply comes. */
  async #askOther(node: NodeId, question: Question): Promise<unknown> {
    const id = randomUUID();
    const replied = new Promise((resolve) => this.#waiting.set(id, { node, resolve }));
    let reply: unknown = null;
    for (let tries = 0; reply === null && tries < triesMax && this.#mayAnswer(node); tries++) {
      this.#send(node, "PART_ASK", id, question);
      reply = await Promise.race([replied, sleep(repeatMs, null, { ref: false })]);
    }
    this.#waiting.delete(id);
    return reply;
  }

  #mayAnswer(node: NodeId): boolean {
    const status = this.#subject.replica.members().find((member) => member.node === node)?.status;
    return status !== "dead" && status !== "left";
  }

  #answer(question: Question): Promise<Reply<unknown>> {
    return this.#respond(question).then(
      (answer) => ({ answer: answer ?? null }),
      (error: Error) => ({ problem: error.message }),
    );
  }

  #send(to: NodeId, kind: PartMessage["kind"], id: string, content: unknown): void {
    this.#host.command({ kind: "send", to, body: { kind, id, content, rumours: [] } });
  }
}
