/** A cluster of programs with its recording, as the lab and a run make it. The benches use it too. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Cluster } from "../../../../../main/lab/cluster.ts";
import { DataDir } from "../../../../../main/lab/data-dir.ts";
import { ProgramBackend } from "../../../../../main/kinds/program/lab/backend.ts";
import type { HostOptions } from "../../../../../main/kinds/program/lab/host.ts";
import { Sessions } from "../../../../../main/sessions/sessions.ts";
import { programNodes, type ProgramSettings } from "../../../../../shared/kinds/program/settings.ts";
import type { ProgramRequest } from "../../../../../shared/kinds/program/types.ts";
import type { RecordedEvent } from "../../../../../shared/events/event.ts";

export const puppet = [process.execPath, join(import.meta.dirname, "puppet.mjs")];

interface Options extends HostOptions {
  readonly nodes?: number;
  readonly isRun?: boolean;
}

export class ProgramCluster {
  readonly events: RecordedEvent[] = [];
  readonly notices: string[] = [];
  readonly backend: ProgramBackend;
  readonly lab: Cluster;
  readonly #folder = mkdtempSync(join(tmpdir(), "lightcone-lab-"));
  readonly #dataDir = new DataDir(this.#folder);
  readonly #sessions = new Sessions(this.#dataDir.sessions, "test");

  private constructor(settings: Partial<ProgramSettings>, options: Options) {
    const all = { command: puppet, workload: "echo", ...settings };
    this.backend = new ProgramBackend({ kind: "program", settings: all as never }, options);
    this.lab = new Cluster({
      settings: {
        name: "test",
        clockStore: "memory",
        ...(options.isRun === true && { scratch: this.#folder }),
      },
      backend: this.backend,
      dataDir: this.#dataDir,
      sessions: this.#sessions,
      opsPerSecond: 0,
      onChange() {},
      onRecorded: (events) => this.events.push(...events),
      onNotice: (_, sentence) => this.notices.push(sentence),
    });
  }

  /** Resolves when each node serves or has failed. */
  static async start(
    settings: Partial<ProgramSettings> = {},
    options: Options = {},
  ): Promise<ProgramCluster> {
    const cluster = new ProgramCluster(settings, options);
    await cluster.lab.start(programNodes(options.nodes ?? 1));
    return cluster;
  }

  call(node: string, request: ProgramRequest): Promise<unknown> {
    return this.backend.call(node, request);
  }

  /** Lets a puppet run the body of a function, and returns its result. */
  async do<Result = unknown>(node: string, code: string): Promise<Result> {
    return ((await this.call(node, { kind: "do", code })) as { value: Result }).value;
  }

  /** The lines of a puppet's stdin with this type, as they came. */
  seen(node: string, type: string): Promise<string[]> {
    return this.do(node, `return seen.filter((line) => JSON.parse(line).body.type === "${type}")`);
  }

  async recorded(name: string): Promise<RecordedEvent[]> {
    await this.lab.recordAll();
    return this.events.filter((event) => event.name === name);
  }

  misbehaviour(kind: string) {
    return this.backend.counts!.misbehaviours.find((each) => each.kind === kind);
  }

  state(node: string) {
    return this.lab.supervisor.get(node).state;
  }

  async close(): Promise<void> {
    await this.lab.close();
    this.#sessions.close();
    this.#dataDir.close();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

/** The rules of a recording that it breaks: lanes without gaps and in order of time, and each end after its beginning. */
export function flawsOf(events: readonly RecordedEvent[]): string[] {
  const lasts = new Map<string, RecordedEvent>();
  const begun = new Set<string | undefined>();
  return events.flatMap((event) => {
    const { id, node, life, seq, at, type, name, message, request } = event;
    const last = lasts.get(`${node} ${life}`);
    lasts.set(`${node} ${life}`, event);
    if (seq !== (last?.seq ?? 0) + 1 || at < (last?.at ?? 0)) return `event ${id} is out of order`;
    if (type === "send" || name === "request") begun.add(message ?? request);
    const isEnd = type === "receive" || type === "lost" || name === "reply";
    return isEnd && !begun.has(message ?? request) ? `event ${id} has no beginning` : [];
  });
}
