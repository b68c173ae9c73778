/**
 * Tells what a request and the beginning of its answer are about, for the loss of answers. A loss may begin in the
 * middle of a connection, so this reads single chunks and keeps no state, unlike the decoders.
 *
 * `after` has words and not a regular expression, because a scenario needs no agreement, and must not be able to stall
 * the proxies.
 */
import { readable } from "./decoders/text.ts";
import type { DecoderName } from "./schema.ts";

export interface Exchange {
  /** A few words for the recording, without the request's values: "POST /pay", "COMMIT". */
  readonly name: string;
  /** The text in which `after` is searched. */
  readonly words: string;
  /** It may have changed something for good. True for a protocol that the lab does not know. */
  readonly isWrite: boolean;
}

/** Both texts have a letter for each byte. Null for a handshake, and while the request has not been carried out yet. */
export function exchangeOf(
  protocol: DecoderName | undefined,
  request: string,
  answer: string,
): Exchange | null {
  if (protocol === "postgres") return ofPostgres(request, answer);
  if (protocol === "resp") return ofRedis(request, answer);
  const [, method, path] = /^([A-Z]{3,20}) ([^\s?]+)\S* HTTP\/1\./u.exec(request) ?? [];
  if (method === undefined) return { name: "a request", words: request, isWrite: true };
  if (/^HTTP\/1\.1 1\d\d /u.test(answer)) return null;
  const isWrite = !["GET", "HEAD", "OPTIONS"].includes(method);
  return { name: `${method} ${readable(path!)}`, words: request, isWrite };
}

/** The tags of the answer name the statements, also prepared ones, whose requests have no text. */
function ofPostgres(request: string, answer: string): Exchange | null {
  const tags = answer
    .split("C\0\0\0")
    .slice(1)
    .flatMap((rest) => /^.([A-Z]{2,20})/su.exec(rest)?.[1] ?? []);
  if (tags.length === 0) return null;
  const isOutsideTransaction = answer.endsWith("Z\0\0\0\u0005I");
  const writes = isOutsideTransaction
    ? ["COMMIT", "INSERT", "UPDATE", "DELETE", "MERGE", "CALL"]
    : ["COMMIT"];
  const write = tags.findLast((tag) => writes.includes(tag));
  // The last byte of a query's length may look like a letter.
  const words = `${request.startsWith("Q") ? request.slice(5) : request} ${tags.join(" ")}`;
  return { name: write ?? tags.at(-1)!, words, isWrite: write !== undefined };
}

/** Commands that only read, belong to a handshake, or pass between the servers themselves. */
const redisReads =
  /^(?:[HM]?GET|HMGET|HGETALL|[HSZ]?SCAN|[LXZ](?:REV)?RANGE\w*|[HLX]LEN|[SZ]CARD|S(?:IS)?MEMBERS?|H?EXISTS|H?KEYS|LINDEX|ZSCORE|P?TTL|TYPE|AUTH|HELLO|SELECT|CLIENT|COMMAND|CONFIG|INFO|PING|ROLE|QUIT|MULTI|(?:UN)?WATCH|WAIT|SENTINEL|REPLCONF|PSYNC|PUBLISH|P?SUBSCRIBE)$/u;

function ofRedis(request: string, answer: string): Exchange | null {
  if (answer.endsWith("+QUEUED\r\n")) return null;
  const words = request.replaceAll(/(?:^|\r\n)[*$]\d+(?=\r\n)/gu, "").replaceAll("\r\n", " ");
  const found = Array.from(request.matchAll(/\*\d+\r\n\$\d+\r\n(\w{1,30})\r\n/gu), ([, name]) => name!);
  const commands = (found.length > 0 ? found : (/^\w{1,30}/u.exec(request) ?? [])).map((name) =>
    name.toUpperCase(),
  );
  const write = commands.find((name) => !redisReads.test(name));
  return { name: write ?? commands[0] ?? "a request", words, isWrite: write !== undefined };
}

/** `after` has alternatives with | between them. Each matches whole words, in any case, and has no wildcards. */
export function matcherOf(after: string | undefined): (exchange: Exchange) => boolean {
  if (after === undefined) return ({ isWrite }) => isWrite;
  const choices = after.split("|").map((words) =>
    words
      .trim()
      .replaceAll(/[$()*+.?[\\\]^{}]/gu, "\\$&")
      .replace(/^\w/u, "\\b$&")
      .replace(/\w$/u, "$&\\b"),
  );
  const pattern = new RegExp(choices.join("|"), "iu");
  return ({ words }) => pattern.test(words);
}
