/** The proofs of the wrong applications that need no client library. */
import { globSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { isServerMissing } from "../../installed.ts";
import { copyApplications, play, readEvents, readFailures } from "./play.ts";

it.skipIf(isServerMissing("postgres")).each(["booking/race", "booking/retry"])(
  "the proof of %s has the statement with which its bug fired",
  async (scenario) => {
    const folder = copyApplications();
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    const { rows, showsBug } = (await readFailures(folder, scenario, 1))[0]!;
    expect(showsBug, rows.map(({ lane, text }) => `${lane} ${text}`).join("\n")).toBe(true);
  },
);

const withPasswords = `
console.log("connecting to postgres://ann:hunter2@db/shop");
await db.query("create table users (name text, password text)");
await db.query("insert into users (name, password) values ($1, $2)", ["ann", "hunter2"]);
await db.query("select * from users");
await db.query("alter role nobody password 'hunter2'").catch(() => {});
await db.query("alter table users alter name set not null");
await db.query("insert into users (name, password) values ($1, $2)", [null, "hunter2"]).catch(() => {});
await db.query("insert into users (name, password)\\n values (null, 'hunter2')").catch(() => {});
await db.end();
`;

it.skipIf(isServerMissing("postgres"))("no password reaches the recording or the logs", async () => {
  const folder = copyApplications();
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const schema = join(folder, "booking/schema.mjs");
  const scenario = join(folder, "booking/start.yaml");
  writeFileSync(
    schema,
    readFileSync(schema, "utf8").replace("await db.end();", () => withPasswords),
  );
  writeFileSync(
    scenario,
    "name: start\ncluster: { kind: ./system.yaml }\nend: 100ms\nexpect: [{ event: { name: start } }]",
  );
  const { code, output } = await play(scenario, 1, folder);
  expect(code, output).toBe(0);
  const logs = globSync(join(folder, "out/nodes/*")).map((file) => readFileSync(file, "utf8"));
  const recorded = JSON.stringify([readEvents(folder).all, logs, output]);
  for (const text of ["ann:***@db", "(ann, ***)", "nobody password ***"]) expect(recorded).toContain(text);
  expect(recorded).not.toContain("hunter2");
});
