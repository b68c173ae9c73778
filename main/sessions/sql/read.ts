/** Runs one SQL statement on a session file that is opened read-only. */
import Database from "better-sqlite3";
import { badInput, LabError } from "../../../shared/contract/errors.ts";
import type { SqlValue } from "../../../shared/contract/sql.ts";

/** Calls `use` with the rows as they are found. Throws LabError when the statement is wrong, or would write. */
export function withRows<Result>(
  path: string,
  sql: string,
  use: (columns: string[], rows: Iterable<SqlValue[]>) => Result,
): Result {
  let db: Database.Database | undefined;
  try {
    db = new Database(path, { readonly: true, fileMustExist: true });
    db.pragma("trusted_schema = OFF");
    const statement = db.prepare<[], unknown[]>(sql);
    // ATTACH and VACUUM INTO leave this file alone, but could make others. They return no rows.
    if (!statement.reader || !statement.readonly)
      throw badInput("A recording is read-only: begin the query with SELECT or WITH.");
    const columns = statement.columns().map(({ name }) => name);
    return use(columns, rowsOf(statement));
  } catch (error) {
    if (error instanceof LabError) throw error;
    throw badInput(`The query failed: ${(error as Error).message}.`);
  } finally {
    db?.close();
  }
}

function* rowsOf(statement: Database.Statement<[], unknown[]>): Generator<SqlValue[]> {
  for (const row of statement.raw().iterate())
    yield row.map((value) => (Buffer.isBuffer(value) ? `x'${value.toString("hex")}'` : (value as SqlValue)));
}
