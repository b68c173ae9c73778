/** Starts and asks the installed Lightcone. What a function starts for a test's `context` ends with that test. */
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";

export const fileInPackage = (path) =>
  fileURLToPath(new URL(path, import.meta.resolve("lightcone/package.json")));

const manifest = JSON.parse(readFileSync(fileInPackage("package.json"), "utf8"));
const command = fileInPackage(manifest.bin.lightcone);

export const newFolder = () => mkdtempSync("data-");

/** Runs a command to its end. */
export const lightcone = (...words) =>
  new Promise((resolve) =>
    execFile(process.execPath, [command, ...words], (error, stdout, stderr) =>
      resolve({ code: error === null ? 0 : (error.code ?? error.signal), stdout, stderr }),
    ),
  );

/** Starts a command, and waits for a line that `pattern` matches. `end` sends a signal, and gives the exit code. */
export async function start(context, words, pattern) {
  // Without a display, a lab opens no browser.
  const env = { ...process.env, DISPLAY: "", WAYLAND_DISPLAY: "" };
  const child = spawn(process.execPath, [command, ...words], { env, stdio: ["ignore", "pipe", "pipe"] });
  const closed = once(child, "close").then(([code]) => code);
  const end = (signal = "SIGTERM") => {
    child.kill(signal);
    return closed;
  };
  context.after(() => end());
  const printed = [];
  const address = await new Promise((resolve, reject) => {
    for (const input of [child.stdout, child.stderr])
      createInterface({ input }).on("line", (line) => {
        printed.push(line);
        if (pattern.test(line)) resolve(line.match(pattern)[0]);
      });
    void closed.then(() => reject(new Error(`lightcone ${words[0]} has ended:\n${printed.join("\n")}`)));
  });
  return { address, end };
}

/** Starts a single node. Its requests wait for a busy machine, and all other settings are the defaults. */
export async function startNode(context, folder = newFolder(), id = "a") {
  const flags = [
    `--node-id=${id}`,
    "--port=0",
    `--data-dir=${folder}`,
    "--n=1",
    "--r=1",
    "--w=1",
    "--request-timeout=60s",
  ];
  const { address: url, end } = await start(context, ["node", ...flags], /(?<= serves )http:\S+/);
  await untilReady(context, url);

  async function ask(method, path, body, headers = {}) {
    const answer = await fetch(new URL(`/api/v1/${path}`, url), {
      method,
      // A connection that is kept could be closed by the node just as the next request begins.
      headers: { ...headers, Connection: "close" },
      ...(body && { body: JSON.stringify(body) }),
    });
    return { status: answer.status, body: await answer.json() };
  }

  /** Like `ask`, for a request that must succeed. It gives the body. */
  async function call(...request) {
    const { status, body } = await ask(...request);
    assert.equal(status, 200, JSON.stringify(body));
    return body;
  }

  return { url, folder, ask, call, end };
}

/** Repeats `attempt` until it gives a true value, and returns that. The test's time limit ends the wait. */
export async function until({ signal }, attempt) {
  for (;;) {
    const found = await attempt();
    if (found) return found;
    await sleep(100, undefined, { signal });
  }
}

export const untilReady = (context, url) =>
  until(context, () =>
    fetch(new URL("/readyz", url), { method: "HEAD" }).then(
      ({ ok }) => ok,
      () => false,
    ),
  );

/** Subscribes at a node. `commits` grows as frames come, and `until` also fails when the subscription does. */
export async function subscribe(context, url, query) {
  const address = new URL(`/api/v1/subscribe?${new URLSearchParams(query)}`, url.replace(/^http/, "ws"));
  const socket = new WebSocket(address);
  context.after(() => socket.close());
  const frames = [];
  const commits = [];
  socket.addEventListener("message", ({ data }) => {
    const frame = JSON.parse(data);
    (frame.kind === "commit" ? commits : frames).push(frame);
  });
  const untilTrue = (isDone) =>
    until(context, () => {
      assert.equal(frames.find(({ kind }) => kind === "error")?.message, undefined);
      assert.notEqual(socket.readyState, WebSocket.CLOSED, "the node has closed the subscription");
      return isDone();
    });
  const first = await until(context, () => frames[0] ?? assert.notEqual(socket.readyState, WebSocket.CLOSED));
  async function close() {
    socket.close();
    await until(context, () => socket.readyState === WebSocket.CLOSED);
  }
  return { first, commits, until: untilTrue, close };
}

/** Writes the key `cart` once for each number, as a client does that may have to retry. */
export async function writeOrders(node, from, to) {
  for (let number = from; number <= to; number++)
    await node.call("PUT", "data/cart", { value: `v${number}` }, { "Idempotency-Key": `order-${number}` });
}

/** How many of those writes a row remembers by their idempotency keys. */
export const ordersIn = (row) => new Set(JSON.stringify(row).match(/order-\d+/g)).size;
