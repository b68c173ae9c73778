/**
 * The statements of one connection to PostgreSQL, with their parameters and answers. The extended protocol sends the
 * text of a statement, its values and the order to run it in different messages, and this puts them together. The server
 * answers in the order of the requests, also in a pipeline. Texts have a letter for each byte.
 */
import { plural } from "../../../text/phrases.ts";
import { cutAtPassword, hidden, hidePasswords, mentionsPassword } from "../passwords.ts";
import type { StatementPart } from "../types.ts";
import type { PostgresEffects } from "./postgres-effects.ts";
import { statementsIn } from "./postgres-names.ts";
import { FieldReader } from "./postgres-values.ts";
import { compactCode, quoted, statementLettersMax } from "./text.ts";

const namesMax = 1_000;
const pendingMax = 12_000;
/** Room beyond `pendingMax` for the messages that follow a BIND which has just fitted. */
const pendingSpare = 16;
const quotedOrParameter = new RegExp(String.raw`${quoted}|\$\$[^]*?\$\$|\$(\d+)`, "gu");

interface Prepared {
  /** As it was sent, if that is known whole. It is never recorded. */
  readonly sql?: string;
  /** As it was sent, as far as that is known. It is never recorded. */
  readonly start?: string;
  /** The tokens of its statements, once they were needed. */
  statements?: readonly (readonly string[])[];
  readonly text: string;
  /** Neither its values nor those of its answer are recorded. */
  readonly isSecret: boolean;
  parameterTypes: readonly number[];
  /** Without them no row is recorded, because a column may hold passwords. */
  columns?: readonly { readonly isSecret: boolean; readonly type: number }[];
}

export interface Execution {
  readonly number: number;
  readonly text: string;
  readonly prepared: Prepared;
  readonly isBinaryColumn: (index: number) => boolean;
  /** Too many requests were waiting, so its answer will not be known. */
  readonly isUnpaired: boolean;
}

/** A request whose answer has not ended. */
interface Pending {
  readonly name: string;
  readonly prepared?: Prepared | undefined;
  readonly execution?: Execution | undefined;
  /** It stands for requests that did not fit. `readies` of them get a READY, and `isOpen` if the last one does not. */
  readonly overflow?: { readies: number; isOpen: boolean };
}

const endsWithReady = ({ name }: Pending): boolean => ["QUERY", "SYNC", "FUNCTION_CALL"].includes(name);

export class Statements {
  readonly #prepared = new Map<string, Prepared>();
  readonly #portals = new Map<string, Execution>();
  readonly #effects: PostgresEffects | undefined;
  readonly #pending: Pending[] = [];
  /** The bound statements that have changed rows since the last READY or COMMIT. */
  #uncommitted: number[] = [];
  /** The number of the statement that has failed since the last READY, or 0 for an unknown one. */
  #failed: number | undefined;
  #count = 0;
  /** How many statements of the running simple query have completed. */
  #position = 0;
  #rows = "";
  /** The statement that has just completed. Its implicit commit can still fail. */
  #completed: Execution | undefined;
  #isStarting = false;

  constructor(effects?: PostgresEffects) {
    this.#effects = effects;
  }

