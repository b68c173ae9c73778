/**
 * Rights: what a client may do with a node.
 *
 * `write` and `operate` each include `read`, because their answers show what is stored: a put returns the siblings of
 * its key, and a comparison or a reducer can find out any value. Neither includes the other.
 *
 * Method and path decide, because a node must refuse a stranger before it reads a body.
 */
export const rights = ["read", "write", "operate"] as const;

export type Right = (typeof rights)[number];

/** What one client may do now. It follows the tokens file, so a long connection can keep it and ask again. */
export class Grant {
  #name: string;
  #given: readonly Right[];
  readonly #watchers = new Set<() => void>();

  constructor(name: string, given: readonly Right[]) {
    this.#name = name;
    this.#given = given;
  }

  /** The name of the access token; "" on a node without tokens. */
  get name(): string {
    return this.#name;
  }

  /** All rights, with those that are included. Empty once the token was removed. */
  get rights(): Right[] {
    return rights.filter((right) => this.has(right));
  }

  has(right: Right): boolean {
    return right === "read" ? this.#given.length > 0 : this.#given.includes(right);
  }

  /** Calls `changed` after each change of the rights, until the returned function is called. */
  watch(changed: () => void): () => void {
    this.#watchers.add(changed);
    return () => void this.#watchers.delete(changed);
  }

  /** For the owner of the tokens file. */
  change(name: string, given: readonly Right[]): void {
    const before = this.rights.join();
    this.#name = name;
    this.#given = given;
    if (this.rights.join() !== before) for (const changed of this.#watchers) changed();
  }
}
