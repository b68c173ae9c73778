/**
 * Calls one node from another program, with or without TLS and a token. Each failure becomes one sentence that says what
 * to do. A call that was meant for TLS is never repeated without it.
 */
import type { Agent, ClientRequest, IncomingHttpHeaders, IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import type { WebSocket } from "ws";
import { parseJson } from "../../shared/text/json.ts";
import { holdsSecret } from "../files/secrets.ts";
import { readAuthority } from "./addressed.ts";
import { certificateFault, isPlainAnswer, type TlsFailure, tlsRules } from "./certificates.ts";
import type { Credentials } from "./credentials.ts";
import { hostTime } from "../time.ts";

/**
 * - `address`: the text is not an address.
 * - `unreachable`: no connection was made. `broken`, `timed_out`: the answer did not arrive.
 * - `tls`: the certificate was not accepted, or only one side uses TLS.
 * - `token`: the node wants a token, or another one (401). `forbidden`: it does not allow this (403).
 * - `refused`: the node answered an upgrade with another error, or does not know that upgrade.
 */
export type CallFailure =
  | "address"
  | "unreachable"
  | "broken"
  | "timed_out"
  | "tls"
  | "token"
  | "forbidden"
  | "refused";

export class CallError extends Error {
  readonly kind: CallFailure;
  /** False when the request may have had an effect. */
  readonly definite: boolean;
  /** The status of the node's answer; null without one. */
  readonly status: number | null;
  constructor(kind: CallFailure, message: string, definite = true, status: number | null = null) {
    super(message);
    this.name = "CallError";
    this.kind = kind;
    this.definite = definite;
    this.status = status;
  }
}

const localNetworkAdvice =
  "On macOS, allow Lightcone or your terminal under System Settings → Privacy & Security → Local Network.";

export interface NodeRequest {
  /** GET when absent. */
  readonly method?: string;
  /** With its query. */
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Buffer | undefined;
  /** For the whole answer; 10 s when absent. */
  readonly timeoutMs?: number;
  /** The timer of that time-out, if it is not that of this process. */
  readonly after?: typeof hostTime.after | undefined;
  /** Must fit the scheme. When absent, connections are kept for some seconds; `false` opens one for this request. */
  readonly agent?: Agent | false | undefined;
  /** Ends the request as a broken connection does. */
  readonly signal?: AbortSignal | undefined;
}

export interface NodeAnswer {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer<ArrayBuffer>;
}

const answerMs = 10_000;
const answerBytesMax = 2 ** 31 - 1;

export class NodeClient {
  /** host:port. */
  readonly address: string;
  readonly isTls: boolean;
  readonly #host: string;
  readonly #port: number;
  readonly #credentials: Credentials;

  /** `written`: HOST:PORT, http://… or https://…. The first means https if there is a CA. Throws CallError. */
  constructor(written: string, credentials: Credentials = {}) {
    if (holdsSecret(written)) throw notAnAddress(written);
    const [, scheme, rest] = /^(?:(https?):\/\/)?([^/?#]*)(?:\/(?!\/).*)?$/i.exec(written.trim()) ?? [];
    const authority = readAuthority(rest ?? "");
    this.isTls = scheme === undefined ? credentials.ca !== undefined : scheme.toLowerCase() === "https";
    this.#port = authority?.port ?? (this.isTls ? 443 : 80);
    if (authority === null || this.#port < 1 || this.#port > 65_535) throw notAnAddress(written);
    this.#host = authority.name;
    this.#credentials = credentials;
    this.address = `${this.#host.includes(":") ? `[${this.#host}]` : this.#host}:${this.#port}`;
    if (!URL.canParse(this.url)) throw notAnAddress(written);
    if (!this.isTls && credentials.ca !== undefined) {
      throw new CallError("address", `${this.url} has no TLS: write https://, or leave out --tls-ca.`);
    }
  }

  /** Scheme, host and port. */
  get url(): string {
    return `${this.isTls ? "https" : "http"}://${this.address}`;
  }

  /** A client for the node at this host:port, with the same scheme and credentials. Throws CallError. */
  at(address: string): NodeClient {
    return new NodeClient(`${this.isTls ? "https" : "http"}://${address}`, this.#credentials);
  }

  /** Resolves with any answer that is not about TLS or permission. Rejects with CallError. */
  request(request: NodeRequest): Promise<NodeAnswer> {
    return new Promise((resolve, reject) => void this.#send(request, resolve, reject));
  }

  /** Resolves with a paused WebSocket, and the connection below it. Handle its errors at once. Rejects with CallError. */
  async webSocket(path: string, messageBytesMax: number): Promise<{ socket: WebSocket; transport: Socket }> {
    const { WebSocket } = await import("ws");
    const { token, ca } = this.#credentials;
    const socket = new WebSocket(`${this.url}${path}`, {
      headers: token === undefined ? {} : { Authorization: `Bearer ${token}` },
      maxPayload: messageBytesMax,
      perMessageDeflate: false,
      ...(this.isTls && { ...tlsRules, ca, rejectUnauthorized: true }),
    });
    const opened = Promise.withResolvers<Socket>();
    const fail = (error: CallError) => {
      opened.reject(error);
      socket.terminate();
    };
    const message = `The node at ${this.url} did not respond within ${answerMs / 1_000} s.`;
    const timer = setTimeout(() => fail(new CallError("timed_out", message)), answerMs);
    socket.on("error", (error) => opened.reject(this.#unreached(error)));
    socket.on("unexpected-response", (_, response) => {
      response.on("error", () => fail(this.#broken("GET")));
      readAnswer(response, (answer) => fail(this.#denial(answer) ?? this.#refusal("refused", answer)));
    });
    socket.on("upgrade", (response) =>
      socket.on("open", () => {
        socket.pause();
        opened.resolve(response.socket);
      }),
    );
    return { socket, transport: await opened.promise.finally(() => clearTimeout(timer)) };
  }

  #send(
    {
      method = "GET",
      path,
      headers,
      body,
      timeoutMs = answerMs,
      after = hostTime.after,
      agent,
      signal,
    }: NodeRequest,
    answered: (answer: NodeAnswer) => void,
    failed: (error: CallError) => void,
  ): ClientRequest {
    const { token, ca } = this.#credentials;
    const outgoing = process.getBuiltinModule(
      this.isTls ? "node:https" : "node:http",
    ) as typeof import("node:https");
    const request = outgoing.request({
      host: this.#host,
      port: this.#port,
      method,
      path,
      agent,
      signal,
      headers: {
        ...(token !== undefined && { Authorization: `Bearer ${token}` }),
        ...(body !== undefined && { "Content-Length": Buffer.byteLength(body) }),
        ...headers,
      },
      ...(this.isTls && { ...tlsRules, ca, rejectUnauthorized: true }),
    });
    let isSent = false;
    const cancel = after(timeoutMs, () => {
      const message = `The node at ${this.url} did not respond within ${timeoutMs / 1_000} s.`;
      failed(new CallError("timed_out", message, !isSent || method === "GET"));
      request.destroy();
    });
    const broke = (error: Error) => failed(isSent ? this.#broken(method) : this.#unreached(error));
    request.on("socket", (socket) => {
      if (socket.connecting) socket.once(this.isTls ? "secureConnect" : "connect", () => (isSent = true));
      else isSent = true;
    });
    request.on("close", cancel).on("error", broke);
    request.on("response", (response) =>
      readAnswer(response.on("error", broke), (answer) => {
        const denial = this.#denial(answer);
        if (denial === null) answered(answer);
        else failed(denial);
      }),
    );
    return request.end(body);
  }

  #broken(method: string): CallError {
    const message = `The connection to ${this.url} broke before the node responded.`;
    return new CallError("broken", message, method === "GET");
  }

  #unreached(error: TlsFailure): CallError {
    const fault = certificateFault(error, "this machine");
    if (fault !== null) return new CallError("tls", `The certificate of ${this.url} ${fault}.`);
    if (isPlainAnswer(error)) {
      const advice = `start it with --tls-cert and --tls-key, or call http://${this.address} without --tls-ca`;
      return new CallError("tls", `The node at ${this.address} does not use TLS: ${advice}.`);
    }
    const message = `No node responds at ${this.url}: check that it is running, or use another node.`;
    // This is how macOS refuses a program that lacks the permission.
    const mayBeDenied = process.platform === "darwin" && error.code === "EHOSTUNREACH";
    return new CallError("unreachable", mayBeDenied ? `${message} ${localNetworkAdvice}` : message);
  }

  #denial(answer: NodeAnswer): CallError | null {
    const { status } = answer;
    if (status === 403) return this.#refusal("forbidden", answer);
    if (status === 401) {
      const problem = this.#credentials.token === undefined ? "needs a token" : "does not accept this token";
      const message = `The node at ${this.url} ${problem}: give one from its tokens file with --token-file or LIGHTCONE_TOKEN.`;
      return new CallError("token", message, true, status);
    }
    if (status !== 400 || errorIn(answer)?.code !== "tls_required") return null;
    const message = `The node at ${this.address} uses TLS: call https://${this.address}, and name its CA with --tls-ca.`;
    return new CallError("tls", message, true, status);
  }

  #refusal(kind: CallFailure, answer: NodeAnswer): CallError {
    const said = errorIn(answer)?.message;
    const message =
      typeof said === "string"
        ? `The node at ${this.url} refused: ${said}`
        : `The server at ${this.url} is not a Lightcone node: check the address.`;
    return new CallError(kind, message, true, answer.status);
  }
}

function notAnAddress(written: string): CallError {
  // The window shows this too, and nothing hides there what was typed after a ?.
  const message =
    holdsSecret(written) || /[?#]/.test(written)
      ? "An address holds no token or password: give a token with --token-file or LIGHTCONE_TOKEN."
      : `"${written}" is not an address: write it like localhost:8081 or https://node-1:8081.`;
  return new CallError("address", message);
}

function readAnswer(response: IncomingMessage, done: (answer: NodeAnswer) => void): void {
  const chunks: Buffer[] = [];
  let bytes = 0;
  response.on("data", (chunk: Buffer) => {
    bytes += chunk.length;
    if (bytes > answerBytesMax) response.destroy(new Error("too long"));
    else chunks.push(chunk);
  });
  response.on("end", () =>
    done({ status: response.statusCode!, headers: response.headers, body: Buffer.concat(chunks) }),
  );
}

const errorIn = ({ body }: NodeAnswer) =>
  (parseJson(body.toString()) as { error?: { code?: unknown; message?: unknown } } | null | undefined)?.error;
