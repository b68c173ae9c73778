/** The driver of PostgreSQL. A client talks to its own node, so a standby refuses its writes. */
import { createHmac, hash, pbkdf2Sync, randomUUID } from "node:crypto";

/**
 * A standby sends its first status a moment after it has begun to stream. Until then it cannot confirm a synchronous
 * commit, and a scenario that waits for the status after a write would take this one for it.
 */
export async function ready(lab) {
  const port = await sql(
    lab,
    `select case when not pg_is_in_recovery() then 0
     else (select sender_port from pg_stat_wal_receiver where status = 'streaming') end`,
  );
  if (port === "0") return true;
  if (port === null) return "it does not stream from a primary";
  const hasReported = `select exists (select from pg_stat_replication
    where application_name = ${quote(lab.node)} and flush_lsn is not null)`;
  const { node } = lab.nodeAt(Number(port));
  return (await sql(lab, hasReported, node)) === "t" || "it has not reported to its primary";
}

export async function role(lab) {
  return (await sql(lab, "select pg_is_in_recovery()")) === "t" ? "standby" : "primary";
}

export async function invoke({ f, key = "set", value = null }, lab) {
  const [k, v] = [quote(key), quote(JSON.stringify(value))];
  const statement = {
    put: `insert into registers values (${k}, ${v}) on conflict (key) do update set value = ${v}`,
    get: `select value from registers where key = ${k}`,
    delete: `delete from registers where key = ${k}`,
    add: `insert into elements values (${k}, ${v}) on conflict do nothing`,
    read: `select coalesce(jsonb_agg(value order by value), '[]') from elements where key = ${k}`,
    promote: "select to_json(pg_promote())",
  }[f];
  if (!statement) throw lab.refused(`PostgreSQL has no operation "${f}".`);
  return JSON.parse(await sql(lab, statement));
}

const quote = (text) => `'${text.replaceAll("'", "''")}'`;

/**
 * The SQLSTATEs that reject a statement, such as 25006 at a standby or 40001 after a conflict. Others promise nothing:
 * 08 and 40003 say that the outcome is unknown, 53, 58 and XX can come from anywhere, and a cancelled promotion (57)
 * goes on.
 */
const rejections = /^(0A|22|23|25|42|54|55|40001|40P01)/;

// The rest is a small client for PostgreSQL's protocol. A driver of your own can import a library instead, or
// start psql with lab.run, which is much slower.

/** Runs one statement on a new connection, and returns the first column of its last row, or null. */
async function sql(lab, statement, node = lab.node) {
  const socket = await lab.dial(node, "sql").catch((error) => Promise.reject(lab.refused(error.message)));
  socket.write(frame("", "\0\x03\0\0user\0lab\0database\0postgres\0\0"));
  const logIn = scram(lab.password);
  let isSent = false;
  let result = null;
  for await (const { type, body } of messagesOf(socket)) {
    const response = type === "R" && logIn(body);
    if (response) socket.write(response);
    if (type === "D") result = body.toString("utf8", 6) || null;
    if (type === "E") {
      const { V: severity, C: code, M: message } = fieldsOf(body);
      // A FATAL error ends the connection, perhaps after the commit.
      const isRejected = !isSent || (severity === "ERROR" && rejections.test(code));
      throw isRejected ? lab.refused(message) : new Error(message);
    }
    // When its wait for the synchronous standby is cancelled, a commit only warns, and then reports success.
    if (type === "N" && isSent && fieldsOf(body).V === "WARNING") throw new Error(fieldsOf(body).M);
    if (type === "Z" && isSent) return result;
    if (type === "Z") socket.write(frame("Q", `${statement}\0`));
    isSent ||= type === "Z";
  }
  throw new Error(`${node} has closed the connection.`);
}

/** By salt. Deriving a key takes milliseconds, and each statement has a connection of its own. */
const keys = {};
const hmac = (key, text) => createHmac("sha256", key).update(text).digest();

/** Logs in with SCRAM-SHA-256 (RFC 7677): returns the response to an authentication message, if it needs one. */
function scram(password) {
  const first = `n=,r=${randomUUID()}`;
  return (body) => {
    const [step, challenge] = [body.readInt32BE(0), body.toString("utf8", 4)];
    if (step === 10)
      return frame("p", `SCRAM-SHA-256\0\0\0\0${String.fromCodePoint(3 + first.length)}n,,${first}`);
    if (step !== 11) return null;
    const [nonce, salt, rounds] = challenge.split(",").map((field) => field.slice(2));
    keys[salt] ??= hmac(
      pbkdf2Sync(password, Buffer.from(salt, "base64"), Number(rounds), 32, "sha256"),
      "Client Key",
    );
    const last = `c=biws,r=${nonce}`;
    const signature = hmac(hash("sha256", keys[salt], "buffer"), `${first},${challenge},${last}`);
    return frame("p", `${last},p=${keys[salt].map((byte, at) => byte ^ signature[at]).toString("base64")}`);
  };
}

/** The fields of an error or a notice, by their letters. */
function fieldsOf(body) {
  const fields = String(body).split("\0");
  return Object.fromEntries(fields.map((field) => [field[0], field.slice(1)]));
}

/** A message is a letter, its length in four bytes, and its body. */
function frame(type, body) {
  const length = Buffer.alloc(4);
  length.writeInt32BE(4 + Buffer.byteLength(body));
  return Buffer.concat([Buffer.from(type), length, Buffer.from(body)]);
}

/** Leaving the loop over them closes the socket. */
async function* messagesOf(socket) {
  let buffer = Buffer.alloc(0);
  for await (const chunk of socket) {
    buffer = Buffer.concat([buffer, chunk]);
    while (buffer.length >= 5 && buffer.length > buffer.readInt32BE(1)) {
      const end = 1 + buffer.readInt32BE(1);
      yield { type: buffer.toString("latin1", 0, 1), body: buffer.subarray(5, end) };
      buffer = buffer.subarray(end);
    }
  }
}
