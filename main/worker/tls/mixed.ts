/**
 * What happens when only one side of a connection uses TLS. The connection is always refused, but in a form that the
 * other side can read: TLS itself would only close it.
 *
 * There is no mixed mode for turning TLS on, because a node that accepts plain text protects nothing while it does.
 */
import type { Server } from "node:http";
import type { Socket } from "node:net";
import type { NodeId } from "../../../shared/ids.ts";
import type { Notice } from "../../terminal/notices.ts";
import { closeConnection, HttpError, refuseConnection } from "../http/http.ts";
import { encodeFrame } from "../peers/frames.ts";
import { peerPath, upgradeResponse } from "../peers/handshake.ts";
import { Repeats } from "../repeats.ts";

/** Every TLS connection begins with a record of the type "handshake" (RFC 8446, §5.1). */
export const beginsTls = (bytes: Buffer | undefined): boolean => bytes?.[0] === 0x16;

/** Both sides print it, so it names the node. */
export const onlyOneHasTls = (node: NodeId): string =>
  `${node} uses TLS and the other node does not; start all nodes with --tls-cert, --tls-key and --tls-ca, or none`;

/** Answers plain text on a port with TLS. Returns whether it came from a node. */
export function refusePlain(socket: Socket, first: Buffer, node: NodeId): boolean {
  const isPeer = first.toString("latin1", 0, 16).startsWith(`GET ${peerPath} `);
  if (isPeer) {
    // As a refusal in the handshake, which earlier releases print too.
    socket.write(
      Buffer.concat([Buffer.from(upgradeResponse), encodeFrame({ refused: onlyOneHasTls(node) })]),
    );
    closeConnection(socket);
  } else {
    const message =
      "This node speaks only TLS: use https:// or wss://, and name its CA (curl: --cacert FILE).";
    refuseConnection(socket, new HttpError("tls_required", message));
  }
  return isPeer;
}

/** For a port without TLS. Its answer is plain HTTP, which the other side cannot show, so the node says it too. */
export function noticeTlsCallers(server: Server, notice: Notice): void {
  const repeats = new Repeats();
  server.prependListener("clientError", (error: Error & { rawPacket?: Buffer }, socket: Socket) => {
    const from = socket.remoteAddress ?? "?";
    if (!beginsTls(error.rawPacket) || !repeats.isNews(from)) return;
    notice(
      `A node or client at ${from} uses TLS and this node does not: start it with --tls-cert, --tls-key and --tls-ca, or call it without TLS.`,
    );
  });
}
