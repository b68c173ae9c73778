/**
 * How two nodes prove to each other that they belong to the same cluster, without the secret crossing the wire.
 *
 *   dialer                                acceptor
 *     HELLO      who I am, nonce    →
 *                                   ←       CHALLENGE  who I am, nonce
 *     PROOF      HMAC(secret, …)    →
 *                                   ←       WELCOME    HMAC(secret, …)     (or REFUSED at any point, with the reason)
 *
 * Each proof covers both nonces, both names, the cluster, the protocol version and the role, so it can neither be
 * replayed on another connection nor reflected back. The dialer proves itself first, so a stranger who only connects
 * gets nothing on which to test passwords. The messages that follow are encrypted and signed only by TLS
 * (../tls).
 *
 * Source: the challenge-response scheme of ISO/IEC 9798-4 (mutual authentication with a keyed check function).
 */
import { createHmac, randomBytes, timingSafeEqual } from "node:crypto";
import { z } from "zod";
import { isNodeId, type NodeId } from "../../../shared/ids.ts";
import { type Agreement, agreement, disagreement } from "../../../shared/node/agreement.ts";
import type { CompactForms } from "./compact/envelopes.ts";
import type { MessageDeltas } from "./deltas.ts";

/**
 * Nodes with another version are refused in the handshake, so raising it rules out an upgrade node by node. A new kind
 * of message can do without that if it only goes to nodes that have announced it.
 */
export const protocolVersion = 4;

/** The token of the HTTP upgrade that opens a peer connection. */
export const peerUpgrade = "lightcone";
export const peerPath = "/peer";
/** Both sides give up a handshake that takes longer. */
export const handshakeTimeoutMs = 2_000;
/** Frames before the proof are small. */
export const handshakeFrameBytesMax = 4096;

/** How a node introduces itself. `instance` tells a node that has dialled itself from another node of the same name. */
export interface Identity {
  readonly node: NodeId;
  readonly address: string;
  readonly cluster: string;
  readonly instance: string;
  readonly agreement?: Agreement | undefined;
  /** Not sent: see `NodeKind.differences`. */
  readonly differences?: Readonly<Record<string, string>> | undefined;
  /** The compact messages that the node reads and writes. Only their number is sent. */
  readonly forms?: CompactForms;
  /** The deltas that the node reads and writes. Only their format is sent. */
  readonly deltas?: MessageDeltas;
  /** Not sent: the kinds of message that still go to a peer that is far behind in reading. */
  readonly controlKinds?: ReadonlySet<string>;
}

const nonce = z.string().regex(/^[0-9a-f]{64}$/);
const identity = {
  node: z.string().refine(isNodeId),
  address: z.string().min(1).max(300),
  cluster: z.string().min(1).max(100),
  instance: z.string().min(1).max(100),
  agreement: agreement.optional(),
};
/** Parsed first, before all fields that may differ between versions. */
const versioned = z.object({ protocol: z.number().int() });
const introduction = z.object({
  protocol: z.literal(protocolVersion),
  nonce,
  /** How many forms of compact messages the node can read. */
  jsonForms: z.number().int(),
  /** The format of the deltas that the node can read (./deltas); 0 for none. */
  deltas: z.number().int(),
  /** The node's wall clock, in milliseconds (./clock-skew). */
  time: z.number(),
  ...identity,
});
const proof = z.object({ proof: z.string().regex(/^[0-9a-f]{64}$/) });
/** "myself": a node has dialled its own address. "same-name": two processes have one name. */
const refusalKind = z.enum(["myself", "same-name", "not-a-node"]);
export type RefusalKind = z.infer<typeof refusalKind>;
const refusal = z.object({
  refused: z.string().max(1000),
  instance: z.string().max(100).optional(),
  kind: refusalKind.optional().catch(undefined),
});

/** HELLO and CHALLENGE have the same shape. */
export type Introduction = z.infer<typeof introduction>;

