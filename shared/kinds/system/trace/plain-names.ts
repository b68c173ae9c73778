/** The plain names of messages, for the story. The finer levels and the inspector keep the names of the protocol. */
import { plural } from "../../../text/phrases.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { isHeartbeat } from "../../../trace/outside.ts";
import { fieldOf } from "../../../events/typed.ts";
import { sentName } from "./words.ts";

/** The first pattern that matches a message's name and line gives its words. */
const names: readonly (readonly [RegExp, string])[] = [
  [/^MSG_APP /u, "append"],
  [/^MSG_APP_RESP .*refuses/u, "append refused"],
  [/^MSG_(APP|HEARTBEAT)_RESP /u, "ack"],
  [/^MSG_PROP /u, "forward"],
  [/^MSG_VOTE /u, "request vote"],
  [/^MSG_PRE_VOTE /u, "pre-vote"],
  [/^MSG_(PRE_)?VOTE_RESP .*refused/u, "vote refused"],
  [/^MSG_VOTE_RESP /u, "vote granted"],
  [/^MSG_PRE_VOTE_RESP /u, "pre-vote granted"],
  [/^MSG_HEARTBEAT /u, "heartbeat"],
  [/^MSG_READ_INDEX /u, "read index?"],
  [/^MSG_READ_INDEX_RESP /u, "read index"],
  [/^MSG_TIMEOUT_NOW /u, "take the lead"],
  [/^(MSG_SNAP|RDB) /u, "snapshot"],
  [/^FULLRESYNC /u, "copy everything"],
  [/^SENTINEL .*is-master-down.* \*$/u, "master down?"],
  [/^SENTINEL .*is-master-down/u, "request vote"],
  [/^REPLY 0 \* \d+ for SENTINEL$/u, "not down"],
  [/^REPLY 1 \* \d+ for SENTINEL$/u, "down"],
  [/^REPLY \d \w{40} /u, "vote"],
  [/^(SLAVEOF|REPLICAOF) .*no one/iu, "be master"],
  [/^(SLAVEOF|REPLICAOF) /u, "be replica"],
  [/^REPLCONF .*GETACK/iu, "ack?"],
  [/^REPLCONF .*ACK|^STATUS flushed/u, "ack"],
  [/^WAL /u, "WAL"],
];

const saidBy = (send: RecordedEvent): string => `${sentName(send)} ${fieldOf(send, "text") ?? ""}`;

/** Null for a message that is not known here. */
export function plainName(send: RecordedEvent): string | null {
  if (isHeartbeat(send)) return "heartbeat";
  const said = saidBy(send);
  return names.find(([pattern]) => pattern.test(said))?.[1] ?? sqlName(said);
}

/** A bound statement has its verb, and its result the number of rows. */
function sqlName(said: string): string | null {
  const [, verb] = /^BIND (select|insert|update|delete)\b/iu.exec(said) ?? [];
  if (verb !== undefined) return verb.toUpperCase();
  const [, rows] = /^COMPLETE [A-Z]+ (?:0 )?(\d+) for /u.exec(said) ?? [];
  return rows === undefined ? null : plural(Number(rows), "row");
}

/** What only prepares an election, a read or a connection: of etcd, of Redis, and of PostgreSQL. */
const preparing = [
  /^MSG_(PRE_VOTE|READ_INDEX|HEARTBEAT)/u,
  /^SENTINEL .*is-master-down.* \*$|^REPLY \d \* |^REPLCONF \w+ (listening|ip-|capa)| for (REPLCONF|MULTI)$|^(PSYNC|CONTINUE) /u,
  /^(SSL_REQUEST|GSS_REQUEST|NO_ENCRYPTION|STARTUP|AUTHENTICATION|IDENTIFY_SYSTEM|COLUMNS|COPY_BOTH) /u,
  /^(PASSWORD|PARAMETER|PARSE|PARSE_COMPLETE|DESCRIBE|EXECUTE|SYNC|READY|TERMINATE) $/u,
];

/** Whether the story does without the message. */
export function isPreparation(send: RecordedEvent): boolean {
  const said = saidBy(send);
  return preparing.some((pattern) => pattern.test(said));
}

/** Whether messages with this plain name are a part of each write. */
export const isOfWrites = (name: string): boolean => ["append", "ack", "forward", "WAL"].includes(name);
