/**
 * The access tokens that a node accepts, and the grant of each. They follow the tokens file while the node runs.
 *
 * Only their SHA-256 digests are kept. Digests have one length, so `timingSafeEqual` can compare them, and the time of
 * a search says nothing about any token.
 *
 * Tokens are random, so one digest is enough. Passwords would need a slow hash, and a table of users would need a
 * quorum just when an operator must get in.
 *
 * A token is valid only while the file has it, so a file that is missing or cannot be read admits nobody. A line with a
 * mistake is skipped. Keeping the previous tokens instead would keep one that the same edit has revoked, and refusing
 * all would let one typing mistake in a shared file lock all clients out of all nodes.
 */
import { hash, timingSafeEqual } from "node:crypto";
import { existsSync } from "node:fs";
import { messageOf, plural } from "../../../shared/text/phrases.ts";
import { watchFiles } from "../../files/watch.ts";
import type { Notice } from "../../terminal/notices.ts";
import { gauge, type Metric } from "../http/metrics.ts";
import { Grant } from "./rights.ts";
import { readTokensFile, type TokenLine, tokensAtStart, type TokensFile } from "./tokens-file.ts";

interface Entry {
  readonly digest: Buffer;
  readonly grant: Grant;
}

/** A read can fail for a reason that passes while the file stays the same, such as a lack of file descriptors. */
const retryMs = 1_000;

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
  /** Set while the file cannot be read. */
  #retry: NodeJS.Timeout | undefined;

  /** Throws OptionsError. */
  constructor(path: string, notice: Notice) {
    const unwatch = watchFiles([path], () => this.#readAgain(path, notice));
    this.close = () => {
      unwatch();
      clearTimeout(this.#retry);
    };
    try {
      this.#replace(tokensAtStart(readTokensFile(path), path));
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
    const help = "0 while the tokens file has a line with a mistake, which admits nobody.";
    return gauge("lightcone_tokens_file_valid", help, Number(this.#isFileValid));
  }

  #readAgain(path: string, notice: Notice, isRetry = false): void {
    clearTimeout(this.#retry);
    let file: TokensFile;
    try {
      file = readTokensFile(path);
    } catch (error) {
      this.#retry = setTimeout(() => this.#readAgain(path, notice, true), retryMs).unref();
      if (isRetry) return;
      const why = existsSync(path) ? messageOf(error) : `The tokens file ${path} is missing.`;
      file = { tokens: [], mistakes: [why] };
    }
    const { tokens, mistakes } = file;
    this.#isFileValid = mistakes.length === 0;
    const removed = this.#replace(tokens).map(({ name }) => name);
    const sentences = [
      this.#isFileValid
        ? `The tokens file ${path} was read again and has ${plural(tokens.length, "token")}.`
        : `${mistakes[0]} The node accepts ${plural(tokens.length, "token")}.`,
    ];
    if (removed.length > 0)
      sentences.push(
        `No longer valid: the earlier ${removed.length === 1 ? "token" : "tokens"} of ${removed.join(", ")}.`,
      );
    if (tokens.length === 0) sentences.push("All requests but the probes are refused.");
    const isSound = this.#isFileValid && tokens.length > 0;
    notice(
      sentences.join(" "),
      isSound ? { level: "info", event: "tokens-read" } : { event: "tokens-invalid" },
    );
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
