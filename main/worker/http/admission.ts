/**
 * Passes a client's request through the node's request queue (shared/node/request-queue.ts).
 *
 * A client that closes its side of the connection while its request waits counts as gone, so its socket is released at
 * once. Without that, a full queue would hold thousands of sockets. The request still runs.
 */
import type { Socket } from "node:net";
import { busyError, type RequestQueue } from "../../../shared/node/request-queue.ts";
import { HttpError } from "./http.ts";

/** Resolves with the time that the request has waited. Rejects with HttpError when the queue has no room. */
export function admitted(queue: RequestQueue, socket: Socket): Promise<number> {
  const { promise, resolve, reject } = Promise.withResolvers<number>();
  const release = (): void => void socket.destroy();
  let isWaiting = true;
  const leave = (): void => {
    isWaiting = false;
    socket.off("end", release);
  };
  queue.offer({
    admit(queuedMs) {
      leave();
      resolve(queuedMs);
    },
    reject() {
      leave();
      reject(new HttpError(busyError.code, busyError.message, ["Retry-After", "1"]));
    },
  });
  if (isWaiting && socket.readableEnded) release();
  else if (isWaiting) socket.once("end", release);
  return promise;
}
