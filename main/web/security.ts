/**
 * Decides who may use the browser host.
 *
 * The lab kills processes and reads files, and it listens on a port that every open page in the browser can reach. So
 * each request must prove three things:
 *
 * - It was sent to a name of this machine (Host). A foreign name that was made to point to 127.0.0.1 (DNS rebinding)
 *   shows up here.
 * - It comes from a page that this host served, or from no page at all (Origin).
 * - For the lab and its files: it knows the token from the printed address.
 *
 * The response headers also stop the served page from loading or sending anything elsewhere, and from being framed.
 */
import { createHash, timingSafeEqual } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { labProtocol } from "../../shared/contract/web-socket.ts";
import { hostsNamedBy, isFrom, readAuthority } from "../http/addressed.ts";

/**
 * The headers of the window's files in both hosts. Without a port, which is on the desktop, the page reaches nothing.
 * Only `npm run dev` has a nonce.
 */
export function securityHeaders(port: number | null, devNonce?: string): Readonly<Record<string, string>> {
  const own = devNonce === undefined ? "'self'" : `'self' 'nonce-${devNonce}'`;
  const policy = [
    "default-src 'none'",
    `script-src ${own}`,
    `style-src ${own}`,
    // Vite's client waits in a worker for its server to come back.
    ...(devNonce === undefined ? [] : ["worker-src 'self' blob:"]),
    "img-src 'self' data: blob:",
    "font-src 'self'",
    // In some browsers 'self' does not cover WebSockets of the same origin.
    port === null ? "connect-src 'none'" : `connect-src 'self' ws://127.0.0.1:${port} ws://localhost:${port}`,
    "frame-ancestors 'none'",
    "base-uri 'none'",
    "form-action 'none'",
  ];
  return {
    "Content-Security-Policy": policy.join("; "),
    "X-Content-Type-Options": "nosniff",
    "Referrer-Policy": "no-referrer",
    // "Open in Perfetto" must reach the tab that it opens. A page that opens the lab still gets no handle to it.
    "Cross-Origin-Opener-Policy": port === null ? "same-origin" : "same-origin-allow-popups",
    "Cross-Origin-Resource-Policy": "same-origin",
  };
}

const namesOfHere = ["127.0.0.1", "localhost"];

/** Returns null when the request is allowed, otherwise a sentence for its sender. */
export function objection(request: IncomingMessage, port: number): string | null {
  const hosts = hostsNamedBy(request);
  const isHere = (host: string) => {
    const named = readAuthority(host);
    return named !== null && namesOfHere.includes(named.name) && (named.port ?? 80) === port;
  };
  if (hosts.length === 0 || !hosts.every(isHere)) return "This lab answers only to the address it printed.";
  const { origin, upgrade } = request.headers;
  // A page opened under one name of this machine may use the other name.
  const isOwn =
    origin === undefined
      ? upgrade === undefined
      : namesOfHere.some((name) => /^http:/i.test(origin) && isFrom(origin, `${name}:${port}`));
  return isOwn ? null : "A page of another site may not use this lab.";
}

/**
 * A window offers two WebSocket protocols: the lab's own, and the token, because a browser cannot set any other header.
 */
export function offeredToken(request: IncomingMessage): string | null {
  const offered = (request.headers["sec-websocket-protocol"] ?? "").split(",").map((name) => name.trim());
  return offered.includes(labProtocol) ? (offered.find((name) => name !== labProtocol) ?? null) : null;
}

export function bearerToken(request: IncomingMessage): string | null {
  return /^Bearer (\S+)$/.exec(request.headers.authorization ?? "")?.[1] ?? null;
}

const digest = (text: string) => createHash("sha256").update(text).digest();

/** Takes the same time for a nearly right token as for any wrong one. */
export function isToken(given: string | null, token: string): boolean {
  return given !== null && timingSafeEqual(digest(given), digest(token));
}