export class HandshakeError extends Error {
  /** Whether the other side gave this reason; then it is not sent back. */
  readonly byPeer: boolean;
  /** `instance` of the other side, if it is known. */
  readonly instance: string | undefined;
  /** Only for the refusals that a node acts on. */
  readonly kind: RefusalKind | undefined;
  constructor(reason: string, byPeer = false, instance?: string, kind?: RefusalKind) {
    super(reason);
    this.name = "HandshakeError";
    this.byPeer = byPeer;
    this.instance = instance;
    this.kind = kind;
  }
}

export const refusalKindOf = (error: unknown): RefusalKind | undefined =>
  error instanceof HandshakeError ? error.kind : undefined;

export function introduce(me: Identity): Introduction {
  const { node, address, cluster, instance, forms, deltas } = me;
  return {
    protocol: protocolVersion,
    nonce: randomBytes(32).toString("hex"),
    jsonForms: forms?.kinds.length ?? 0,
    deltas: deltas?.format ?? 0,
    time: Date.now(),
    node,
    address,
    cluster,
    instance,
    ...(me.agreement && { agreement: me.agreement }),
  };
}

export const refuse = (
  reason: string,
  { instance }: Identity,
  kind?: RefusalKind,
): z.infer<typeof refusal> => ({ refused: reason, instance, ...(kind && { kind }) });

/** Checks a HELLO or CHALLENGE. Throws HandshakeError with the reason; both sides read it, so it names both. */
export function readIntroduction(frame: unknown, me: Identity): Introduction {
  throwIfRefused(frame);
  const version = versioned.safeParse(frame);
  if (!version.success) throw new HandshakeError("it does not speak the protocol of Lightcone nodes");
  if (version.data.protocol !== protocolVersion) {
    throw new HandshakeError(
      `protocol version ${version.data.protocol} does not match version ${protocolVersion} of ${me.node}: stop all nodes, upgrade them to the same Lightcone, and start them again`,
    );
  }
  const parsed = introduction.safeParse(frame);
  if (!parsed.success) throw new HandshakeError("its introduction is malformed");
  const other = parsed.data;
  if (other.cluster !== me.cluster) {
    throw new HandshakeError(
      `${other.node} belongs to cluster "${other.cluster}" and ${me.node} to cluster "${me.cluster}"; start both with the same --cluster`,
    );
  }
  const differs = other.node === me.node ? null : disagreement(other, me, me.differences);
  if (differs !== null) throw new HandshakeError(differs);
  if (other.node === me.node) {
    if (other.instance === me.instance)
      throw new HandshakeError("this node reached itself", false, other.instance, "myself");
    const reason = `it calls itself ${me.node}, and so does this node`;
    throw new HandshakeError(reason, false, other.instance, "same-name");
  }
  return other;
}

/** The frame with which `role` proves that it knows the secret. */
export function proofOf(
  secret: string,
  role: "dialer" | "acceptor",
  hello: Introduction,
  challenge: Introduction,
) {
  const transcript = [role, ...fields(hello), ...fields(challenge)];
  return { proof: createHmac("sha256", secret).update(JSON.stringify(transcript)).digest("hex") };
}

/** Throws HandshakeError unless the frame is exactly the expected proof. */
export function checkProof(frame: unknown, expected: { readonly proof: string }): void {
  throwIfRefused(frame);
  const parsed = proof.safeParse(frame);
  if (
    !parsed.success ||
    !timingSafeEqual(Buffer.from(parsed.data.proof, "hex"), Buffer.from(expected.proof, "hex"))
  ) {
    throw new HandshakeError(
      "it does not know the cluster's secret; start both nodes with the same --secret-file",
    );
  }
}

function throwIfRefused(frame: unknown): void {
  const parsed = refusal.safeParse(frame);
  if (!parsed.success) return;
  const { refused, instance, kind } = parsed.data;
  throw new HandshakeError(refused, true, instance, kind);
}

const fields = (side: Introduction) => [
  side.protocol,
  side.cluster,
  side.node,
  side.address,
  side.instance,
  side.nonce,
];

export const upgradeResponse = `HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: ${peerUpgrade}\r\n\r\n`;
