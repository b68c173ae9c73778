/** The parts that all processes of one cluster of programs share. They exist from the start of the first process. */
import type { NodeId } from "../../../../shared/ids.ts";
import type { ProgramCounts } from "../../../../shared/kinds/program/counts.ts";
import { KeptLog } from "../../../../shared/text/log.ts";
import type { ProgramSettings } from "../../../../shared/kinds/program/settings.ts";
import type { Body, Client, ClientLine } from "../../../../shared/kinds/program/types.ts";
import type { NodeToLab } from "../../../worker/control.ts";
import { Clients } from "./clients.ts";
import { Misbehaviours } from "../../../lab/hosting/misbehaviours.ts";
import { Router } from "./router.ts";
import { ProgramTrace, type RecordingLimits, recordingLimits } from "./trace.ts";
import { protocols } from "../../../../shared/kinds/program/protocols/all.ts";
import type { LabRecorder } from "../../../../shared/lab/types.ts";

/** The stderr that a run keeps of all its nodes together. */
const keptLogChars = 64 * 2 ** 20;

/** The hooks see everything, also what the recording leaves out. */
export interface HostOptions {
  /** Whole lines of a node's stderr as plain text, without the end of the last one. */
  readonly onLog?: ((node: NodeId, lines: string) => void) | undefined;
  /** A message as the line that its receiver gets. It may have any characters. */
  readonly onSend?: ((line: string) => void) | undefined;
  readonly onReceive?: ((line: string) => void) | undefined;
  readonly limits?: Partial<RecordingLimits>;
  /** How long a node may take to answer `init`. */
  readonly initMs?: number;
}

/** The process of a node, as the other parts reach it. */
export interface Hosted {
  tellLab(message: NodeToLab): void;
  /** A line of it was dropped for this reason, which may explain why it seems not to answer. */
  noteComplaint(sentence: () => string): void;
  /** Resolves when it has answered `init`, or will not. */
  readonly initialised: Promise<unknown>;
}

export class Host {
  readonly nodes: readonly NodeId[];
  readonly options: HostOptions;
  readonly setUp: readonly Body[];
  readonly trace: ProgramTrace;
  readonly misbehaviours: Misbehaviours;
  readonly router: Router;
  readonly clients: Clients;
  /** Makes a client of the workload. */
  readonly clientOn: (line: ClientLine) => Client;
  /** The latest process of each node. It may have ended. */
  readonly processes = new Map<string, Hosted>();
  /** Empty in a live lab. */
  readonly logs: ReadonlyMap<string, KeptLog>;

  constructor(
    settings: ProgramSettings,
    nodes: readonly NodeId[],
    isRun: boolean,
    options: HostOptions,
    recorder: LabRecorder | null,
  ) {
    this.nodes = nodes;
    this.options = options;
    this.logs = new Map(isRun ? nodes.map((node) => [node, new KeptLog(keptLogChars / nodes.length)]) : []);
    // The events of all lanes go one way, so that no receipt is recorded before its send.
    const tellLab = (message: NodeToLab) => this.processes.values().next().value?.tellLab(message);
    const limits = { ...recordingLimits, ...options.limits };
    const trace = (this.trace = new ProgramTrace(
      (events) => tellLab({ kind: "events", events }),
      isRun,
      limits,
    ));
    // A warning would break off a run.
    const notify = (message: string) => void (isRun || tellLab({ kind: "warning", message }));
    const misbehaviours = (this.misbehaviours = new Misbehaviours(trace, notify));
    this.clients = new Clients({
      recorder,
      nodes,
      trace,
      misbehaviours,
      send: (message, onDelivered) => this.router.request(message, onDelivered),
      onStray: (node, sentence) => this.processes.get(node)?.noteComplaint(sentence),
    });
    this.router = new Router({
      settings,
      nodes,
      trace,
      misbehaviours,
      isClient: (name) => this.clients.has(name),
      onReply: (envelope, body) => this.clients.onReply(envelope, body),
      onCounted: (node, seen) => this.processes.get(node)?.tellLab({ kind: "seen", seen }),
      onSend: options.onSend,
      onReceive: options.onReceive,
    });
    const protocol = protocols[settings.workload];
    this.clientOn = protocol.clients({ settings, nodes });
    this.setUp = protocol.setUp?.({ settings, nodes }) ?? [];
  }

  get counts(): ProgramCounts {
    return {
      ...this.router.counts,
      lateReplies: this.clients.lateReplies,
      unrecorded: this.trace.unrecorded,
      misbehaviours: this.misbehaviours.all,
    };
  }

  close(): void {
    this.router.close();
    this.clients.close();
    this.trace.flush();
  }
}
