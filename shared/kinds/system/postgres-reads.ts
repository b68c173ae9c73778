/**
 * Tells whether a request to PostgreSQL is known to only read. The tag of its answer cannot: SELECT is also that of
 * `WITH … INSERT`, of `SELECT … INTO`, and of a call of any function. Literals and comments are searched like the rest,
 * which can only turn a read into a write. Texts have a letter for each byte.
 */
import { FieldReader } from "./decoders/postgres-values.ts";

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
  !changes.test(sql) && sql.matchAll(calls).every(([, name]) => harmless.has(name!.toLowerCase()));

/** False for a request that is not whole, and for a statement that an earlier request has prepared. */
export function isKnownRead(request: string): boolean {
  const parsed = new Map<string, string>();
  const statements: (string | undefined)[] = [];
  const messages = new FieldReader(request);
  for (let type = messages.bytes(1); type !== ""; type = messages.bytes(1)) {
    const fields = new FieldReader(messages.bytes(Math.max(0, messages.number(4) - 4)));
    if (messages.isPastEnd) return false;
    // The text of a query, the name of a statement, or that of a portal.
    const first = fields.string();
    if (type === "Q") statements.push(first);
    else if (type === "P") parsed.set(first, fields.string());
    else if (type === "B") statements.push(parsed.get(fields.string()));
  }
  return statements.length > 0 && statements.every((sql) => sql !== undefined && isRead(sql));
}
