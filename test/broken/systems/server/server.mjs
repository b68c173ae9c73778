/**
 * A linearizable server: a primary, a synchronous standby, and replicas. They are the first node, the second, and the rest.
 *
 * The others fetch the primary's log, and pass all requests on to it. The primary answers once its log is in its file
 * and at the standby. For a failover, kill it and send the others `follow` with the standby's name.
 */
import { EventEmitter, once } from "node:events";
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { Agent, createServer, request as post } from "node:http";
import { json } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { isRead, operations } from "./data.mjs";

const [name, port, list] = process.argv.slice(2);
const addresses = new Map(list.split(",").map((entry) => entry.split("=")));
const [first, standby] = addresses.keys();

/** `contactMs` is when the primary last answered, and `copied` how many entries the standby has. */
export const node = { name, primary: first, isRestart: existsSync("log"), contactMs: null, copied: 0 };
const log = [];
const changes = new EventEmitter().setMaxListeners(0);

export const isPrimary = () => node.primary === name;

/** The steps of a node. A mistake replaces one. */
export const steps = {
  apply: (request) => operations[request.f](request),

  save: (entry) => appendFileSync("log", `${JSON.stringify(entry)}\n`),

  replay: (entry) => steps.apply(entry),

  /** Takes an entry of the primary's log. */
  copy: (entry) => steps.apply(entry),

  /** Reads wait too, or they could show a write that a failover loses. */
  async awaitStandby() {
    if (name !== first) return;
    const { length } = log;
    while (node.copied < length) await once(changes, "copied");
  },

  async execute(request) {
    if (!isRead(request)) append(request);
    const result = steps.apply(request);
    await steps.awaitStandby();
    return result;
  },

  /** Answers a client of this node. */
  serve: (request) => (isPrimary() ? steps.execute(request) : askPrimary({ f: "execute", request })),

  role: () => (isPrimary() ? "primary" : "replica"),

  follow: ({ value }) => void (node.primary = value),
};

function append(entry) {
  steps.save(entry);
  log.push(entry);
  changes.emit("appended");
}

/** What the lab and other nodes ask. */
const calls = {
  role: () => steps.role(),
  /** Opens a connection for each client, so that the first requests do not wait for that. */
  async ready() {
    if (isPrimary()) return true;
    await Promise.all([askPrimary({ f: "role" }, startMs), askPrimary({ f: "role" }, startMs)]);
    return node.contactMs !== null;
  },
  follow: (request) => steps.follow(request),
  execute: ({ request }) => steps.execute(request),
  async fetch({ from, by }) {
    if (by === standby) node.copied = from;
    changes.emit("copied");
    if (from >= log.length) await Promise.race([once(changes, "appended"), sleep(300)]);
    return log.slice(from);
  },
};

/** On a busy machine the lab takes seconds to pass on a new connection, so idle ones stay open. */
const agent = new Agent({ keepAlive: true });

/** A timeout closes its connection. At the start that would only lead to the next slow one. */
const startMs = 20_000;

async function askPrimary(body, timeoutMs = 1500) {
  const call = post(`http://${addresses.get(node.primary)}`, {
    method: "POST",
    agent,
    signal: AbortSignal.timeout(timeoutMs),
  });
  // An error after the response has begun also ends the reading of its body.
  const [response] = await once(call.on("error", console.error).end(JSON.stringify(body)), "response");
  const { result, ...failure } = await json(response);
  if (failure.error !== undefined) throw Object.assign(new Error(failure.error), failure);
  return result;
}

async function answer(message) {
  try {
    const request = await json(message);
    return { result: (await (calls[request.f] ?? steps.serve)(request)) ?? null };
  } catch ({ message: error, isDefinite }) {
    return { error, isDefinite };
  }
}

async function fetchLog() {
  const entries = await askPrimary({ f: "fetch", from: log.length, by: name });
  node.contactMs = Date.now();
  // The standby may have become the primary meanwhile.
  for (const entry of isPrimary() ? [] : entries) {
    append(entry);
    steps.copy(entry);
  }
}

export async function start() {
  appendFileSync("log", "");
  for (const line of readFileSync("log", "utf8").split("\n").slice(0, -1)) log.push(JSON.parse(line));
  for (const entry of log) steps.replay(entry);
  createServer({ keepAliveTimeout: 0 }, (message, response) => {
    void answer(message).then((body) => response.end(JSON.stringify(body)));
  }).listen(Number(port), "127.0.0.1");
  while (!isPrimary()) await fetchLog().catch(() => sleep(100));
}
