/** Read-only SQL over the file of a session. */
import { z } from "zod";

const id = z.string().min(1).max(100);

export const sqlSchemas = {
  /** Runs one statement that only reads. With an `id` of the caller's choice, it can be cancelled. */
  "sql.query": z.object({ session: z.string(), sql: z.string().min(1).max(100_000), id: id.optional() }),
  /** Stops the query with this `id`. */
  "sql.cancel": z.object({ id }),
} as const;

export type SqlValue = string | number | null;

export interface SqlAnswer {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly SqlValue[])[];
  /** True when there are more rows than one answer may have. */
  readonly hasMore: boolean;
}

export interface SqlResults {
  "sql.query": SqlAnswer;
  "sql.cancel": Record<string, never>;
}
