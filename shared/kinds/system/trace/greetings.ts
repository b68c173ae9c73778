/**
 * Greetings: what a client library says on a new connection to Redis or PostgreSQL before its first request.
 *
 * Most of it changes nothing, and some of it gets a harmless error from an older server. The rest decides what the
 * connection may do and see, such as its database or its channels. That can be the cause of a failure on any key.
 */
import type { Statement } from "./statements.ts";

/** "harmless" folds. "decisive" is a setting, or a greeting that the server has refused. */
export type Greeting = "harmless" | "decisive";

interface Dialect {
  readonly harmless: RegExp;
  readonly setting: RegExp;
  readonly error: RegExp;
}

const redis: Dialect = {
  harmless:
    /^(?:HELLO|AUTH|COMMAND|CLIENT (?:SETINFO|SETNAME|GETNAME|ID|INFO|CAPA|MAINT_NOTIFICATIONS|NO-\w+))\b/iu,
  setting: /^(?:SELECT|[PS]?SUBSCRIBE|READONLY|CLIENT (?:TRACKING|REPLY))\b/iu,
  error: /^[A-Z]{3,}(?: |$)/u,
};

const postgres: Dialect = {
  harmless:
    /^(?:SET (?:application_name|client_encoding|client_min_messages|extra_float_digits|standard_conforming_strings|DateStyle|IntervalStyle)\b|SHOW (?:server_version|standard_conforming_strings|max_identifier_length)|SELECT (?:1|(?:\* FROM )?(?:pg_catalog\.)?(?:version|current_schema|current_database)\(\))$|(?:SELECT|WITH) .*\b(?:FROM|JOIN) (?:pg_catalog\.)?pg_type\b)/iu,
  setting: /^(?:SET|LISTEN) /iu,
  error: /^(?:ERROR|FATAL|WARNING)\b/u,
};

const sqlMessages = new Set(["QUERY", "PARSE", "BIND"]);
/** An older server does not know the command, and the library goes on without it. */
const unknownCommand = /^ERR (?:unknown (?:sub)?command|Syntax error, try CLIENT)/iu;
/** Of the answer to HELLO, only the first word is recorded. */
const unknownProtocol = /^(?:ERR|NOPROTO)$/u;
/** Redis confirms a subscription with a message of its own. */
const confirmation = /^[ps]?subscribe /u;
/** A connection that only subscribes or only checks the server's health would never end its greeting. */
const statementsMax: Readonly<Record<Greeting, number>> = { harmless: 12, decisive: 4 };

/** Null for a request. */
function greetingOf({ send, text, answers }: Statement): Greeting | null {
  const { harmless, setting, error } = sqlMessages.has(send.name) ? postgres : redis;
  const parts = text.split(";").flatMap((part) => part.trim() || []);
  if (parts.length === 0 || !parts.every((part) => harmless.test(part) || setting.test(part))) return null;
  const isRefused = answers.some(
    (answer) =>
      error.test(answer.text) &&
      !unknownCommand.test(answer.text) &&
      !(text === "HELLO" && unknownProtocol.test(answer.text)),
  );
  return isRefused || !parts.every((part) => harmless.test(part)) ? "decisive" : "harmless";
}

/** The statements that are part of a greeting. A stream of replication has none. */
export function findGreetings(statements: readonly Statement[]): Map<Statement, Greeting> {
  const greetings = new Map<Statement, Greeting>();
  for (const all of Map.groupBy(statements, ({ connection }) => connection).values()) {
    const counts = { harmless: 0, decisive: 0 };
    for (const statement of all) {
      const isFromServer = statement.send.node !== all[0]!.send.node;
      if (isFromServer) {
        if (confirmation.test(statement.text)) greetings.set(statement, "harmless");
        continue;
      }
      const greeting = greetingOf(statement);
      if (greeting === null || (counts[greeting] += 1) > statementsMax[greeting]) break;
      greetings.set(statement, greeting);
    }
  }
  return greetings;
}
