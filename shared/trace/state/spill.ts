/** Where the index of a session puts what it seldom reads: earlier states, and the ids of a key's earlier events. */

/** Texts by name. No method throws for lack of space. */
export interface SpillStore {
  /** The total length of the keyframes that it should get. */
  readonly charsMax: number;
  put(name: string, text: string): void;
  /** The name must have been put. */
  get(name: string): string;
  delete(name: string): void;
  close(): void;
}

/** For a page, which has no disk. */
export function memorySpill(charsMax = 100e6): SpillStore {
  const texts = new Map<string, string>();
  return {
    charsMax,
    put: (name, text) => void texts.set(name, text),
    get: (name) => texts.get(name)!,
    delete: (name) => void texts.delete(name),
    close: () => texts.clear(),
  };
}
