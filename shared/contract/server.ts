/**
 * The lab's end of the contract: answers the frames of one window and sends it the lab's events.
 *
 * A host creates a channel for each window that it accepts and calls this once for it. Events reach the window in the
 * order in which the lab emitted them, unless ./flow.ts holds one back. If a frame cannot be understood, the answer is an error when the frame has an
 * id, and a notice otherwise. Without an answer the window would wait for its time-out.
 */
import { messageOf } from "../text/phrases.ts";
import {
  type CommandName,
  commandSchemas,
  type HostFrame,
  type LabEventName,
  type LabEvents,
} from "./contract.ts";
import { badInput, LabError, type SentError } from "./errors.ts";
import { EventFlow, StateFlow } from "./flow.ts";

/** The part of a lab that is needed to serve windows. */
export interface LabService {
  /** Validates the parameters itself. Rejects with a LabError for every expected failure. */
  dispatch(name: CommandName, params: unknown): Promise<unknown>;
  on<Name extends LabEventName>(name: Name, listener: (payload: LabEvents[Name]) => void): () => void;
}

export interface ServerChannel {
  /** Does nothing when the channel is closed. */
  send(frame: HostFrame): void;
  /** Calls the listener with each frame of the other side. Frames are not checked yet. */
  onFrame(listener: (frame: unknown) => void): void;
  onClose(listener: () => void): void;
}

/** `now` is any clock in ms. */
export function serveConnection(lab: LabService, channel: ServerChannel, now: () => number): void {
  const events = new EventFlow((payload, seq) => channel.send({ event: "events", payload, seq }), now);
  const states = new StateFlow((payload, seq) => channel.send({ event: "state", payload, seq }));
  const unsubscribe = [
    lab.on("events", (batch) => events.push(batch)),
    lab.on("state", (state) => states.push(state)),
    lab.on("notice", (payload) => channel.send({ event: "notice", payload })),
  ];
  channel.onClose(() => {
    for (const stop of unsubscribe) stop();
  });
  channel.onFrame((frame) => {
    const fields = typeof frame === "object" && frame !== null ? (frame as Record<string, unknown>) : {};
    const { event, processed } = fields;
    if (typeof processed === "number") (event === "state" ? states : events).acknowledge(processed);
    else void answer(lab, fields).then((reply) => channel.send(reply));
  });
}

/** Never rejects, because every failure becomes the answer. */
async function answer(lab: LabService, { id, command, params }: Record<string, unknown>): Promise<HostFrame> {
  if (typeof id !== "number") {
    const text = "The lab received a message it does not understand. Reload the window.";
    return { event: "notice", payload: { level: "warning", text } };
  }
  try {
    if (!isCommandName(command)) {
      throw badInput(`There is no command "${String(command)}". Reload the window.`);
    }
    return { id, result: await lab.dispatch(command, params) };
  } catch (error) {
    return { id, error: describeError(error, command) };
  }
}

function isCommandName(name: unknown): name is CommandName {
  return typeof name === "string" && Object.hasOwn(commandSchemas, name);
}

function describeError(error: unknown, command: unknown): SentError {
  if (error instanceof LabError) {
    const { code, message, definite, reason, shortfall } = error;
    return {
      code,
      message,
      definite,
      ...(reason !== undefined && { reason }),
      ...(shortfall && { shortfall }),
    };
  }
  return {
    code: "internal",
    message: `The lab failed at "${String(command)}": ${messageOf(error)}`,
    definite: false,
  };
}
