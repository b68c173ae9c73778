import { expect, it } from "vitest";
import { systemLab } from "../../../../shared/kinds/system/lab/lab.ts";
import { hidePasswords, passwordHider } from "../../../../shared/kinds/system/passwords.ts";

it.each([
  ["cannot reach postgres://ann:hunter2@db:5432/shop", "cannot reach postgres://ann:***@db:5432/shop"],
  ["redis://:hun@ter2@cache", "redis://:***@cache"],
  ["host=db password=hunter2\nready", "host=db password=***\nready"],
  ["PGPASSWORD=hunter2 psql", "PGPASSWORD=***"],
  ["DB_PASS=hunter2", "DB_PASS=***"],
  ['{"user":"ann","password":"hunter2"}', '{"user":"ann","password":***'],
  ["STATEMENT:  ALTER ROLE ann PASSWORD 'hunter2'", "STATEMENT:  ALTER ROLE ann PASSWORD ***"],
  ["ALTER ROLE ann PASSWORD $$hunter2$$", "ALTER ROLE ann PASSWORD ***"],
  ["INSERT INTO users (password) VALUES ('hunter2')", "INSERT INTO users (password) VALUES (***"],
  ["redis-server --requirepass hunter2", "redis-server --requirepass ***"],
  ["redis-cli -p 1 -a hunter2 ping", "redis-cli -p 1 -a ***"],
  ["command: { name: 'auth', args: [ 'hunter2' ] }", "command: { name: 'auth', ***"],
  [
    "DETAIL:  Failing row contains (null, a\n\thunter2).\nnext",
    "DETAIL:  Failing row contains ***\n\t***\nnext",
  ],
  ["Key (password)=(hunter2) already exists.", "Key (password)=***"],
  [
    "INSERT INTO u (password)\n\t VALUES ('hunter2')\nnext\n 'a'",
    "INSERT INTO u (password)\n\t VALUES (***\nnext\n 'a'",
  ],
  ["  name: 'auth',\n  args: [\n    'hunter2'\n  ]", "  name: 'auth',\n  args: [\n    ***\n  ]"],
  ["  password:\n    hunter2\n  port: 1", "  password:\n    ***\n  port: 1"],
  [
    'Failed query: insert into "users" ("name", "password") values ($1, $2)\nparams: ann,hunter2\nparams: ann',
    'Failed query: insert into "users" ("name", "password") values ($1, $2)\nparams: ***\nparams: ann',
  ],
  [
    "insert into u (password)\nvalues ($1)\nparams: hunter2",
    "insert into u (password)\nvalues ($1)\nparams: ***",
  ],
  [
    "[SQL: INSERT INTO u (pwd) VALUES (?)]\n[parameters: ('hunter2',)]",
    "[SQL: INSERT INTO u (pwd) VALUES (?)]\n[parameters: ***",
  ],
  [
    'query: INSERT INTO u (pwd) VALUES ($1) -- PARAMETERS: ["hunter2"]',
    "query: INSERT INTO u (pwd) VALUES ($1) -- PARAMETERS: ***",
  ],
  [
    "LOG:  execute: INSERT INTO u (pwd) VALUES ($1)\nDETAIL:  Parameters: $1 = 'hunter2'",
    "LOG:  execute: INSERT INTO u (pwd) VALUES ($1)\nDETAIL:  Parameters: ***",
  ],
])("hides the password in %j", (line, shown) => {
  expect(hidePasswords(line)).toBe(shown);
  expect(line.split("\n").map(passwordHider()).join("\n")).toBe(shown);
});

it.each([
  'password authentication failed for user "ann"',
  "postgres://lab@127.0.0.1:5432/postgres",
  "3 checks passed: all",
  "Password: ",
  "Failed query: insert into users (name) values ($1)\nparams: ann",
  "Error: no\n    at check (/app/password.js:1:2) {\n  code: 'E1'",
  // The manual warns of this one.
  'invalid input syntax for type integer: "hunter2"',
])("leaves %j as it is", (line) => {
  expect(hidePasswords(line)).toBe(line);
});

it("records no password of a setting, and keeps it for the next start", () => {
  const settings = {
    "db-password": "hunter2",
    url: "redis://:hunter2@cache",
    "asks-password": true,
    mode: "fast",
  };
  const declared = { "db-password": { default: "hunter2", about: "", choices: ["hunter2", "hunter22"] } };
  const system = {
    name: "Shop",
    about: "",
    nodes: ["A"],
    settings: declared,
    operations: [],
    leaders: [],
    hasDriver: false,
    hasUdp: false,
  };
  const { recorded, state } = systemLab.labKindOf({ kind: "/shop.yaml", settings, system });
  expect(JSON.stringify(recorded)).not.toContain("hunter2");
  expect(recorded).toMatchObject({ settings: { "db-password": "***", "asks-password": true, mode: "fast" } });
  expect(state).toMatchObject({ settings });
});
