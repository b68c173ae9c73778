/** The till's schema, API and worker. The API retries a payment. The worker ends at any error, and relies on its restart. */
import { existsSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { setTimeout as wait } from "node:timers/promises";
import { Pool } from "../../../../assets/systems/new-application/postgres.mjs";

const { DATABASE_URL, MISTAKE } = process.env;
const [role, port] = process.argv.slice(2);
const db = new Pool({ connectionString: DATABASE_URL });

/** PostgreSQL answers each of them with the tag SELECT. */
const payments = {
  none: "with p as (insert into payments values ($1) on conflict do nothing returning *) select from p",
  "retries-with":
    "with p as (insert into payments values ($1) on conflict (invoice) do update set charges = 2) select",
  "retries-function": "select pay($1)",
  function: "select pay_once($1)",
};
payments["rounds-and-retries"] = payments["retries-with"];

async function schema() {
  await db.query(
    "create table payments (invoice text primary key, charges int default 1, receipts int default 0)",
  );
  await db.query(`create function pay(text) returns void language sql as
    'insert into payments values ($1) on conflict (invoice) do update set charges = 2'`);
  await db.query(`create function pay_once(text) returns void language sql as
    'insert into payments values ($1) on conflict do nothing'`);
  await db.end();
}

async function answer({ method, url }) {
  const invoice = url.slice(1);
  if (method === "GET")
    return (await db.query("select charges from payments where invoice = $1", [invoice])).rows;
  if (MISTAKE === "rounds-and-retries") await db.query("select round(39.9)");
  const pay = () => db.query(payments[MISTAKE] ?? payments.none, [invoice]);
  await pay().catch(pay);
  return "paid";
}

async function serve(request, response) {
  try {
    response.end(JSON.stringify(await answer(request)));
  } catch (error) {
    if (MISTAKE === "unhandled-error") throw error;
    response.writeHead(503).end(error.message);
  }
}

function api() {
  createServer((request, response) => void serve(request, response)).listen(Number(port), "127.0.0.1");
}

async function worker() {
  if (MISTAKE === "stale-lock" && existsSync("lock")) throw new Error("Another worker holds the lock.");
  writeFileSync("lock", "");
  for (; ; await wait(100)) await db.query("update payments set receipts = 1 where receipts = 0");
}

await { schema, api, worker }[role]();