  /** Whether a request must be counted and not kept. Once one is, so are all up to the next SYNC. */
  #isFull(spare = 0): boolean {
    return this.#pending.length >= pendingMax + spare || this.#pending.at(-1)?.overflow?.isOpen === true;
  }

  /** The statement that the server answers now. */
  get running(): Execution | undefined {
    const next = this.#pending.find(({ name }) => name !== "DESCRIBE");
    return next?.overflow ? undefined : (next?.execution ?? this.#completed);
  }

  get isSimpleQuery(): boolean {
    return this.#pending[0]?.name === "QUERY";
  }

  /** Returns the statement of a QUERY or a BIND. */
  takeRequest(name: string, body: string): Execution | undefined {
    const fields = new FieldReader(body);
    if (name === "BIND") {
      // It gets no result itself, but decides whether the messages of its statement fit.
      if (this.#isFull()) this.#countOnly(name);
      return remember(this.#portals, fields.string(), this.#bind(fields));
    }
    if (name === "QUERY") {
      const prepared = parse(fields);
      const execution = {
        number: (this.#count += 1),
        text: prepared.text,
        prepared,
        isBinaryColumn: () => false,
        isUnpaired: this.#isFull(pendingSpare),
      };
      this.#await({ name, prepared, execution });
      return execution;
    }
    if (name === "PARSE") remember(this.#prepared, fields.string(), parse(fields));
    else if (name === "EXECUTE") this.#await({ name, execution: this.#portals.get(fields.string()) });
    else if (name === "DESCRIBE") {
      const isPortal = fields.bytes(1) === "P";
      const target = fields.string();
      this.#await({
        name,
        prepared: isPortal ? this.#portals.get(target)?.prepared : this.#prepared.get(target),
      });
    } else if (endsWithReady({ name })) this.#await({ name });
    return undefined;
  }

  /** Returns the words of a result, an error or a notice. They belong to the statement that was `running` before. */
  takeAnswer(name: string, body: string): string | undefined {
    const fields = new FieldReader(body);
    if (name === "ERROR") this.#failed = this.running?.number ?? 0;
    if (name === "ERROR" || name === "NOTICE") return describeError(body, this.running);
    if (name === "COMPLETE" || name === "SUSPENDED") this.#tellEffects(body.slice(0, -1));
    if (name === "COMPLETE" || name === "SUSPENDED" || name === "EMPTY_QUERY")
      return this.#complete(fields.string());
    if (name === "ROW") this.#takeRow(fields);
    else if (name === "AUTHENTICATION") this.#isStarting = true;
    else if (name === "COLUMNS" || name === "NO_DATA" || name === "PARAMETER_TYPES")
      this.#takeDescription(name, fields);
    // The server ignores a SYNC during a copy.
    else if (name === "COPY_IN" && this.#pending[1]?.name === "SYNC") this.#pending.splice(1, 1);
    return undefined;
  }

  /**
   * Returns what an error has done to other statements. The server has skipped those up to the next SYNC. Those before it
   * were one transaction with it. `isIdle`: no transaction is open.
   */
  takeReady(isIdle: boolean): StatementPart[] {
    const ended = this.#isStarting ? [] : this.#endBatch();
    const failed = this.#failed;
    const undone = isIdle ? this.#uncommitted : [];
    this.#effects?.ready(isIdle, failed !== undefined);
    this.#isStarting = false;
    this.#position = 0;
    this.#completed = undefined;
    this.#failed = undefined;
    this.#uncommitted = [];
    this.#rows = "";
    if (failed === undefined) return [];
    return [
      ...undone.map((number) => ({ number, text: "rolled back" })),
      ...ended.flatMap(({ execution }) => (execution ? { number: execution.number, text: "skipped" } : [])),
    ].filter(({ number }) => number !== failed);
  }

  #tellEffects(tag: string): void {
    if (this.#effects === undefined) return;
    const prepared = this.running?.prepared;
    const position = this.isSimpleQuery ? this.#position++ : 0;
    this.#effects.complete(tag, prepared?.sql, () =>
      prepared ? ((prepared.statements ??= statementsIn(prepared.start ?? ""))[position] ?? []) : [],
    );
  }

  #endBatch(): Pending[] {
    const index = this.#pending.findIndex((each) => each.overflow !== undefined || endsWithReady(each));
    const overflow = this.#pending[index]?.overflow;
    const goesOn = overflow !== undefined && ((overflow.readies -= 1) > 0 || overflow.isOpen);
    return this.#pending.splice(0, goesOn ? index : index + 1);
  }

  #await(request: Pending): void {
    if (this.#isFull(pendingSpare)) this.#countOnly(request.name);
    else this.#pending.push(request);
  }

  #countOnly(name: string): void {
    if (this.#pending.at(-1)?.overflow === undefined)
      this.#pending.push({ name: "", overflow: { readies: 0, isOpen: true } });
    const overflow = this.#pending.at(-1)!.overflow!;
    overflow.isOpen = !endsWithReady({ name });
    if (!overflow.isOpen) overflow.readies += 1;
  }

  /** A value beyond the kept bytes stays as $1. */
  #bind(fields: FieldReader): Execution {
    const prepared = this.#prepared.get(fields.string()) ?? secretStatement("a prepared statement");
    const isBinary = fields.formats();
    const values = fields.list((index) =>
      toLiteral(fields.value(isBinary(index), prepared.parameterTypes[index])),
    );
    const text = prepared.isSecret
      ? prepared.text
      : prepared.text.replaceAll(
          quotedOrParameter,
          (mark, position?: string) => values[Number(position) - 1] ?? mark,
        );
    return {
      number: (this.#count += 1),
      text,
      prepared,
      isBinaryColumn: fields.formats(),
      isUnpaired: this.#isFull(),
    };
  }

  #takeDescription(name: string, fields: FieldReader): void {
    const [request] = this.#pending;
    if (request?.name === "DESCRIBE" && name !== "PARAMETER_TYPES") this.#pending.shift();
    if (request?.prepared === undefined) return;
    if (name === "PARAMETER_TYPES") request.prepared.parameterTypes = fields.list(() => fields.number(4));
    else
      request.prepared.columns = fields.list(() => {
        const isSecret = mentionsPassword(fields.string());
        // The type follows the table and the column's number, and is followed by size, modifier and format.
        return { isSecret, type: new FieldReader(fields.bytes(18).slice(6)).number(4) };
      });
  }

  #takeRow(fields: FieldReader): void {
    const { running } = this;
    if (!running?.prepared.columns || running.prepared.isSecret || this.#rows.length > statementLettersMax)
      return;
    const { columns } = running.prepared;
    const values = fields.list((index) => {
      const value = fields.value(running.isBinaryColumn(index), columns[index]?.type);
      return columns[index]?.isSecret === false ? (value ?? "null") : hidden;
    });
    const row = cutAtPassword([...values, ...(fields.isPastEnd ? ["..."] : [])].join(", ")) || "''";
    this.#rows += `${this.#rows === "" ? "" : ", "}${columns.length > 1 ? `(${row})` : row}`;
  }

  /** `tag` is "UPDATE 1" or "COMMIT". */
  #complete(tag: string): string {
    const rows = this.#rows;
    this.#rows = "";
    if (this.#pending[0]?.name === "EXECUTE") {
      this.#completed = this.#pending.shift()?.execution;
      if (
        this.#completed &&
        /^(?:INSERT|UPDATE|DELETE|MERGE) /u.test(tag) &&
        this.#uncommitted.length < pendingMax
      )
        this.#uncommitted.push(this.#completed.number);
    }
    if (tag === "COMMIT" || tag === "PREPARE TRANSACTION") this.#uncommitted = [];
    const [, count] = / (\d+)$/u.exec(tag) ?? [];
    return rows || (count === undefined ? tag : plural(Number(count), "row"));
  }
}

