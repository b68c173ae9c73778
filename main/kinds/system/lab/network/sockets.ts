/**
 * TCP sockets for a proxy. They read into one shared buffer, which saves a stream's work and an allocation of 64 KB for
 * each chunk. They may be half closed, and `write` returns false as soon as the system has not taken all bytes.
 */
import { readSync, writeSync } from "node:fs";
import { Socket } from "node:net";
import { loopback } from "../../../../lab/processes/ports.ts";

const shared = Buffer.allocUnsafeSlow(64 * 1024);

/** The bytes are overwritten by the next read of any socket. */
type Reader = (bytes: Buffer, size: number) => void;

export function copyOf(bytes: Buffer, size: number): Buffer {
  const chunk = Buffer.allocUnsafe(size);
  bytes.copy(chunk, 0, 0, size);
  return chunk;
}

/** The file descriptor of a connected socket. Negative on Windows, where sockets have none. */
export function descriptorOf(socket: Socket): number {
  const { _handle: handle } = socket as unknown as { _handle: { fd?: number } | null };
  return handle?.fd ?? -1;
}

/**
 * Gives bytes straight to the system, without the work of a stream. Returns how many it has taken. The socket's own
 * `write` must take the rest, and then meets any error again.
 */
export function writeAtOnce(descriptor: number, bytes: Buffer, size: number): number {
  try {
    return descriptor < 0 ? 0 : writeSync(descriptor, bytes, 0, size);
  } catch {
    return 0;
  }
}

/**
 * True if the other side has refused what was just written. A side that has closed looks like one that has only stopped
 * sending, until it answers bytes with a reset. Linux gives that answer at once, so that an empty write then fails.
 * Elsewhere it may come too late for this. The socket reports the error as usual.
 */
export function hasRefused(socket: Socket): boolean {
  if (socket.readableEnded && socket.writableLength === 0) socket.write("");
  return socket.errored !== null;
}

function socketWith(read: Reader, more: object): Socket {
  const callback = (size: number) => {
    read(shared, size);
    return true;
  };
  const options = { allowHalfOpen: true, writableHighWaterMark: 1, onread: { buffer: shared, callback } };
  return new Socket({ ...options, ...more }).setNoDelay();
}

export const dial = (port: number, read: Reader): Socket => socketWith(read, {}).connect(port, loopback);

/**
 * Takes over a socket that a server has accepted with `pauseOnConnect`. It stays paused. Node's servers have no option
 * `onread`, so the system's handle moves to a new socket, as it does between processes.
 */
export function adopt(accepted: Socket, read: Reader): Socket {
  const inner = accepted as unknown as { _handle: unknown };
  const { _handle: handle } = inner;
  Object.assign(inner, { _handle: null });
  accepted.destroy();
  return socketWith(read, { handle, pauseOnCreate: true });
}

/** A close drops what has arrived and was not yet read. The event "unread" has the first 64 KB of it, except on Windows. */
function reportUnread(socket: Socket): void {
  if (socket.readableEnded || descriptorOf(socket) < 0) return;
  // A reader may be at work on the shared buffer, and its bytes come first.
  const bytes = Buffer.allocUnsafe(shared.length);
  try {
    const size = readSync(descriptorOf(socket), bytes);
    if (size > 0) process.nextTick(() => socket.emit("unread", bytes, size));
  } catch {
    // Nothing has arrived.
  }
}

export function close(socket: Socket): void {
  reportUnread(socket);
  socket.destroy();
}

/** Closes with a TCP reset. A socket that is still connecting or shutting down cannot send one, and just closes. */
export function reset(socket: Socket): void {
  if (socket.destroyed) return;
  reportUnread(socket);
  if (socket.connecting || (socket.writableEnded && !socket.writableFinished)) socket.destroy();
  else socket.resetAndDestroy();
}
