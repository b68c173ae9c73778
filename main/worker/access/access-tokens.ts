/**
 * The access tokens that a node accepts, and the grant of each.
 *
 * Only their SHA-256 digests are kept. Digests have one length, so `timingSafeEqual` can compare them, and the time of
 * a search says nothing about any token.
 */
import { hash, timingSafeEqual } from "node:crypto";
import { Grant } from "./rights.ts";
import type { TokenLine } from "./tokens-file.ts";

interface Entry {
  readonly digest: Buffer;
  readonly grant: Grant;
}

const digestOf = (token: string): Buffer => hash("sha256", token, "buffer");

export class AccessTokens {
  /** By the first byte of the digest, so that a request costs the same with a thousand tokens as with one. */
  #entries = new Map<number, Entry[]>();

  constructor(lines: readonly TokenLine[]) {
    this.replace(lines);
  }

  grantOf(token: string): Grant | undefined {
    const digest = digestOf(token);
    return this.#entries.get(digest[0]!)?.find((entry) => timingSafeEqual(entry.digest, digest))?.grant;
  }

  /** A token that stays keeps its grant, with the new rights. The grant of any other loses all rights. */
  replace(lines: readonly TokenLine[]): void {
    const removed = new Set([...this.#entries.values()].flat().map(({ grant }) => grant));
    const entries = lines.map(({ name, rights, token }): Entry => {
      const grant = this.grantOf(token) ?? new Grant(name, rights);
      if (removed.delete(grant)) grant.change(name, rights);
      return { digest: digestOf(token), grant };
    });
    this.#entries = Map.groupBy(entries, ({ digest }) => digest[0]!);
    for (const grant of removed) grant.change(grant.name, []);
  }
}
