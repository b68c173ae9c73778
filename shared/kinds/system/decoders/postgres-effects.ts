/**
 * Tells what the statements of one connection to PostgreSQL have changed for good. The tag of an answer is not enough:
 * SELECT is also that of `WITH … INSERT`, of `SELECT … INTO`, and of a call of any function. Literals and comments are
 * searched like the rest, which can only make a read uncertain. Texts have a letter for each byte.
 */
import { addNames, joinedNames } from "../write-names.ts";
import { doubtsMax, type Exchange, type OnExchange, stronger } from "./effects.ts";
import { namesOf } from "./postgres-names.ts";

/** The tags of statements that change at most their own session. */
const sessionTags =
  /^(?:BEGIN|START|ROLLBACK|SAVEPOINT|RELEASE|LOCK|SHOW|SET|RESET|DISCARD|PREPARE|DEALLOCATE|(?:UN)?LISTEN|FETCH|MOVE|CLOSE)\b/u;
/** A statement that is suspended after some rows has no tag. */
const queryTags = /^(?:SELECT|EXPLAIN|DECLARE|$)/u;
/** A procedure may only read. A change of no rows may still have run a trigger or a function. */
const openTags = /^(?:CALL|DO|(?:INSERT 0|UPDATE|DELETE|MERGE) 0)$/u;
const rowLocks = /\bfor (?:no key )?update\b/giu;
/** A change within WITH, and its table. The tag counts the rows of the outer query, so the change may have had none. */
const innerChanges = /\(\s*((?:insert\s+into|update|delete\s+from|merge\s+into)\s+[^\s(]+)/giu;
/** The outer query only lists the rows of the change, so its count shows that there were some. */
const listedChange =
  /^\s*with\s+(\w+)\s+as\s*\(\s*(?:insert|update|delete|merge)\s.*\)\s*select\s+(?:[\w.*"]+(?:\s*,\s*[\w.*"]+)*\s+)?from\s+\1(?:\s+order\s+by\s[\w\s,."]*)?[\s;]*$/isu;
/** An INSERT of VALUES within WITH has rows whatever the outer query answers, unless a clause can leave them out. */
const insertOfValues = /^\s*with\s+\w+\s+as\s*\(\s*insert\s+into\s+[^\s(]+\s*(?:\([^()]*\)\s*)?values\s*\(/iu;
const leavesRowsOut = /\b(?:conflict|except|intersect|limit|offset|fetch)\b/iu;
const toSavepoint = /\brollback\s+(?:\w+\s+)?to\b/iu;
/** Of a longer pipeline, `after` sees only so many different statements. */
const wordsMax = 100;
const changes = /\b(?:insert|update|delete|merge|into|create|execute)\b/iu;
/** A name before a bracket. A comment may hide one. */
const calls = /((?<![\w.$\x80-\xff])[\w.$\x80-\xff]+|"|\*\/)\s*\(/gu;
/** Keywords, and PostgreSQL's commonest functions without an effect. */
const harmless = new Set(
  `select from join on using where and or not in exists any all as by over filter having union values conflict when then else
  distinct cast count sum min max avg coalesce nullif greatest least lower upper length now extract row_number array
  array_agg string_agg json_agg jsonb_agg unnest version current_setting current_schema pg_is_in_recovery`.split(
    /\s+/u,
  ),
);

type Outcome = Omit<Exchange, "words">;

function unknownCalls(sql: string): string[] {
  const names = new Set(sql.matchAll(calls).map(([, name]) => name!.toLowerCase()));
  return [...names.difference(harmless)].slice(0, doubtsMax);
}

/** Whether the WITH of a query is known to have changed a row. */
function hasChangedInWith(tag: string, sql: string): boolean {
  if (/^SELECT [1-9]/u.test(tag) && listedChange.test(sql)) return true;
  return tag.startsWith("SELECT") && insertOfValues.test(sql) && !leavesRowsOut.test(sql);
}

function effectOf(name: string, tag: string, sql: string | undefined): Outcome {
  if (sessionTags.test(tag)) return { name, effect: "none" };
  const isQuery = queryTags.test(tag) || (name === "COPY" && /\bto stdout\b/iu.test(sql ?? ""));
  const isWrite = isQuery ? hasChangedInWith(tag, sql ?? "") : !openTags.test(tag);
  if (isWrite) return { name, effect: "write" };
  const mayChange = !isQuery || sql === undefined || changes.test(sql.replaceAll(rowLocks, ""));
  const inner = Array.from((sql ?? "").matchAll(innerChanges), ([, change]) => change!.toLowerCase());
  const doubts = [...(mayChange ? [[name, ...inner].join(" ")] : []), ...unknownCalls(sql ?? "")];
  return doubts.length === 0 ? { name, effect: "none" } : { name, effect: "unknown", doubts };
}

/** An exchange ends when the server is ready again. A COMMIT has the effect of its transaction. */
export class PostgresEffects {
  readonly #onExchange: OnExchange;
  readonly #words = new Set<string>();
  /** The names of the open transaction's writes, and of those that this exchange has executed or committed. */
  readonly #openWrites = new Set<string>();
  readonly #writes = new Set<string>();
  #uncommitted: Outcome | undefined;
  #outcome: Outcome | undefined;

  constructor(onExchange: OnExchange) {
    this.#onExchange = onExchange;
  }

  /** `sql` is missing if the whole text is not known. It may have several statements, and `tokens` gives this one. */
  complete(tag: string, sql: string | undefined, tokens: () => readonly string[]): void {
    const name = /^[A-Z]{2,20}/u.exec(tag)?.[0] ?? "SELECT";
    if (this.#words.size < wordsMax) this.#words.add(`${sql ?? ""} ${name}`);
    let outcome: Outcome = { name, effect: "none" };
    if (tag.endsWith(" PREPARED")) {
      outcome = { name, effect: "write" };
      addNames(this.#writes, [name]);
    } else if (tag === "COMMIT" || tag === "PREPARE TRANSACTION") {
      outcome = { ...(this.#uncommitted ?? outcome), name };
      addNames(this.#writes, this.#openWrites);
      this.#endTransaction();
    } else if (tag === "ROLLBACK" && sql !== undefined && !toSavepoint.test(sql)) this.#endTransaction();
    else {
      const own = effectOf(name, tag, sql);
      this.#uncommitted = stronger(this.#uncommitted, own);
      const names = own.effect === "none" ? [] : namesOf(name, tokens(), harmless);
      for (const writes of [this.#openWrites, this.#writes]) addNames(writes, names);
    }
    this.#outcome = stronger(this.#outcome, outcome);
  }

  #endTransaction(): void {
    this.#uncommitted = undefined;
    this.#openWrites.clear();
  }

  /** `isIdle`: no transaction is open any more. */
  ready(isIdle: boolean, hasFailed: boolean): void {
    if (isIdle && !hasFailed && this.#uncommitted) this.#outcome = stronger(this.#outcome, this.#uncommitted);
    if (isIdle) this.#endTransaction();
    // A plain query is uncertain only because of the text around it, and says nothing about the writes beside it.
    if (this.#writes.size > 1) this.#writes.delete("SELECT");
    const writes = joinedNames(this.#writes);
    if (this.#outcome) this.#onExchange({ ...this.#outcome, words: [...this.#words].join("\n"), writes });
    this.#writes.clear();
    this.#outcome = undefined;
    this.#words.clear();
  }
}
