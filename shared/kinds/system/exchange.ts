/**
 * Tells what a request and its answer are about, for the loss of answers. A loss may begin in the
 * middle of a connection, so this reads single exchanges and keeps no state, unlike the decoders.
 *
 * `after` has words and not a regular expression, because a scenario needs no agreement, and must not be able to stall
 * the proxies.
 */
import { readable } from "./decoders/text.ts";
import { isKnownRead } from "./postgres-reads.ts";
import type { DecoderName } from "./schema.ts";

/** So much of a request, and of the end of its answer, is looked at. */
export const seenBytes = 16_384;

export interface Exchange {
  /** A few words for the recording, without the request's values: "POST /pay", "COMMIT". */
  readonly name: string;
  /** The text in which `after` is searched. */
  readonly words: string;
  /** It may have changed something for good: it is not known to be a read. */
  readonly isWrite: boolean;
}

/** Both texts have a letter for each byte. Null for a handshake, and while the request has not been carried out yet. */
export function exchangeOf(
  protocol: DecoderName | undefined,
  request: string,
  answer: string,
): Exchange | null {
  if (isUnfinished(protocol, answer)) return null;
  if (protocol === "postgres") return ofPostgres(request, answer);
  if (protocol === "resp") return ofRedis(request, answer);
  const [, method, path] = /^([A-Z]{3,20}) ([^\s?]+)\S* HTTP\/1\./u.exec(request) ?? [];
  if (method === undefined) return { name: "a request", words: request, isWrite: true };
  if (answer.startsWith("HTTP/1.1 101 ")) return null;
  const pipelined = request.matchAll(/^([A-Z]{3,20}) \S+ HTTP\/1\./gmu);
  const isWrite = pipelined.some(([, each]) => !["GET", "HEAD", "OPTIONS"].includes(each!));
  return { name: `${method} ${readable(path!)}`, words: request, isWrite };
}

const ready = "Z\0\0\0\u0005";
const isInterim = (answer: string): boolean =>
  /^HTTP\/1\.1 10[023] /u.test(answer) && !/HTTP\/1\.1 [2-5]/u.test(answer);

/** True while the part of the answer that tells the outcome is still to come. */
export const isUnfinished = (protocol: DecoderName | undefined, answer: string): boolean =>
  protocol === "postgres" ? !answer.includes(ready) : isInterim(answer);

/** The tags of statements that change at most their own session. */
const sessionTags =
  /^(?:BEGIN|START|ROLLBACK|SHOW|SET|RESET|DISCARD|DEALLOCATE|(?:UN)?LISTEN|FETCH|MOVE|CLOSE)$/u;

/** The tags of the answer name the statements. Inside a transaction, only the COMMIT changes something for good. */
function ofPostgres(request: string, answer: string): Exchange | null {
  const tags = answer
    .split("C\0\0\0")
    .slice(1)
    // A row may have the same bytes, but hardly with the right length.
    .filter((rest) => rest.indexOf("\0") === rest.charCodeAt(0) - 4)
    .flatMap((rest) => /^.([A-Z]{2,20})/su.exec(rest)?.[1] ?? []);
  if (tags.length === 0) return null;
  const isOutsideTransaction = answer.includes(`${ready}I`);
  const onlyReads = isKnownRead(request);
  const mayChange = (tag: string) => (tag === "SELECT" ? !onlyReads : !sessionTags.test(tag));
  const writes = tags.filter((tag) => (isOutsideTransaction ? mayChange(tag) : tag === "COMMIT"));
  const write = writes.findLast((tag) => tag !== "SELECT") ?? writes[0];
  // The last byte of a query's length may look like a letter.
  const words = `${request.startsWith("Q") ? request.slice(5) : request} ${tags.join(" ")}`;
  return { name: write ?? tags.at(-1)!, words, isWrite: write !== undefined };
}

/** Commands that only read, belong to a handshake, or pass between the servers themselves. */
const redisReads =
  /^(?:[HM]?GET|HMGET|HGETALL|[HSZ]?SCAN|[LXZ](?:REV)?RANGE(?:BY\w+)?|[HLX]LEN|[SZ]CARD|S(?:IS)?MEMBERS?|H?EXISTS|H?KEYS|LINDEX|ZSCORE|P?TTL|TYPE|AUTH|HELLO|SELECT|CLIENT|COMMAND|CONFIG|INFO|PING|ROLE|QUIT|MULTI|(?:UN)?WATCH|WAIT|SENTINEL|REPLCONF|PSYNC|P?SUBSCRIBE)$/u;

function ofRedis(request: string, answer: string): Exchange | null {
  // A replica sends bare newlines while it loads a snapshot.
  if (answer.endsWith("+QUEUED\r\n") || request.trim() === "") return null;
  const words = request.replaceAll(/(?:^|\r\n)[*$]\d+(?=\r\n)/gu, "").replaceAll("\r\n", " ");
  const names = request.startsWith("*") ? /\*\d+\r\n\$\d+\r\n([\w.-]{1,40})\r\n/gu : /^([\w.-]{1,40})/gu;
  const commands = Array.from(request.matchAll(names), ([, name]) => name!.toUpperCase());
  const isHello = words.includes(" __sentinel__:hello ");
  const write = commands.find((name) => !redisReads.test(name) && !(name === "PUBLISH" && isHello));
  // Without RESP's lengths, only the first line is known to begin with a command.
  const isWhole = request.length < seenBytes && (request.startsWith("*") || !request.trim().includes("\n"));
  const isRead = write === undefined && commands.length > 0 && isWhole;
  return { name: write ?? commands[0] ?? "a request", words, isWrite: !isRead };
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
