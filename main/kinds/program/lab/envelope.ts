/** A message on its way through the host. */
import type { MessageId, NodeId } from "../../../../shared/ids.ts";
import type { Message } from "../../../../shared/kinds/program/host/message.ts";

export interface Envelope extends Message {
  /** The `id` that its receiver sees. */
  readonly id: number;
  /** The node or service that has printed it, whatever `src` says. Null for the request of a client. */
  readonly from: NodeId | null;
  readonly traffic: "clients" | "servers";
  /** Null while its "send" is not recorded. */
  recordedAs: MessageId | null;
  /** False once it has been delivered or lost. A link may deliver it a second time. */
  isWaiting: boolean;
  /** Called when the request of a client is delivered. */
  readonly onDelivered: (() => void) | null;
}
