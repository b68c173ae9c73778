/**
 * The access tokens that a node accepts, and the grant of each. They follow the tokens file while the node runs.
 *
 * Only their SHA-256 digests are kept. Digests have one length, so `timingSafeEqual` can compare them, and the time of
 * a search says nothing about any token.
 *
 * Tokens are random, so one digest is enough. Passwords would need a slow hash, and a table of users would need a
 * quorum just when an operator must get in. A bad tokens file keeps the previous tokens. Otherwise one typing mistake
 * in a shared file would lock all clients out of all nodes.
 */
import { hash, timingSafeEqual } from "node:crypto";
import { messageOf, plural } from "../../../shared/text/phrases.ts";
import { watchFiles } from "../../files/watch.ts";
import type { Notice } from "../../terminal/notices.ts";
import { gauge, type Metric } from "../http/metrics.ts";
import { Grant } from "./rights.ts";
import { readTokensFile, type TokenLine } from "./tokens-file.ts";

interface Entry {
  readonly digest: Buffer;
  readonly grant: Grant;
}

/** Making a buffer for each request would take longer than the hash. */
const scratch = Buffer.alloc(32);

/** Valid until the next call. */
function digestOf(token: string): Buffer {
  scratch.write(hash("sha256", token, "binary"), "binary");
  return scratch;
}

export class AccessTokens {
  /** Stops following the file. */
  readonly close: () => void;
  /** By the first byte of the digest, so that a request costs the same with a thousand tokens as with one. */
  #entries = new Map<number, Entry[]>();
  #isFileValid = true;

  /** Throws OptionsError. */
  constructor(path: string, notice: Notice) {
    this.close = watchFiles([path], () => this.#readAgain(path, notice));
    try {
      this.#replace(readTokensFile(path));
    } catch (error) {
      this.close();
      throw error;
    }
  }

  grantOf(token: string): Grant | undefined {
    const digest = digestOf(token);
    return this.#entries.get(digest[0]!)?.find((entry) => timingSafeEqual(entry.digest, digest))?.grant;
  }

  metric(): Metric {
    const help = "0 while the tokens file has a mistake, so that earlier tokens are still in force.";
    return gauge("lightcone_tokens_file_valid", help, Number(this.#isFileValid));
  }

  #readAgain(path: string, notice: Notice): void {
    let lines: TokenLine[];
    try {
      lines = readTokensFile(path);
    } catch (error) {
      this.#isFileValid = false;
      return notice(`The previous access tokens stay in force. ${messageOf(error)}`, {
        event: "tokens-kept",
      });
    }
    this.#isFileValid = true;
    const removed = this.#replace(lines).map(({ name }) => name);
    const gone =
      removed.length === 0
        ? ""
        : ` No longer valid: the earlier ${removed.length === 1 ? "token" : "tokens"} of ${removed.join(", ")}.`;
    const read = `The tokens file ${path} was read again and has ${plural(lines.length, "token")}.`;
    notice(read + gone, { level: "info", event: "tokens-read" });
  }

  /** A token that stays keeps its grant, with the new rights. Returns the other grants, which have lost all rights. */
  #replace(lines: readonly TokenLine[]): Grant[] {
    const removed = new Set([...this.#entries.values()].flat().map(({ grant }) => grant));
    const entries = lines.map(({ name, rights, token }): Entry => {
      const grant = this.grantOf(token) ?? new Grant(name, rights);
      if (removed.delete(grant)) grant.change(name, rights);
      return { digest: Buffer.from(digestOf(token)), grant };
    });
    this.#entries = Map.groupBy(entries, ({ digest }) => digest[0]!);
    for (const grant of removed) grant.change(grant.name, []);
    return [...removed];
  }
}
