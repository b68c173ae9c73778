// Refunds an order again if its INSERT gets no response. The words of FORM change the code around that bug, or fix it.
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { Pool } from "../booking/postgres.mjs";

const { DATABASE_URL, FORM = "", PORT } = process.env;
const has = (form) => FORM.split(" ").includes(form);
const connect = () => new Pool({ connectionString: DATABASE_URL, query_timeout: 1000 });
const db = connect();
const insert = has("fixed")
  ? "insert into refunds select $1::text where not exists (select from refunds where ref = $1)"
  : "insert into refunds values ($1)";

async function write(text, value) {
  if (!has("transaction")) return db.query(text, [value]);
  const own = connect();
  await own.query("begin");
  await own.query(text, [value]);
  await own.query("commit");
  return own.end();
}

async function refund({ ref }) {
  if (has("audit"))
    await write("insert into refunds_audit values ($1)", `insert into refunds ${ref}`).catch(() => {});
  await write(insert, ref).catch(() => write(insert, ref));
  return "refunded";
}

const count = async ({ ref }) =>
  (await db.query("select ref from refunds where ref = $1", [ref])).rows.length;

async function respond(request, response) {
  try {
    const { pathname, searchParams } = new URL(request.url, "http://localhost");
    const fields = request.method === "POST" ? await json(request) : Object.fromEntries(searchParams);
    response.end(JSON.stringify(await { "/refund": refund, "/count": count }[pathname](fields)));
  } catch (error) {
    response.writeHead(503).end(error.message);
  }
}

createServer((request, response) => void respond(request, response)).listen(PORT, "127.0.0.1");