function remember<Value>(byName: Map<string, Value>, name: string, value: Value): Value {
  byName.set(name, value);
  if (byName.size > namesMax) byName.delete(byName.keys().next().value!);
  return value;
}

const secretStatement = (text: string): Prepared => ({ text, isSecret: true, parameterTypes: [] });

function parse(fields: FieldReader): Prepared {
  const text = fields.string();
  return { ...preparedOf(text, fields), start: text };
}

function preparedOf(text: string, fields: FieldReader): Prepared {
  if (mentionsPassword(text) || /crypt ?\(/iu.test(text))
    return { ...secretStatement("a statement with a password"), ...(!fields.isPastEnd && { sql: text }) };
  const shown = hidePasswords(compactCode(text));
  // The rest of a text that is not whole may tell that a value is a password.
  if (fields.isPastEnd) return secretStatement(shown);
  return { sql: text, text: shown, isSecret: false, parameterTypes: fields.list(() => fields.number(4)) };
}

function toLiteral(value: string | null): string {
  if (value === null) return "null";
  return /^-?(?:0|[1-9]\d*)(?:\.\d+)?$/u.test(value)
    ? value
    : `'${cutAtPassword(value).replaceAll("'", "''")}'`;
}

/** A message may quote its statement, so that of a secret statement is replaced by its SQLSTATE code. */
function describeError(body: string, execution: Execution | undefined): string {
  const parts = new Map(body.split("\0").map((part) => [part.charAt(0), part.slice(1)]));
  const message = parts.get("M") ?? "";
  // A statement that fails while it is prepared is not known here.
  const shown = execution === undefined ? message.replace(/(at or near ).*/su, `$1${hidden}`) : message;
  return `${parts.get("S") ?? "ERROR"}: ${execution?.prepared.isSecret ? (parts.get("C") ?? hidden) : hidePasswords(shown)}`;
}
