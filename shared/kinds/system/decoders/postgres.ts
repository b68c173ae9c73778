/**
 * The decoder of PostgreSQL's protocol, version 3, with streaming replication. Keepalives are heartbeats, and so is a
 * standby's status unless it has flushed more: a synchronous commit waits for that one.
 */
import { bytesText } from "../../../text/size.ts";
import type { Decoded, Decoder } from "../types.ts";
import type { OnExchange } from "./effects.ts";
import { decoded, decoderOf, demand, type Found, type Input, type Parser, statementPart } from "./input.ts";
import { PostgresEffects } from "./postgres-effects.ts";
import { type Execution, Statements } from "./postgres-statements.ts";
import { shortenedBind } from "./postgres-values.ts";
import { latin1, readable } from "./text.ts";

const byLetter = (pairs: string) =>
  new Map(pairs.split(/\s+/u).map((pair) => [pair.charAt(0), pair.slice(2)]));
const clientNames =
  byLetter(`B:BIND C:CLOSE D:DESCRIBE E:EXECUTE F:FUNCTION_CALL H:FLUSH P:PARSE Q:QUERY S:SYNC
  X:TERMINATE c:COPY_DONE d:COPY_DATA f:COPY_FAIL p:PASSWORD`);
const serverNames =
  byLetter(`1:PARSE_COMPLETE 2:BIND_COMPLETE 3:CLOSE_COMPLETE A:NOTIFICATION C:COMPLETE D:ROW
  E:ERROR G:COPY_IN H:COPY_OUT I:EMPTY_QUERY K:BACKEND_KEY N:NOTICE R:AUTHENTICATION S:PARAMETER T:COLUMNS
  V:FUNCTION_RESULT W:COPY_BOTH Z:READY c:COPY_DONE d:COPY_DATA n:NO_DATA s:SUSPENDED t:PARAMETER_TYPES v:NEGOTIATE`);
/** The first message of a connection has a code in place of a letter. */
const requestNames = new Map([
  [80_877_102, "CANCEL"],
  [80_877_103, "SSL_REQUEST"],
  [80_877_104, "GSS_REQUEST"],
]);
const replicationCommand = /^(?:IDENTIFY_SYSTEM|START_REPLICATION|BASE_BACKUP|TIMELINE_HISTORY|\w+_SLOT)\b/u;
const writingStatement = /^\s*(?:insert|update|delete|merge)\s/iu;
/** The parts of an answer that come before its result. */
const preambles = /^(?:PARSE_COMPLETE|BIND_COMPLETE|NO_DATA|COLUMNS|ROW)$/u;
const keptBytes = 16_384;
/** Of the log and of copied data, only the header is read. */
const copyHeaderBytes = 32;

export function postgresDecoder(onExchange?: OnExchange): Decoder {
  let isEncryptionAsked = false;
  let isStreaming = false;
  let flushed = "";
  const statements = new Statements(onExchange && new PostgresEffects(onExchange));

  function* out(input: Input, found: Found): Parser {
    for (let name = ""; name !== "STARTUP";) {
      const length = yield* input.number(4);
      const code = yield* input.number(4);
      name = code >>> 16 === 3 ? "STARTUP" : (requestNames.get(code) ?? "");
      demand(name !== "" && length >= 8);
      yield* input.skip(length - 8);
      isEncryptionAsked = name.endsWith("_REQUEST");
      found({ name });
    }
    for (;;) {
      const { name, body } = yield* frame(input, clientNames);
      const execution = statements.takeRequest(name, body);
      if (execution !== undefined) found(requestOf(name, execution));
      else if (name === "PARSE") found({ name, isPreamble: true });
      else found(isStreaming && name === "COPY_DATA" ? fromStandby(body) : { name });
    }
  }

  function fromStandby(body: string): Decoded {
    if (!body.startsWith("r")) return decoded("FEEDBACK", "the standby's oldest transaction", true);
    const before = flushed;
    flushed = positionAt(body, 9);
    return decoded("STATUS", `flushed up to ${flushed}`, flushed === before);
  }

  function* back(input: Input, found: Found): Parser {
    for (;;) {
      yield* input.peek();
      if (isEncryptionAsked) {
        // One letter is the whole answer. After any other than N, the rest is encrypted.
        isEncryptionAsked = false;
        demand((yield* input.number(1)) === "N".charCodeAt(0));
        found({ name: "NO_ENCRYPTION" });
        continue;
      }
      const { name, body, length } = yield* frame(input, serverNames);
      if (name === "COPY_BOTH" || name === "READY") isStreaming = name === "COPY_BOTH";
      if (isStreaming && name === "COPY_DATA") found(fromPrimary(body, length));
      else if (name === "READY") found({ name, consequences: statements.takeReady(body === "I") });
      else found(answerOf(name, body, statements));
    }
  }

  return decoderOf({ out, back });
}

function* frame(input: Input, names: ReadonlyMap<string, string>) {
  const name = names.get(String.fromCharCode(yield* input.number(1)));
  demand(name !== undefined);
  const length = (yield* input.number(4)) - 4;
  demand(length >= 0);
  if (name === "BIND" && length > keptBytes)
    return { name, length, body: yield* shortenedBind(input, length, keptBytes) };
  return {
    name,
    length,
    body: latin1(yield* input.take(length, name === "COPY_DATA" ? copyHeaderBytes : keptBytes)),
  };
}

function requestOf(name: string, { number, text, isUnpaired }: Execution): Decoded {
  const statement = { ...statementPart(number, text), ...(isUnpaired && { unpaired: true as const }) };
  return {
    name: replicationCommand.exec(text)?.[0] ?? name,
    text: readable(text).trimEnd(),
    statement,
    ...(writingStatement.test(text) && { isWrite: true }),
  };
}

/** A pool has many connections, so the result of a bound statement names that statement. */
function answerOf(name: string, body: string, statements: Statements): Decoded {
  const { running, isSimpleQuery } = statements;
  const isBound = running !== undefined && !isSimpleQuery;
  const said = statements.takeAnswer(name, body);
  if (said === undefined) return isBound && preambles.test(name) ? { name, isPreamble: true } : { name };
  const text =
    name === "COMPLETE"
      ? `${body.slice(0, -1)}${isBound ? ` for ${running.text}` : ""}`
      : said.replace(/^\w+: /u, "");
  return { name, text: readable(text), ...(running && { answer: statementPart(running.number, said) }) };
}

/** WAL data has a letter and three numbers of eight bytes in front. */
const fromPrimary = (body: string, length: number): Decoded =>
  body.startsWith("w")
    ? decoded("WAL", `${bytesText(length - 25)} of the log, from ${positionAt(body, 1)}`)
    : decoded("KEEPALIVE", `the log ends at ${positionAt(body, 1)}`, true);

/** A position in the log, as PostgreSQL writes it: "0/3000148". */
function positionAt(body: string, at: number): string {
  const half = (from: number) =>
    Array.from(body.slice(from, from + 4))
      .reduce((value, byte) => value * 256 + byte.charCodeAt(0), 0)
      .toString(16);
  return `${half(at)}/${half(at + 4)}`.toUpperCase();
}
