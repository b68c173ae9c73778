/**
 * The accepting side of a peer connection. Nothing is trusted before the handshake is over; after it, only messages
 * from the node that proved its name are accepted.
 *
 * Whatever arrives is confirmed within a second, by one byte, so that the dialer can tell a connection that leads
 * nowhere any more (./outgoing). A connection that waits for the intake (./intake) goes on confirming,
 * because its node is only slow.
 */
import { Socket } from "node:net";
import type { Duplex } from "node:stream";
import { isVectorClock } from "../../../shared/clock/vector-clock.ts";
import { ItemReader } from "./compact/items.ts";
import { recoded } from "./deltas.ts";
import type { Envelope } from "../../../shared/node/types.ts";
import { encodeFrame, FrameDecoder, messageBytes } from "./frames.ts";
import {
  checkProof,
  HandshakeError,
  handshakeFrameBytesMax,
  handshakeTimeoutMs,
  type Identity,
  introduce,
  type Introduction,
  proofOf,
  readIntroduction,
  type RefusalKind,
  refusalKindOf,
  refuse,
  upgradeResponse,
} from "./handshake.ts";
import type { Inlet } from "./intake.ts";
import { messageOf } from "../../../shared/text/phrases.ts";
import type { Tls } from "../tls/tls.ts";

export interface IncomingOwner {
  readonly identity: Identity;
  readonly secret: string;
  readonly tls?: Tls | undefined;
  /** When absent, the connection is always read. */
  readonly inlet?: Inlet;
  received(envelope: Envelope): void;
  stranger(from: string, reason: string): void;
  /** The dialer has proved that it is this process. */
  welcomed?(dialer: Introduction): void;
}

/** How long a refused stranger has to close the connection before it is cut. */
const closeGraceMs = 500;
const confirmAfterMs = 1_000;
/** After this long without traffic, the operating system checks that the dialer's machine still exists. */
const keepAliveMs = 30_000;

/** Serves one peer connection until it closes. `remote` is the address of the peer, `head` what it has sent already. */
export function acceptPeer(socket: Duplex, head: Buffer, remote: string, owner: IncomingOwner): void {
  const me = owner.identity;
  const challenge = introduce(me);
  let decoder = new FrameDecoder(handshakeFrameBytesMax);
  const items = new ItemReader();
  const expand = me.deltas?.reader();
  let hello: Introduction | null = null;
  let proved: string | null = null;
  let confirming: NodeJS.Timeout | undefined;
  let isWaiting = false;
  let hasEnded = false;

  const turnAway = (reason: string, kind?: RefusalKind) => {
    clearTimeout(timeout);
    if (kind !== "myself") owner.stranger(hello === null ? remote : `${hello.node} at ${remote}`, reason);
    socket.end(encodeFrame(refuse(reason, me, kind)));
    socket.removeListener("data", onData);
    socket.resume();
    setTimeout(() => socket.destroy(), closeGraceMs).unref();
  };
  const timeout = setTimeout(() => turnAway("it did not finish the handshake in time"), handshakeTimeoutMs);

  const onFrame = (frame: unknown) => {
    if (proved !== null) {
      const envelopes =
        Array.isArray(frame) && me.forms !== undefined ? me.forms.read(items, frame) : [frame];
      owner.inlet?.took(decoder.lastBytes + messageBytes * envelopes.length);
      for (const envelope of envelopes) {
        if (!isEnvelopeOf(envelope, proved))
          throw new HandshakeError("it sent a malformed message, or one of another node");
        owner.received(recoded(envelope, expand));
      }
    } else if (hello === null) {
      // Before the introduction is read, because a refusal of that would tell a stranger about the cluster.
      checkCertificate(owner.tls, socket);
      hello = readIntroduction(frame, me);
      checkCertificate(owner.tls, socket, hello.address);
      socket.write(encodeFrame(challenge));
    } else {
      checkProof(frame, proofOf(owner.secret, "dialer", hello, challenge));
      clearTimeout(timeout);
      socket.write(encodeFrame(proofOf(owner.secret, "acceptor", hello, challenge)));
      if (decoder.pendingBytes > 0) throw new HandshakeError("it sent messages before it was welcome");
      proved = hello.node;
      decoder = new FrameDecoder();
      owner.welcomed?.(hello);
    }
  };
  const confirm = () => {
    confirming = undefined;
    if (!socket.writable) return;
    socket.write(".");
    if (isWaiting) confirming = setTimeout(confirm, confirmAfterMs).unref();
  };
  const read = () => {
    try {
      while (decoder.hasFrame()) {
        if (proved !== null && owner.inlet?.hasRoom === false) return wait(owner.inlet);
        onFrame(decoder.next());
      }
      if (hasEnded) socket.end();
    } catch (error) {
      // The reason becomes part of a sentence, so it loses its full stop.
      turnAway(messageOf(error).replace(/\.$/, ""), refusalKindOf(error));
    }
  };
  const wait = (inlet: Inlet) => {
    isWaiting = true;
    socket.pause();
    inlet.wait(() => {
      isWaiting = false;
      read();
      if (!isWaiting) socket.resume();
    });
  };
  const onData = (chunk: Buffer) => {
    if (proved !== null) confirming ??= setTimeout(confirm, confirmAfterMs).unref();
    decoder.add(chunk);
    if (!isWaiting) read();
  };
  socket.on("error", () => socket.destroy());
  socket.on("end", () => {
    hasEnded = true;
    if (!isWaiting) socket.end();
  });
  socket.on("close", () => clearTimeout(timeout));
  if (socket instanceof Socket) socket.setKeepAlive(true, keepAliveMs);
  socket.write(upgradeResponse);
  if (head.length > 0) onData(head);
  socket.on("data", onData);
}

/** Throws HandshakeError unless the dialer's certificate is trusted, and is for the address if one is given. */
function checkCertificate(tls: Tls | undefined, socket: Duplex, address?: string): void {
  const reason = tls?.distrust(socket, address) ?? null;
  if (reason !== null) throw new HandshakeError(reason);
}

/**
 * Checks the fields that every handler relies on, and that the sender is the node that proved its name. Peers run the
 * same version, so types cover the rest.
 */
function isEnvelopeOf(frame: unknown, node: string): frame is Envelope {
  if (typeof frame !== "object" || frame === null) return false;
  const { id, from, address, clock, body } = frame as Record<string, unknown>;
  return (
    from === node &&
    typeof id === "string" &&
    typeof address === "string" &&
    isVectorClock(clock) &&
    typeof body === "object" &&
    body !== null &&
    typeof (body as { kind?: unknown }).kind === "string"
  );
}
