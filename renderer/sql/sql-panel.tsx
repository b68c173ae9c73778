import { Database, Play, Square } from "lucide-react";
import { create } from "zustand";
import type { SqlAnswer } from "../../shared/contract/sql.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { showEvent } from "../base/show-event.ts";
import { labStore, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { EmptyState } from "../base/ui/empty-state.tsx";
import { Link } from "../base/ui/event-parts.tsx";
import { Select, TextArea } from "../base/ui/field.tsx";
import { ScrollPart } from "../base/ui/scroll-part.tsx";
import { plural } from "../base/format.ts";
import styles from "./sql.module.css";

const examples = {
  "Slowest requests": `SELECT min(id) AS id, op, key,
  round(max(at) - min(at), 2) AS ms
FROM events
WHERE name IN ('request', 'reply')
GROUP BY request ORDER BY ms DESC`,
  "Failed requests": `SELECT id, node, op, key,
  detail ->> 'error' AS error
FROM events
WHERE name = 'reply' AND error NOT NULL`,
  "Messages by link": `SELECT node, peer,
  sum(type = 'send') AS sent,
  sum(type = 'lost') AS lost
FROM events WHERE peer NOT NULL
GROUP BY node, peer`,
};

interface SqlState {
  readonly sql: string;
  /** Id of the query that runs. */
  readonly running: string | null;
  /** The last answer or error, and the session that it is about. */
  readonly outcome: SqlAnswer | string | null;
  readonly session: string | null;
}

/** Outside the component, so that the query and its answer stay while another panel is shown. */
const useSql = create<SqlState>()(() => ({
  sql: examples["Slowest requests"],
  running: null,
  outcome: null,
  session: null,
}));

async function runQuery(): Promise<void> {
  const { connection, session } = labStore.getState();
  const { sql, running } = useSql.getState();
  if (connection === null || session === null || running !== null || sql.trim() === "") return;
  const id = Math.random().toString(36);
  useSql.setState({ running: id });
  const outcome = await connection.call("sql.query", { session, sql, id }).catch(messageOf);
  useSql.setState({ running: null, outcome, session });
}

export function SqlPanel() {
  const { sql, running } = useSql();
  const run = useLab((state) => state.run);
  return (
    <div className={styles["panel"]}>
      <div className={styles["editor"]}>
        <TextArea
          aria-label="SQL query"
          spellCheck={false}
          value={sql}
          onChange={(event) => useSql.setState({ sql: event.target.value })}
          onKeyDown={(event) => {
            if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) void runQuery();
          }}
        />
        <div>
          <Button
            variant="primary"
            icon={running === null ? Play : Square}
            onClick={() => void (running === null ? runQuery() : run("sql.cancel", { id: running }))}
          >
            {running === null ? "Run" : "Cancel"}
          </Button>
          <Select
            aria-label="Examples"
            value=""
            onValue={(example) => useSql.setState({ sql: example })}
            options={Object.entries(examples).map(([title, example]) => [example, title])}
          >
            <option value="" disabled>
              Examples
            </option>
          </Select>
        </div>
      </div>
      <ScrollPart label="Result of the query" className={styles["result"]}>
        <Outcome />
      </ScrollPart>
    </div>
  );
}

function Outcome() {
  const session = useLab((state) => state.session);
  const outcome = useSql((state) => (state.session === session ? state.outcome : null));
  const isRunning = useSql(({ running }) => running !== null);
  if (isRunning)
    return <EmptyState title="The query is running…" action={<progress aria-label="The query" />} />;
  if (typeof outcome === "string") return <p role="alert">{outcome}</p>;
  if (outcome === null)
    return (
      <EmptyState icon={Database} title="Ctrl+Enter runs a query over the whole session">
        The table “events” has the columns id, node, life, seq, at, type, op, name, clock, message, peer, key,
        request and detail. It can only be read.
      </EmptyState>
    );
  const { columns, rows, hasMore } = outcome;
  return (
    <table>
      <caption>
        <output>
          {plural(rows.length, "row")}
          {hasMore && ", and more: “lightcone sql” prints all"}
        </output>
      </caption>
      <thead>
        <tr>
          {columns.map((name, index) => (
            <th key={index}>{name}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, place) => (
          <tr key={place}>
            {row.map((value, index) => (
              <td key={index}>
                {columns[index] === "id" && typeof value === "number" ? (
                  <Link onClick={() => void showEvent(value)}>{value}</Link>
                ) : (
                  (value ?? <i>null</i>)
                )}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
