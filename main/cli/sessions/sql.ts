/** `lightcone sql`: a read-only SQL query over a session. */
import { Command } from "commander";
import { assertSqlite, columns as eventColumns } from "../../sessions/validate.ts";
import { withRows } from "../../sessions/sql/read.ts";
import { print, printJson } from "../../terminal/print.ts";
import { sessionPath } from "./session-path.ts";
import { refusing } from "../refuse.ts";

export function sqlCommand(): Command {
  return new Command("sql")
    .argument("<file>", "a recording (.lightcone), or the folder of a run")
    .argument("<query>", "one SELECT statement of SQLite")
    .option("--json", "print one JSON object per row")
    .addHelpText("after", `\nThe table "events" has the columns\n  ${eventColumns.join(", ")}`)
    .action(
      refusing((file: string, sql: string, { json }: { json?: boolean }) => {
        const path = sessionPath(file);
        assertSqlite(path);
        withRows(path, sql, (columns, rows) => {
          if (!json) print(columns.join(" | "));
          for (const row of rows) {
            if (json) printJson(Object.fromEntries(columns.map((name, index) => [name, row[index]])));
            else print(row.map((value) => value ?? "NULL").join(" | "));
            if (!process.stdout.writable) return;
          }
        });
      }),
    );
}
