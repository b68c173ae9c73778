/**
 * A tiny application that keeps a list of numbers in PostgreSQL, Redis or etcd. POST /numbers adds one, and GET lists all.
 * Its arguments: the database, the addresses of its nodes, and a port or "schema". With RETRY it repeats a failed write.
 */
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { loginWith } from "../../../../../../assets/systems/new-application/postgres.mjs";

const [database, addresses, port] = process.argv.slice(2);
const timeoutMs = 2_000;

/** Sends each request after the answer to the one before, and returns the last answer. */
async function talk(address, requests, isWhole) {
  const socket = connect({ host: "127.0.0.1", port: Number(address.split(":")[1]) });
  const signal = AbortSignal.timeout(timeoutMs);
  let answer = "";
  socket.setEncoding("latin1").on("data", (chunk) => (answer += chunk));
  socket.on("error", () => undefined).on("end", () => socket.destroy(new Error("closed")));
  try {
    for (const request of requests) {
      answer = "";
      socket.write(request, "latin1");
      while (!isWhole(answer, socket)) await once(socket, "data", { signal });
    }
    return answer;
  } finally {
    socket.destroy();
  }
}

function frame(type, body) {
  const length = Buffer.alloc(4);
  length.writeInt32BE(4 + body.length);
  return type + length.toString("latin1") + body;
}

async function sql(...statements) {
  const requests = [
    frame("", "\0\x03\0\0user\0lab\0database\0postgres\0\0"),
    ...statements.map((each) => frame("Q", `${each}\0`)),
  ];
  const logIn = loginWith(process.env.PGPASSWORD);
  let answered = 0;
  return talk(addresses, requests, (answer, socket) => {
    // Each of the two challenges of a login comes alone.
    if (answer.startsWith("R", answered) && answer.charCodeAt(answered + 8) < 12) {
      logIn(Buffer.from(answer.slice(answered + 5), "latin1"), socket);
      answered = answer.length;
    }
    if (/VERROR|VFATAL/u.test(answer)) throw new Error(answer);
    return answer.at(-6) === "Z" && answer.at(-2) === "\x05";
  });
}

const command = (all) => `*${all.length}\r\n${all.map((word) => `$${word.length}\r\n${word}\r\n`).join("")}`;
const endsLine = (answer) => answer.endsWith("\r\n");

async function redis(...words) {
  const logIn = command(["AUTH", process.env.REDISCLI_AUTH]);
  const found = await talk(
    addresses.split(",")[0],
    [logIn, command(["SENTINEL", "get-master-addr-by-name", "main"])],
    endsLine,
  );
  const answer = await talk(`:${found.split("\r\n")[4]}`, [logIn, command(words)], endsLine);
  if (answer.startsWith("-")) throw new Error(answer);
  return answer;
}

async function etcd(path, body, address) {
  const options = { method: "POST", body: JSON.stringify(body), signal: AbortSignal.timeout(timeoutMs) };
  const response = await fetch(`http://${address}/v3/${path}`, options);
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

/** As a client library does, it takes the address that etcd itself names. */
async function etcdAddress() {
  const { members, header } = await etcd("cluster/member/list", {}, addresses.split(",")[0]);
  return new URL(members.find(({ ID }) => ID === header.member_id).clientURLs[0]).host;
}

const numbers = {
  postgres: {
    add: (number) => sql("BEGIN", `insert into numbers values (${number})`, "COMMIT"),
    async list() {
      const answer = await sql("select 'all ' || coalesce(jsonb_agg(n), '[]')::text from numbers");
      return JSON.parse(/all (\[.*?\])/u.exec(answer)[1]);
    },
  },
  redis: {
    add: (number) => redis("RPUSH", "numbers", number),
    list: async () => (await redis("LRANGE", "numbers", "0", "-1")).match(/^\d+/gmu)?.map(Number) ?? [],
  },
  etcd: {
    add: async (number) =>
      etcd("kv/put", { key: btoa(`n${randomUUID()}`), value: btoa(number) }, await etcdAddress()),
    async list() {
      const { kvs = [] } = await etcd(
        "kv/range",
        { key: btoa("n"), range_end: btoa("o") },
        await etcdAddress(),
      );
      return kvs.map(({ value }) => Number(atob(value)));
    },
  },
}[database];

async function serve(request) {
  if (request.method === "GET") return numbers.list();
  const number = await text(request);
  await numbers
    .add(number)
    .catch((error) => (process.env.RETRY === "true" ? numbers.add(number) : Promise.reject(error)));
  return null;
}

if (port === "schema") await sql("create table numbers (n int)");
else
  createServer((request, response) => {
    serve(request).then(
      (result) => response.end(JSON.stringify(result)),
      (error) => response.writeHead(503).end(error.message),
    );
  }).listen(Number(port), "127.0.0.1");
