/**
 * The guard: the one place that decides who may send a request to the node.
 *
 * With a tokens file, a request needs an access token with the right that its route names. Without one, it must come
 * from the node's own machine, unless the node is public.
 *
 * The guard also keeps pages of other web sites away from the node. A browser always says where a page came from
 * (Origin). A page that has pointed its own name to this machine has no token, and is recognised by that name (Host).
 * Programs such as curl send no Origin and are not affected.
 */
import { isIP } from "node:net";
import { hostsNamedBy, isFrom, readAuthority } from "../../http/addressed.ts";
import type { Notice } from "../../terminal/notices.ts";
import { HttpError, type RequestHead } from "../http/http.ts";
import type { Metric } from "../http/metrics.ts";
import { isLoopback } from "../peers/address.ts";
import type { AccessTokens } from "./access-tokens.ts";
import { type Refusal, refusal, Refusals } from "./refusals.ts";
import { Grant, type Right, rights } from "./rights.ts";

/** On a node without tokens, whoever may speak to it may do everything. */
const unlimited = new Grant("", rights);

const bearer = /^Bearer +(\S+)$/i;

/** Decides who may speak HTTP to the node, and what each client may do. */
export class Guard {
  readonly #refusals: Refusals;
  readonly #isPublic: boolean;
  readonly #hosts: Set<string>;
  readonly #tokens: AccessTokens | null;

  /**
   * `hosts` are further names of the node, besides those of this machine. With `tokens`, a client's address and the name
   * that it uses do not matter.
   */
  constructor(
    isPublic: boolean,
    hosts: readonly string[],
    tokens: AccessTokens | null = null,
    notice: Notice = () => undefined,
  ) {
    this.#refusals = new Refusals(notice);
    this.#isPublic = isPublic;
    this.#hosts = new Set(hosts.map((host) => readAuthority(host)?.name ?? host));
    this.#tokens = tokens;
  }

  /** Returns all that the client may do. Throws HttpError, and counts the refusal. */
  check(request: RequestHead, right: Right): Grant {
    const verdict = this.#judge(request, right);
    if (verdict instanceof Grant) return verdict;
    this.#refusals.add(verdict, request.socket.remoteAddress ?? "an unknown address");
    throw new HttpError(verdict.code, verdict.message, verdict.headers);
  }

  /** Whether `check` would pass. It counts nothing. */
  allows(request: RequestHead, right: Right): boolean {
    return this.#judge(request, right) instanceof Grant;
  }

  metrics(): Metric[] {
    return [this.#refusals.metric(), ...(this.#tokens === null ? [] : [this.#tokens.metric()])];
  }

  close(): void {
    this.#tokens?.close();
  }

  #judge(request: RequestHead, right: Right): Grant | Refusal {
    const verdict = this.#tokens === null ? this.#byPlace(request) : byToken(this.#tokens, request, right);
    const { origin } = request.headers;
    if (origin === undefined || !(verdict instanceof Grant)) return verdict;
    const hosts = hostsNamedBy(request);
    return hosts.length > 0 && hosts.every((host) => isFrom(origin, host)) ? verdict : refusal.origin(origin);
  }

  #byPlace(request: RequestHead): Grant | Refusal {
    if (this.#isPublic) return unlimited;
    if (!isLoopback(request.socket.remoteAddress ?? "")) return refusal.address();
    const stranger = hostsNamedBy(request).find((host) => !this.#isKnown(host));
    return stranger === undefined ? unlimited : refusal.host(stranger);
  }

  #isKnown(host: string): boolean {
    if (this.#hosts.has(host)) return true;
    const name = readAuthority(host)?.name;
    const known = name !== undefined && (this.#hosts.has(name) || isLoopback(name) || isIP(name) !== 0);
    if (known && this.#hosts.size < 1_000) this.#hosts.add(host);
    return known;
  }
}

function byToken(tokens: AccessTokens, { headers }: RequestHead, right: Right): Grant | Refusal {
  const token = bearer.exec(headers.authorization ?? "")?.[1];
  if (token === undefined) return refusal.noToken(right);
  const grant = tokens.grantOf(token);
  if (grant === undefined) return refusal.unknownToken(right);
  return grant.has(right) ? grant : refusal.missingRight(grant.name, right);
}
