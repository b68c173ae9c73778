/**
 * One HTTP request and its whole response. Tests send many small ones, for which `fetch` takes several times the
 * processor time of `node:http`. Those with TLS or with headers of their own still use `fetch`, and every failure is
 * reported as `fetch` reports it.
 */
import { type Agent, type IncomingMessage, request } from "node:http";

interface Sent {
  readonly method: string;
  readonly headers: Record<string, string>;
  readonly body: string | undefined;
}

interface Received {
  readonly status: number;
  readonly headers: Headers;
  readonly text: string;
}

const limitMs = 60_000;
/** Of the address and the body together. A node may refuse a longer request before all of it is sent. */
const shortLengthMax = 8_192;

export function exchange(url: URL, sent: Sent, agent: Agent): Promise<Received> {
  const isShort = url.href.length + (sent.body?.length ?? 0) <= shortLengthMax;
  const isPlain = url.protocol === "http:" && isShort && Object.keys(sent.headers).length === 0;
  return isPlain ? withHttp(url, sent, agent) : withFetch(url, sent);
}

async function withFetch(url: URL, { method, headers, body }: Sent): Promise<Received> {
  const signal = AbortSignal.timeout(limitMs);
  const response = await fetch(url, { method, headers, body: body ?? null, signal });
  return { status: response.status, headers: response.headers, text: await response.text() };
}

function withHttp(url: URL, { method, body }: Sent, agent: Agent): Promise<Received> {
  const { promise, resolve, reject } = Promise.withResolvers<Received>();
  const headers =
    body === undefined
      ? {}
      : { "content-type": "text/plain;charset=UTF-8", "content-length": Buffer.byteLength(body) };
  const outgoing = request(url, { method, headers, agent }, (response) => {
    let text = "";
    response.setEncoding("utf8").on("data", (chunk: string) => (text += chunk));
    response.on("end", () => resolve({ status: response.statusCode!, headers: headersOf(response), text }));
    response.on("error", (cause) => reject(new TypeError("terminated", { cause })));
  });
  outgoing.on("error", (cause) => reject(new TypeError("fetch failed", { cause })));
  outgoing.end(body);
  const timer = setTimeout(() => {
    reject(new DOMException(`${method} ${url.href} took more than ${limitMs} ms.`, "TimeoutError"));
    outgoing.destroy();
  }, limitMs);
  return promise.finally(() => clearTimeout(timer));
}

function headersOf({ rawHeaders }: IncomingMessage): Headers {
  const headers = new Headers();
  for (let at = 0; at < rawHeaders.length; at += 2) headers.append(rawHeaders[at]!, rawHeaders[at + 1]!);
  return headers;
}
