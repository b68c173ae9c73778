/**
 * Finds out why others would refuse this node's certificate, so that the node that can mend it is the one that says so.
 *
 * The chain is checked by a real handshake of the node with itself, in memory. So OpenSSL judges, exactly as at a peer.
 */
import type { X509Certificate } from "node:crypto";
import { duplexPair } from "node:stream";
import type { TLSSocket } from "node:tls";
import { adviceOnName, certificateFault, namesIn, type TlsFailure } from "../../http/certificates.ts";
import { nodeTls, type TlsFiles, unusable } from "./files.ts";
import { secureServer } from "./secure-server.ts";

export interface Flaw {
  readonly kind: "expired" | "early" | "name" | "chain";
  /** Words that follow "the certificate". */
  readonly words: string;
}

export const timeText = (ms: number): string => new Date(ms).toISOString().replace(/\.\d+/, "");

/** `host` is the one that the node advertises. Rejects with TextError if nobody could connect with these files. */
export async function flawsOf(files: TlsFiles, host: string, nowMs: number): Promise<Flaw[]> {
  const failure = await failureOfHandshake(files);
  if (failure?.code?.startsWith("ERR_SSL")) throw unusable(files.paths.cert, failure);
  const ofDates = flawOfDates(files, nowMs);
  const ofName = flawOfName(files.certificate, host);
  // OpenSSL reports only one error, and wrong dates would hide the others. The public CAs are for clients to judge.
  const isJudged = failure !== null && ofDates === null && files.options.ca !== undefined;
  const ofChain = isJudged ? flawOfChain(failure, files.certificate) : null;
  return [ofDates, ofChain, ofName].filter((flaw) => flaw !== null);
}

function flawOfDates({ validity: { fromMs, untilMs } }: TlsFiles, nowMs: number): Flaw | null {
  const clock = `and this machine's clock says ${timeText(nowMs)}`;
  if (nowMs > untilMs) {
    const words = `expired at ${timeText(untilMs)}, ${clock}: renew it, or correct the clock`;
    return { kind: "expired", words };
  }
  if (nowMs >= fromMs) return null;
  return {
    kind: "early",
    words: `is not valid before ${timeText(fromMs)}, ${clock}: correct the clock, or wait`,
  };
}

/** By the same rules by which a dialer checks the name. */
export function flawOfName(certificate: X509Certificate, host: string): Flaw | null {
  const error = nodeTls().checkServerIdentity(host, certificate.toLegacyObject());
  if (error === undefined) return null;
  const names = namesIn(certificate.subjectAltName);
  const advice = adviceOnName(certificate.subjectAltName, host);
  const words = `is for ${names}, but the node advertises ${host}: ${advice}, or change --advertise`;
  return { kind: "name", words };
}

function flawOfChain(failure: TlsFailure, certificate: X509Certificate): Flaw {
  const fault = certificateFault(failure, "this node", certificate);
  return { kind: "chain", words: fault ?? `does not work (${failure.code}): make a new one` };
}

async function failureOfHandshake(files: TlsFiles): Promise<TlsFailure | null> {
  const server = secureServer(files);
  const [near, far] = duplexPair();
  const dialer = nodeTls().connect({
    socket: near,
    secureContext: files.context,
    checkServerIdentity: () => undefined,
  });
  const failure = await new Promise<TlsFailure | null>((resolve) => {
    dialer.on("error", resolve);
    server.on("tlsClientError", resolve).on("secureConnection", (socket) => {
      socket.on("error", resolve);
      resolve(failureOfDialer(socket));
    });
    server.emit("connection", far);
  });
  dialer.destroy();
  far.destroy();
  return failure;
}

/** Why the certificate that the other end has shown was not accepted; null when it was. */
export const failureOfDialer = ({ authorized, authorizationError }: TLSSocket): TlsFailure | null =>
  authorized ? null : { code: String(authorizationError) };
