/** A run of programs that is played by hand, judged by its workload's checker, and explained as a transcript. */
import { expect } from "vitest";
import type { History, Operation, Verdict } from "../../../../../shared/checks/types.ts";
import type { Explanation } from "../../../../../shared/explain/explanation.ts";
import { explainFailedRun } from "../../../../../shared/explain/failure.ts";
import type { Step } from "../../../../../shared/explain/steps/types.ts";
import { failureOf } from "../../../../../shared/kinds/program/errors.ts";
import { proveInvalid } from "../../../../../shared/explain/steps/proof.ts";
import { warnOfOverload } from "../../../../../shared/kinds/program/scenario/breakdowns.ts";
import { explanationLines } from "../../../../../shared/report/explanation-lines.ts";
import { EventLog } from "../../../../../shared/trace/event-log.ts";
import { programNodes } from "../../../../../shared/kinds/program/settings.ts";
import type { Completion, ProgramRequest } from "../../../../../shared/kinds/program/types.ts";
import { protocols } from "../../../../../shared/kinds/program/protocols/all.ts";
import type { Detail, Json, RecordedEvent } from "../../../../../shared/events/event.ts";
import { type Proof, resultFieldsOf } from "../../../../../shared/trace/proof.ts";
import { ProgramRun } from "../../../pictures/story/program-run.ts";
import type { WorkloadName } from "../../../../../shared/workloads/all.ts";
import { checkAnswers } from "../../../../../shared/checks/check-answers.ts";

type Body = { readonly type: string } & Detail;

interface Call {
  readonly request: ProgramRequest;
  readonly asked: RecordedEvent;
  end?: { readonly reply: RecordedEvent; readonly completion: Completion };
}

export class Stage extends ProgramRun {
  readonly nodes: readonly string[];
  readonly #workload: WorkloadName;
  readonly #calls: Call[] = [];

  constructor(workload: WorkloadName, count: number) {
    super(workload, count);
    this.#workload = workload;
    this.nodes = programNodes(count);
    this.wait(1_000);
  }

  ask(node: string, request: ProgramRequest): Call {
    const { kind, final: _, ...fields } = request;
    const call = { request, asked: this.request(node, `c${this.#calls.length}`, { type: kind, ...fields }) };
    this.#calls.push(call);
    this.wait(1);
    return call;
  }

  answer(call: Call, result: Json = null): void {
    const reply = this.reply(call.asked, { type: `${call.request.kind}_ok`, result });
    call.end = { reply, completion: { ok: true, result } };
    this.wait(1);
  }

  /** Without a code, the client gives up. */
  fail(call: Call, code?: number, text = ""): void {
    if (code === undefined) this.wait(5_000);
    const reply = this.reply(call.asked, code === undefined ? null : { type: "error", code, text });
    const timeout = { ok: false, definite: false, code: "timeout", message: "No answer came." } as const;
    call.end = { reply, completion: code === undefined ? timeout : failureOf({ code, text }) };
  }

  /** A whole operation. `work` is what the node does before it answers. */
  call(node: string, request: ProgramRequest, result: Json = null, work = () => {}): void {
    const call = this.ask(node, request);
    work();
    this.answer(call, result);
  }

  /** A message that arrives. */
  pass(from: string, to: string, body: Body): void {
    const send = this.send(from, to, body);
    this.wait(1);
    this.deliver(send);
  }

  lose(from: string, to: string, body: Body): void {
    this.drop(this.send(from, to, body));
  }

  /** A call to a service. `answer` is the value that it reads, or the code of an error. */
  use(
    node: string,
    service: string,
    body: Body,
    answer: { value?: Json; code?: number; text?: string } = {},
  ): void {
    const id = this.events.length;
    this.pass(node, service, { ...body, msg_id: id });
    this.pass(service, node, {
      type: "code" in answer ? "error" : `${body.type}_ok`,
      in_reply_to: id,
      ...answer,
    });
  }

  heal(): void {
    this.lab("heal", { id: 1 });
  }

  killAndRestart(node: string): void {
    this.lab("kill", { node, pid: 1 });
    this.lab("exited", { node, code: null, signal: "SIGKILL", expected: true });
    this.wait(500);
    this.lab("restart", { node });
    this.start(node);
  }

  /** After ten seconds, each node gives its answer to a final read. */
  readAll(...answers: readonly Json[]): void {
    this.wait(10_000);
    for (const [index, answer] of answers.entries())
      this.call(`n${index}`, { kind: "read", final: true }, answer);
  }

  get operations(): History {
    const workload = protocols[this.#workload];
    return this.#calls.map(({ request, asked, end }, id): Operation => {
      const meaning = workload.meaningOf(request, end?.completion ?? null)!;
      const returned = end === undefined || meaning.outcome === "unknown" ? Infinity : end.reply.id;
      const times = { invoked: asked.id, returned, invokedNs: asked.at * 1e6, returnedNs: null };
      const failure = end?.completion.ok === false && {
        error: end.completion.code,
        reason: end.completion.message,
      };
      return { id, process: `c${id}`, ...failure, ...meaning, ...times, node: asked.node, events: [asked] };
    });
  }

  #check(consistency: readonly string[] = []): Verdict {
    const limits = { states: 1e6, isTimeUp: () => false };
    const verdict = checkAnswers(this.#workload, this.operations, limits, { consistency });
    expect(verdict.verdict, verdict.summary).toBe("invalid");
    return verdict;
  }

  /** The public proof of what the workload's checker finds. */
  explain(consistency?: readonly string[]): Proof {
    const history = this.operations;
    return proveInvalid(this.#check(consistency), history, this.events, (log) =>
      warnOfOverload(log, history),
    );
  }

  /** Without the proof of a breakdown, the failure is the one that the workload's checker finds. */
  explanation(breakdown?: Proof, consistency?: readonly string[]): Explanation {
    const stored = breakdown ?? this.explain(consistency);
    expect(stored.claims?.failed, stored.text).toEqual([]);
    const refuted = breakdown === undefined ? this.#check(consistency) : undefined;
    const failure = { ...resultFieldsOf(stored), stored, refuted, history: this.operations };
    return explainFailedRun(EventLog.of(this.events), failure);
  }

  openSteps(): Step[] {
    return this.explanation().list!.steps.filter(({ fold }) => fold === undefined);
  }

  /** As the terminal prints it. */
  transcript(breakdown?: Proof, consistency?: readonly string[]): string {
    return explanationLines(this.explanation(breakdown, consistency)).join("\n");
  }
}

/** Compares the transcripts of named cases with a file in ./transcripts. `vitest -u` rewrites it. */
export async function expectTranscripts(file: string, cases: Record<string, () => string>): Promise<void> {
  const blocks = Object.entries(cases).map(([name, play]) => `> ${name}\n${play()}\n`);
  await expect(blocks.join("\n")).toMatchFileSnapshot(`${import.meta.dirname}/transcripts/${file}.txt`);
}
