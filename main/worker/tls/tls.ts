/**
 * TLS on the node's one port, and on the connections that it dials.
 *
 * It lies under everything else: the HTTP server, the fast path and the peers get a socket whose handshake is over, and
 * treat it like any other. Clients need no certificate. Peers check each other's against the CAs and against the name
 * that the other advertises, and then still prove the secret (../peers/handshake). A certificate is checked when a
 * connection opens, so a renewal closes none.
 *
 * A peer's certificate is judged after the handshake, so the refusal can travel as a frame, and the node with the wrong
 * certificate can print the reason.
 */
import type { X509Certificate } from "node:crypto";
import { isIP, type Socket } from "node:net";
import type { Duplex } from "node:stream";
import type { Server, TLSSocket } from "node:tls";
import { asNodeId, type NodeId } from "../../../shared/ids.ts";
import { certificateFault, isPlainAnswer, type TlsFailure } from "../../http/certificates.ts";
import type { Notice } from "../../terminal/notices.ts";
import { counter, gauge, type Metric } from "../http/metrics.ts";
import type { NodeOptions } from "../options.ts";
import { type Address, parseAddress } from "../peers/address.ts";
import { Repeats } from "../repeats.ts";
import { nodeTls, type TlsFiles } from "./files.ts";
import { failureOfDialer, flawOfName } from "./flaws.ts";
import { beginsTls, onlyOneHasTls, refusePlain } from "./mixed.ts";
import { Renewal } from "./renewal.ts";
import { secureServer } from "./secure-server.ts";

/** From the first moment of a connection. Node's own limit begins anew whenever bytes arrive. */
const handshakeMs = 10_000;

/** The two ends of a TCP connection, by which a secure socket is matched with the plain one that it wraps. */
const endsOf = ({ localAddress, localPort, remoteAddress, remotePort }: Socket): string =>
  `${localAddress} ${localPort} ${remoteAddress} ${remotePort}`;

/** Resolves with undefined for a node without TLS. Rejects with OptionsError. */
export async function openTls(options: NodeOptions, notice: Notice): Promise<Tls | undefined> {
  const { tlsCert: cert, tlsKey: key, tlsCa: ca } = options;
  if (cert === undefined || key === undefined) return undefined;
  const host = parseAddress(options.advertise ?? "")?.host ?? options.host;
  return new Tls(asNodeId(options.nodeId), await Renewal.start({ cert, key, ca }, host, notice), notice);
}

export class Tls {
  readonly #node: NodeId;
  readonly #renewal: Renewal;
  readonly #notice: Notice;
  readonly #repeats = new Repeats();
  /** What follows the handshake of each accepted connection, by its ends. */
  readonly #pending = new Map<string, (secured: Socket) => void>();
  #serving: { readonly files: TlsFiles; readonly server: Server } | undefined;
  #failedHandshakes = 0;

  constructor(node: NodeId, renewal: Renewal, notice: Notice) {
    this.#node = node;
    this.#renewal = renewal;
    this.#notice = notice;
  }

  /** Calls `ready` after the handshake, or closes the connection. The two sockets close together. */
  accept(socket: Socket, ready: (secured: Socket) => void): void {
    const close = () => void socket.destroy();
    const timer = setTimeout(close, handshakeMs).unref();
    socket.on("error", close).on("end", close);
    socket.once("close", () => clearTimeout(timer));
    socket.once("data", (first: Buffer) => {
      socket.off("end", close);
      if (!beginsTls(first)) return this.#refusePlain(socket, first);
      this.#afterHandshake(socket, (secured) => {
        clearTimeout(timer);
        secured.allowHalfOpen = true;
        ready(secured);
      });
      // A client may close its side after a request, but not during the handshake.
      socket.allowHalfOpen = false;
      socket.pause().unshift(first);
      this.#server.emit("connection", socket);
    });
  }

  /** The socket emits `secureConnect` only for a good certificate with this host's name. */
  connect({ host, port }: Address): Socket {
    const secureContext = this.#renewal.files.context;
    const name = isIP(host) === 0 && { servername: host };
    return nodeTls()
      .connect({ host, port, ...name, secureContext, rejectUnauthorized: true })
      .setNoDelay(true);
  }

  /** The reason to give for this error of a dialled connection; null when it is not about TLS. */
  reasonOf(error: TlsFailure, certificate?: X509Certificate): string | null {
    if (isPlainAnswer(error)) return onlyOneHasTls(this.#node);
    const fault = certificateFault(error, this.#node, certificate);
    return fault === null ? null : `its certificate ${fault}`;
  }

  /** The reason to refuse the peer that has dialled; null when there is none. `address` is what it advertises. */
  distrust(socket: Duplex, address?: string): string | null {
    const certificate = (socket as TLSSocket).getPeerX509Certificate();
    if (certificate === undefined) return "it has shown no certificate";
    const failure = failureOfDialer(socket as TLSSocket);
    if (failure !== null)
      return this.reasonOf(failure, certificate) ?? `its certificate is not accepted (${failure.code})`;
    const flaw =
      address === undefined ? null : flawOfName(certificate, parseAddress(address)?.host ?? address);
    return flaw === null ? null : `its certificate ${flaw.words}`;
  }

  metrics(): Metric[] {
    const { validity: node, validityOfIntermediate: intermediate, validityOfCa: ca } = this.#renewal.files;
    const ends = Object.entries({ node, intermediate, ca }).flatMap(([certificate, validity]) =>
      validity === null ? [] : [{ labels: { certificate }, value: validity.untilMs / 1_000 }],
    );
    return [
      gauge("lightcone_tls_expiry_timestamp_seconds", "When the certificates in use expire.", ends),
      counter(
        "lightcone_tls_handshakes_failed_total",
        "Connections to the node's port that were plain text, or whose TLS handshake failed.",
        this.#failedHandshakes,
      ),
    ];
  }

  close(): void {
    this.#renewal.close();
  }

  get #server(): Server {
    const { files } = this.#renewal;
    if (this.#serving?.files === files) return this.#serving.server;
    const server = secureServer(files);
    server.on("secureConnection", (secured) => {
      secured.on("error", () => secured.destroy());
      const next = this.#pending.get(endsOf(secured));
      // A connection that was reset meanwhile has no far end any more.
      if (next === undefined || secured.remotePort === undefined) secured.destroy();
      else next(secured);
    });
    server.on("tlsClientError", (_, secured) => {
      this.#failedHandshakes += 1;
      secured.destroy();
    });
    this.#serving = { files, server };
    return server;
  }

  #afterHandshake(socket: Socket, next: (secured: Socket) => void): void {
    const ends = endsOf(socket);
    this.#pending.set(ends, next);
    socket.once("close", () => {
      // A new connection may have the same ends by now.
      if (this.#pending.get(ends) === next) this.#pending.delete(ends);
    });
  }

  #refusePlain(socket: Socket, first: Buffer): void {
    this.#failedHandshakes += 1;
    const from = socket.remoteAddress ?? "?";
    if (refusePlain(socket, first, this.#node) && this.#repeats.isNews(from))
      this.#notice(`A connection with ${from} was refused: ${onlyOneHasTls(this.#node)}.`);
  }
}
