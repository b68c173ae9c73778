/**
 * The window's end of the contract: one protocol class for every channel that can move frames. It matches answers to
 * calls, and decides what happens to a call when the connection breaks, in the same way for every transport:
 *
 * - Every call ends: with its answer, with its time-out, or with the loss of the connection.
 * - Starting and ending processes takes as long as the machine needs. Such a call times out only when the host has sent
 *   nothing at all for that long.
 * - While messages are delivered by hand, a call that waits for the nodes does not time out.
 * - If a call never left, it certainly had no effect, and its error is definite. If it left and got no answer, the
 *   error is not definite.
 * - A call before the first connection waits for it. A call after a loss is refused at once, because the person then
 *   looks at a picture that may be old.
 * - A frame that makes no sense is ignored: its host is newer or has a bug, and the call ends with its time-out.
 */
import type {
  CallFrame,
  ClientFrame,
  CommandName,
  HostFrame,
  LabConnection,
  LabEventName,
  LabEvents,
} from "./contract.ts";
import { LabError, type LabErrorCode, labErrorCodes, type SentError } from "./errors.ts";

/** Moves frames and knows whether it is connected. No transport knows any command. */
export interface FrameChannel {
  /** Throws LabError when the frame cannot be sent. */
  send(frame: ClientFrame): void;
  onFrame(listener: (frame: HostFrame) => void): void;
  /** Calls the listener with each change, and at once when the channel is already connected. */
  onState(listener: (connected: boolean) => void): void;
  close(): void;
}

/** A timer: runs `fn` once after `ms`, unless the returned function is called first. */
export type Schedule = (ms: number, fn: () => void) => () => void;

export interface ConnectionOptions {
  readonly schedule: Schedule;
  /** Longest wait for any answer. Starting a large cluster or copying a large session takes seconds. */
  readonly timeoutMs?: number;
  /**
   * Turns flow control (./flow.ts) on, so that events may be skipped. A frame counts as processed when the promises that
   * its listeners return have settled.
   */
  readonly acknowledges?: boolean;
}

interface PendingCall {
  readonly frame: CallFrame;
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: LabError) => void;
  readonly cancelTimeout: () => void;
}

/** They start or end processes, write many keys or read a whole recording. The host sends other frames meanwhile. */
const lasting: readonly CommandName[] = [
  "check.run",
  "cluster.new",
  "cluster.join",
  "cluster.resume",
  "experiment.plan",
  "experiment.start",
  "faults.end",
  "hand.continue",
  "hand.steps",
  "merkle.differ",
  "node.add",
  "node.remove",
  "node.restart",
  "node.stop",
];

const waitsForNodes = /^(data|hand|raft|sql)\.|^node\.(call|stop|remove)$|^undo$/;

const nothing = () => {};

