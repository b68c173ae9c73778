/** The bound on the memory of all that waits in a network. */
export const waitingBytesMax = 64 * 1024 * 1024;
/** For one direction of a connection, and for the datagrams of one link. */
export const queueBytesMax = 1024 * 1024;

/** A chunk that waits takes more memory than its bytes. */
export const costOf = (chunk: Buffer): number => chunk.length + 256;

/** A small chunk is a part of one of Node's pooled buffers, and would keep all of that alive while it waits. */
export function keepable(chunk: Buffer): Buffer {
  if (chunk.length === chunk.buffer.byteLength) return chunk;
  const own = Buffer.allocUnsafeSlow(chunk.length);
  chunk.copy(own);
  return own;
}

export class Budget {
  /** Once it is full, it stays so until a quarter is free again. */
  isFull = false;
  readonly #onChange: () => void;
  #bytes = 0;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  add(bytes: number): void {
    this.#bytes += bytes;
    const isFull = this.#bytes >= waitingBytesMax * (this.isFull ? 0.75 : 1);
    if (isFull !== this.isFull) queueMicrotask(this.#onChange);
    this.isFull = isFull;
  }
}
