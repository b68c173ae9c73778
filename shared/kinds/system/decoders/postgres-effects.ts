/**
 * Tells what the statements of one connection to PostgreSQL have changed for good. The tag of an answer is not enough:
 * SELECT is also that of `WITH … INSERT`, of `SELECT … INTO`, and of a call of any function. Literals and comments are
 * searched like the rest, which can only make a read uncertain. Texts have a letter for each byte.
 */
import { type Effect, type Exchange, type OnExchange, stronger } from "./effects.ts";

/** The tags of statements that change at most their own session. */
const sessionTags =
  /^(?:BEGIN|START|ROLLBACK|SAVEPOINT|RELEASE|LOCK|SHOW|SET|RESET|DISCARD|PREPARE|DEALLOCATE|(?:UN)?LISTEN|FETCH|MOVE|CLOSE)\b/u;
/** A statement that is suspended after some rows has no tag. */
const queryTags = /^(?:SELECT|EXPLAIN|DECLARE|$)/u;
const rowLocks = /\bfor (?:no key )?update\b/giu;
const writingWith = /^\s*with\b[^']*?\(\s*(?:insert|update|delete|merge)\s/iu;
const toSavepoint = /\brollback\s+(?:\w+\s+)?to\b/iu;
/** Of a longer pipeline, `after` sees only so many different statements. */
const wordsMax = 100;
const changes = /\b(?:insert|update|delete|merge|into|create|execute)\b/iu;
/** A name before a bracket. A comment may hide one. */
const calls = /((?<![\w.$\x80-\xff])[\w.$\x80-\xff]+|"|\*\/)\s*\(/gu;
/** Keywords, and PostgreSQL's commonest functions without an effect. */
const harmless = new Set(
  `select from join on using where and or not in exists any all as by over filter having union values when then else
  distinct cast count sum min max avg coalesce nullif greatest least lower upper length now extract row_number array
  array_agg string_agg json_agg jsonb_agg unnest version current_setting current_schema pg_is_in_recovery`.split(
    /\s+/u,
  ),
);

const isRead = (sql: string): boolean =>
  !changes.test(sql.replaceAll(rowLocks, "")) &&
  sql.matchAll(calls).every(([, name]) => harmless.has(name!.toLowerCase()));

function effectOf(tag: string, sql: string | undefined): Effect {
  if (sessionTags.test(tag)) return "none";
  const isExport = tag.startsWith("COPY") && /\bto stdout\b/iu.test(sql ?? "");
  if (!queryTags.test(tag) && !isExport) return "write";
  if (sql === undefined) return "unknown";
  if (isRead(sql)) return "none";
  return writingWith.test(sql) ? "write" : "unknown";
}

/** An exchange ends when the server is ready again. A COMMIT has the effect of its transaction. */
export class PostgresEffects {
  readonly #onExchange: OnExchange;
  readonly #words = new Set<string>();
  #uncommitted: Omit<Exchange, "words"> | undefined;
  #outcome: Omit<Exchange, "words"> | undefined;

  constructor(onExchange: OnExchange) {
    this.#onExchange = onExchange;
  }

  /** `sql` is missing if the statement's whole text is not known. */
  complete(tag: string, sql: string | undefined): void {
    const name = /^[A-Z]{2,20}/u.exec(tag)?.[0] ?? "SELECT";
    if (this.#words.size < wordsMax) this.#words.add(`${sql ?? ""} ${name}`);
    let effect: Effect = "none";
    if (tag.endsWith(" PREPARED")) effect = "write";
    else if (tag === "COMMIT" || tag === "PREPARE TRANSACTION") {
      effect = this.#uncommitted?.effect ?? "none";
      this.#uncommitted = undefined;
    } else if (tag === "ROLLBACK" && sql !== undefined && !toSavepoint.test(sql))
      this.#uncommitted = undefined;
    else this.#uncommitted = stronger(this.#uncommitted, { name, effect: effectOf(tag, sql) });
    this.#outcome = stronger(this.#outcome, { name, effect });
  }

  /** `isIdle`: no transaction is open any more. */
  ready(isIdle: boolean, hasFailed: boolean): void {
    if (isIdle && !hasFailed && this.#uncommitted) this.#outcome = stronger(this.#outcome, this.#uncommitted);
    if (isIdle) this.#uncommitted = undefined;
    if (this.#outcome) this.#onExchange({ ...this.#outcome, words: [...this.#words].join("\n") });
    this.#outcome = undefined;
    this.#words.clear();
  }
}
