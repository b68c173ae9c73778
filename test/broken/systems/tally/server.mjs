/** An instance that passes each request on to its database. With "own-counts" it counts by itself, as the database does. */
import { createServer } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";

const [port, mistake, database] = process.argv.slice(2);
let count = 0;

const ask = async (url, method) => (await fetch(`http://${database}${url}`, { method })).text();

const ways = {
  none: ask,
  /** No mistake: a fault nearly always begins in the middle of an operation. */
  slow: (url, method) => sleep(200).then(() => ask(url, method)),
  retries: (url, method) => ask(url, method).catch(() => ask(url, method)),
  /** Its first write comes after the planned end of a short fault. */
  "retries-late": (url, method) =>
    sleep(url === "/like" && count++ === 0 ? 500 : 0).then(() => ways.retries(url, method)),
  /** No mistake: a like comes after the planned end of a short fault. */
  "late-like": (url, method) =>
    sleep(url === "/like" && count++ === 0 ? 500 : 0).then(() => ask(url, method)),
  "retries-a-late-like": (url, method) =>
    url === "/like" ? ways["retries-late"](url, method) : ask(url, method),
  /** The lab takes a GET for a read, so this retry never happens. */
  "retries-a-get": (url, method) => (url === "/view" ? ways.retries(url, "GET") : ask(url, method)),
  /** Its first like fails, and so cannot be counted twice. */
  "warms-up": (url, method) =>
    url === "/like" && count++ === 0 ? Promise.reject(new Error("warming up")) : ways.retries(url, method),
  "own-counts": (url) => Promise.resolve(String(url === "/count" ? count : ++count)),
};

createServer(({ url, method }, response) => {
  ways[mistake](url, method).then(
    (text) => response.end(text),
    (error) => response.writeHead(500).end(error.message),
  );
}).listen(Number(port), "127.0.0.1");