export function createConnection(channel: FrameChannel, options: ConnectionOptions): LabConnection {
  const timeoutMs = options.timeoutMs ?? 30_000;
  const pending = new Map<number, PendingCall>();
  const listeners = new Map<string, Set<(payload: never) => unknown>>();
  const stateListeners = new Set<(connected: boolean) => void>();
  let state: "connecting" | "open" | "lost" = "connecting";
  let lastId = 0;
  /** Frames that came from the host. */
  let received = 0;
  let isByHand = false;
  /** The value of `received` when delivery by hand has last ended. */
  let handEnded = 0;
  /** The last `seq` of each event that was processed. Each connection counts anew. */
  let processed = new Map<LabEventName, number>();

  function settle(id: number): PendingCall | undefined {
    const call = pending.get(id);
    call?.cancelTimeout();
    pending.delete(id);
    return call;
  }

  function send(frame: CallFrame): void {
    try {
      channel.send(frame);
    } catch (error) {
      settle(frame.id)?.reject(error as LabError);
    }
  }

  function failAll(message: string, definite: boolean): void {
    for (const id of pending.keys()) settle(id)?.reject(new LabError("unreachable", message, definite));
  }

  /** Frames that are processed together get one acknowledgement. */
  async function acknowledge(event: LabEventName, seq: number, work: readonly unknown[]): Promise<void> {
    const own = processed;
    await Promise.allSettled(work);
    own.set(event, Math.max(own.get(event) ?? 0, seq));
    await Promise.resolve();
    if (own === processed && own.get(event) === seq && state === "open")
      channel.send({ event, processed: seq });
  }

  channel.onFrame((frame) => {
    received += 1;
    if (!isHostFrame(frame)) return;
    if ("event" in frame) {
      if (frame.event === "state") {
        if (isByHand) handEnded = received;
        isByHand = (frame.payload as LabEvents["state"] | null)?.byHand != null;
      }
      const work: unknown[] = [];
      try {
        for (const listener of listeners.get(frame.event) ?? []) work.push(listener(frame.payload as never));
      } finally {
        if (options.acknowledges === true && frame.seq !== undefined)
          void acknowledge(frame.event, frame.seq, work);
      }
    } else if ("error" in frame) settle(frame.id)?.reject(rebuildError(frame.error));
    else settle(frame.id)?.resolve(frame.result);
  });

  channel.onState((connected) => {
    const wasWaiting = state === "connecting";
    if (connected === (state === "open") || (wasWaiting && !connected)) return;
    state = connected ? "open" : "lost";
    processed = new Map();
    if (connected && options.acknowledges === true)
      for (const event of ["events", "state"] as const) channel.send({ event, processed: 0 });
    if (!connected)
      failAll(
        "The connection to the lab was lost before it responded. Check whether the command took effect before you repeat it.",
        false,
      );
    else if (wasWaiting) for (const call of pending.values()) send(call.frame);
    for (const listener of stateListeners) listener(connected);
  });

  function call(command: CommandName, params: unknown): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (state === "lost") {
        reject(
          new LabError("unreachable", "There is no connection to the lab. Wait until it is back.", true),
        );
        return;
      }
      const frame = { id: ++lastId, command, params };
      let cancelTimeout = nothing;
      const wait = () => {
        const before = received;
        cancelTimeout = options.schedule(timeoutMs, () => {
          if (received > before && lasting.includes(command)) return wait();
          if ((isByHand || handEnded > before) && waitsForNodes.test(command)) return wait();
          pending.delete(frame.id);
          const message = `The lab did not respond to "${command}" within ${timeoutMs / 1000} s. It may still carry it out.`;
          reject(new LabError("timed_out", message, state === "connecting"));
        });
      };
      wait();
      pending.set(frame.id, { frame, resolve, reject, cancelTimeout: () => cancelTimeout() });
      if (state === "open") send(frame);
    });
  }

  return {
    call: call as LabConnection["call"],
    on<Name extends LabEventName>(name: Name, listener: (payload: LabEvents[Name]) => unknown) {
      const set = listeners.get(name) ?? new Set();
      listeners.set(name, set.add(listener));
      return () => void set.delete(listener);
    },
    onConnected(listener) {
      stateListeners.add(listener);
      return () => void stateListeners.delete(listener);
    },
    close() {
      failAll("The window closed its connection to the lab.", state === "connecting");
      state = "lost";
      stateListeners.clear();
      listeners.clear();
      channel.close();
    },
  };
}

function isHostFrame(frame: unknown): frame is HostFrame {
  if (typeof frame !== "object" || frame === null) return false;
  if ("event" in frame) return typeof frame.event === "string" && "payload" in frame;
  if (!("id" in frame) || typeof frame.id !== "number") return false;
  return "result" in frame || ("error" in frame && typeof frame.error === "object" && frame.error !== null);
}

/** Makes a LabError from an error frame. An unknown code becomes "internal", and the sentence is kept. */
function rebuildError({ code, message, definite, reason, shortfall }: SentError): LabError {
  const known = (labErrorCodes as readonly string[]).includes(code);
  return new LabError(known ? (code as LabErrorCode) : "internal", message, definite, reason, shortfall);
}
