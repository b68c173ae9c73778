// A shop that counts one mail for each order. MISTAKE chooses a mistake, or a correct behaviour that resembles one.
import { once } from "node:events";
import { appendFileSync, statSync } from "node:fs";
import { createServer } from "node:http";
import { connect } from "node:net";
import { join } from "node:path";

const { NAME, MISTAKE, PORT, FIRST_PORT, REDIS_PORT, REDISCLI_AUTH, OTHER_DATA } = process.env;
const isSecond = NAME === "app-2";
let orders = 0;
let hasLostRedis = false;
let ordersSinceLoss = 0;

const idleSockets = new Set();

async function connectToRedis() {
  const socket = connect(REDIS_PORT, "127.0.0.1");
  socket.on("end", () => socket.destroy(new Error("Redis has closed the connection")));
  socket.on("error", () => {
    hasLostRedis = true;
    idleSockets.delete(socket);
  });
  socket.write(`AUTH ${REDISCLI_AUTH}\r\n`);
  await once(socket, "data");
  return socket;
}

async function addInRedis(key, amount) {
  const [socket = await connectToRedis()] = idleSockets;
  idleSockets.delete(socket);
  socket.write(`*3\r\n$6\r\nINCRBY\r\n$${key.length}\r\n${key}\r\n$1\r\n${amount}\r\n`);
  const reply = String(await once(socket, "data"));
  if (!socket.destroyed) idleSockets.add(socket);
  if (!reply.startsWith(":")) throw new Error(reply);
  return Number(reply.slice(1));
}

function addInFile(key, amount) {
  appendFileSync(join(OTHER_DATA, key), "x".repeat(amount));
  return statSync(join(OTHER_DATA, key)).size;
}

const add = MISTAKE === "other-database" ? addInFile : addInRedis;

class Refusal extends Error {}

async function order(key) {
  orders += 1;
  if (hasLostRedis) ordersSinceLoss += 1;
  if (MISTAKE === "one-hangs" && isSecond && hasLostRedis) await new Promise(() => {});
  if (MISTAKE === "recovers-slowly" && isSecond && hasLostRedis && ordersSinceLoss < 30)
    throw new Error("the circuit is open");
  if (MISTAKE === "mostly-errors" && orders % 5 !== 1) throw new Error(`the pool is exhausted at ${key}`);
  if (MISTAKE === "some-errors" && orders % 5 < 2) throw new Error("could not serialize access");
  if (MISTAKE === "mostly-sold-out" && orders % 3 !== 1) throw new Refusal("sold out");
  if (MISTAKE === "one-read-only" && isSecond) throw new Refusal("this instance only reads");
  if (MISTAKE === "mails-late") setTimeout(() => void add(key, 1), 4_000);
  else if (MISTAKE !== "forgets-a-mail" || orders !== 1) await add(key, 1);
  return null;
}

async function answer({ method, url }) {
  if (MISTAKE === "one-forwards" && isSecond)
    return (await fetch(`http://127.0.0.1:${FIRST_PORT}${url}`, { method })).json();
  return method === "POST" ? order(url.slice(1)) : add(url.slice(1), 0);
}

createServer((request, response) => {
  answer(request).then(
    (value) => response.end(JSON.stringify(value)),
    (error) => response.writeHead(error instanceof Refusal ? 409 : 500).end(error.message),
  );
}).listen(PORT, "127.0.0.1");
