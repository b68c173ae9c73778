/**
 * A window's connection to the lab over a WebSocket. It opens the socket, and opens it again when it was lost.
 *
 * The waits between attempts grow to two seconds at most, so that a restarted lab finds its window again while the
 * person still looks at it.
 */
import type { FrameChannel, Schedule } from "./client.ts";
import { decodeFrame, encodeFrame, eventsFromJson } from "./codec.ts";
import type { HostFrame } from "./contract.ts";
import { badInput } from "./errors.ts";

/**
 * The subprotocol of both ends. The second protocol that a window offers is its token, because browsers cannot put it
 * into a header.
 */
export const labProtocol = "lightcone";

/** Largest frame that a window may send: a value of the maximum size, with some reserve. */
export const frameBytesMax = 8 * 1024 * 1024;

const tooLarge = `The command was not sent, because it is larger than the limit of ${frameBytesMax / 2 ** 20} MiB. Use a smaller value or a shorter text.`;

/** The part of the browser's WebSocket that is used here. */
export interface SocketLike {
  binaryType: string;
  send(data: Uint8Array<ArrayBuffer>): void;
  close(): void;
  addEventListener(type: "open" | "close" | "error", listener: () => void): void;
  addEventListener(type: "message", listener: (event: { readonly data: unknown }) => void): void;
}

const ignore = () => {};
const retryFirstMs = 100;
const retryLongestMs = 2_000;

export function webSocketChannel(open: () => SocketLike, schedule: Schedule): FrameChannel {
  let socket: SocketLike | null = null;
  let retryMs = retryFirstMs;
  let cancelRetry: (() => void) | undefined;
  let attempt: SocketLike | undefined;
  let closed = false;
  let onFrame: ((frame: HostFrame) => void) | undefined;
  let onState: ((connected: boolean) => void) | undefined;

  function connect(): void {
    const current = open();
    attempt = current;
    current.binaryType = "arraybuffer";
    current.addEventListener("open", () => {
      if (closed) return;
      socket = current;
      retryMs = retryFirstMs;
      onState?.(true);
    });
    current.addEventListener("message", ({ data }) => {
      if (!closed && data instanceof ArrayBuffer)
        onFrame?.(eventsFromJson(decodeFrame(new Uint8Array(data)) as HostFrame));
    });
    // A "close" event follows each error. Without a listener, an error of a Node.js socket would end the process.
    current.addEventListener("error", ignore);
    current.addEventListener("close", () => {
      if (closed) return;
      socket = null;
      onState?.(false);
      cancelRetry = schedule(retryMs, connect);
      retryMs = Math.min(retryMs * 2, retryLongestMs);
    });
  }
  connect();

  return {
    send(frame) {
      const bytes = encodeFrame(frame);
      if (bytes.length > frameBytesMax) throw badInput(tooLarge);
      socket?.send(bytes);
    },
    onFrame(listener) {
      onFrame = listener;
    },
    onState(listener) {
      onState = listener;
      if (socket !== null) listener(true);
    },
    close() {
      closed = true;
      cancelRetry?.();
      attempt?.close();
    },
  };
}
