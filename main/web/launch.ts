/**
 * Launch addresses, which take the lab's token to a browser without putting it on a command line.
 *
 * A browser gets its address as an argument, and other users can read arguments. So it gets a code instead of the token,
 * and the host redirects it to the lab's address. The code works once, for a few minutes, and only over a connection of the
 * lab's own user, so it is useless to somebody who is faster than the browser.
 *
 * The code is a time that is signed with the token. So a second command can make one without asking the lab. A private
 * file that redirects would be simpler, but a browser in a snap, or on the Windows side of WSL, may not be able to read it.
 */
import { createHmac } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { isOwnConnection } from "./own-connection.ts";
import { isToken } from "./security.ts";

export const launchPath = "/launch";

/** A browser may first have to start, or ask for a profile. */
const validMs = 5 * 60_000;

const codeOf = (token: string, madeAt: number): string =>
  `${madeAt}.${createHmac("sha256", token).update(`launch ${madeAt}`).digest("base64url")}`;

/** `address` has the token, and perhaps sessions. Only the result may be passed to another program. */
export function launchAddress(address: string): string {
  const { origin, hash } = new URL(address);
  const query = new URLSearchParams(hash.slice(1));
  query.set("code", codeOf(query.get("token")!, Date.now()));
  query.delete("token");
  return `${origin}${launchPath}?${query.toString()}`;
}

export class LaunchCodes {
  readonly #token: string;
  readonly #used = new Set<string>();

  constructor(token: string) {
    this.#token = token;
  }

  /** The sessions to show, or null when the request is refused. A refused request does not use up its code. */
  async redeem(request: IncomingMessage): Promise<string[] | null> {
    const query = new URLSearchParams(/\?.*/su.exec(request.url ?? "")?.[0]);
    const code = query.get("code") ?? "";
    const madeAt = Number.parseInt(code);
    if (!isToken(code, codeOf(this.#token, madeAt)) || Date.now() - madeAt > validMs) return null;
    if (!(await isOwnConnection(request.socket)) || this.#used.has(code)) return null;
    this.#used.add(code);
    return query.getAll("session");
  }
}
