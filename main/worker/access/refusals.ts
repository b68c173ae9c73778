/**
 * The guard's refusals: what the client is told, and how they are counted for `/metrics` and logged.
 *
 * A client that retries, or a scanner, must not flood the log. So a line appears once a minute at most, and a minute has
 * only a few; one more line says how many refusals were left out. A line quotes nothing of the request, because its
 * path or headers may hold a token.
 */
import { plural } from "../../../shared/text/phrases.ts";
import type { Notice } from "../../terminal/notices.ts";
import { byLabel, counter, type Metric } from "../http/metrics.ts";
import type { Right } from "./rights.ts";

const reasons = ["no_token", "unknown_token", "missing_right", "address", "host", "origin"] as const;

export interface Refusal {
  readonly reason: (typeof reasons)[number];
  readonly code: "unauthorized" | "missing_right" | "forbidden";
  /** For the client. */
  readonly message: string;
  readonly headers?: readonly string[];
  /** For the log: completes "A request was refused: …". */
  readonly why: string;
}

/** Source: RFC 6750, §3. */
const challenge = (...details: string[]) => [
  "WWW-Authenticate",
  ['Bearer realm="lightcone"', ...details].join(", "),
];

export const refusal = {
  noToken: (right: Right): Refusal => ({
    reason: "no_token",
    code: "unauthorized",
    message: `This request needs an access token with the right "${right}"; send it in the header "Authorization: Bearer TOKEN".`,
    headers: challenge(),
    why: "it has no access token",
  }),
  unknownToken: (right: Right): Refusal => ({
    reason: "unknown_token",
    code: "unauthorized",
    message: `This node does not know the access token; use one from its tokens file that has the right "${right}".`,
    headers: challenge('error="invalid_token"'),
    why: "its access token is not in the tokens file",
  }),
  missingRight: (name: string, right: Right): Refusal => ({
    reason: "missing_right",
    code: "missing_right",
    message: `The access token "${name}" lacks the right "${right}"; use a token that has it.`,
    headers: challenge('error="insufficient_scope"', `scope="${right}"`),
    why: `the access token "${name}" lacks the right "${right}"`,
  }),
  address: (): Refusal => ({
    reason: "address",
    code: "forbidden",
    message:
      "This node accepts HTTP requests from its own machine only; start it with --tokens-file or --http-public to open it.",
    why: "it comes from another machine, and this node has no access tokens",
  }),
  host: (host: string): Refusal => ({
    reason: "host",
    code: "forbidden",
    message: `This node is not called ${host}; use its address. A proxy must send that address as the Host header (nginx: proxy_set_header Host localhost).`,
    why: "its Host header does not name this node",
  }),
  origin: (origin: string): Refusal => ({
    reason: "origin",
    code: "forbidden",
    message: `A page from ${origin} may not use this node.`,
    why: "it comes from a page of another web site",
  }),
} as const;

const windowMs = 60_000;
const linesPerWindow = 8;

export class Refusals {
  readonly #notice: Notice;
  readonly #counts = new Map<Refusal["reason"], number>(reasons.map((reason) => [reason, 0]));
  /** The lines of this minute. */
  readonly #printed = new Set<string>();
  #leftOut = 0;

  constructor(notice: Notice) {
    this.#notice = notice;
  }

  /** `from` is the client's address. */
  add({ reason, why }: Refusal, from: string): void {
    this.#counts.set(reason, this.#counts.get(reason)! + 1);
    const line = `A request from ${from} was refused: ${why}.`;
    if (this.#printed.size === 0) setTimeout(() => this.#endWindow(), windowMs).unref();
    if (this.#printed.has(line) || this.#printed.size === linesPerWindow) {
      this.#leftOut += 1;
      return;
    }
    this.#printed.add(line);
    this.#notice(line, { event: "request-refused", reason, from });
  }

  metric(): Metric {
    return counter(
      "lightcone_access_refused_total",
      "Requests that were refused for their access token, address, Host or Origin.",
      byLabel("reason", this.#counts),
    );
  }

  #endWindow(): void {
    if (this.#leftOut > 0)
      this.#notice(`The node refused ${plural(this.#leftOut, "more request")} within a minute.`);
    this.#printed.clear();
    this.#leftOut = 0;
  }
}
