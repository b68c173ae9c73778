/** What every program here needs to speak Maelstrom's protocol: one JSON message on each line of stdin and stdout. */
import { createInterface } from "node:readline";

/** Filled in by `init`. `peers` are all other nodes. */
export const node = { id: "", ids: [], peers: [] };

export const codes = {
  timeout: 0,
  notSupported: 10,
  unavailable: 11,
  crash: 13,
  noKey: 20,
  mismatch: 22,
  conflict: 30,
};

/** An error of the protocol. When a handler throws it, the sender gets it as the reply. */
export class RpcError extends Error {
  constructor(code, text) {
    super(text);
    this.code = code;
  }
}

const handlers = new Map();
const waiting = new Map();
let lastMsgId = 0;

/** Calls `handler(body, message)` for each message of this type. */
export const on = (type, handler) => handlers.set(type, handler);

/** Every message passes through here, so that a wrong program can change it. */
export const wire = { receive, send: (message) => process.stdout.write(`${JSON.stringify(message)}\n`) };

export const send = (dest, body, src = node.id) => wire.send({ src, dest, body });

/** Answers a request. The type of the reply is that of the request with `_ok`, unless `fields` has another. */
export const reply = ({ src, body }, fields = {}) =>
  send(src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...fields });

/** Sends a request and resolves with the body of its reply. Rejects with an RpcError. */
export function rpc(dest, body, timeoutMs = 1000) {
  const msgId = ++lastMsgId;
  send(dest, { ...body, msg_id: msgId });
  return new Promise((resolve, reject) => {
    const timer = setTimeout(
      () => settle({ type: "error", code: codes.timeout, text: "no reply" }),
      timeoutMs,
    );
    function settle(answer) {
      clearTimeout(timer);
      waiting.delete(msgId);
      if (answer.type === "error") reject(new RpcError(answer.code, answer.text));
      else resolve(answer);
    }
    waiting.set(msgId, settle);
  });
}

/** Repeats a request until it is acknowledged. */
export async function deliver(dest, body) {
  for (;;) {
    try {
      return await rpc(dest, body);
    } catch (error) {
      if (error.code !== codes.timeout) throw error;
      console.error(`${dest} did not answer ${body.type}; sending it again`);
    }
  }
}

/** Turns one kind of error into a result. */
const otherwise = (code, result) => (error) => {
  if (error.code !== code) throw error;
  return result;
};

/** A client of a key-value service. `read` returns `initial` for a missing key, and `cas` says whether it swapped. */
export const service = (name) => ({
  read: (key, initial) =>
    rpc(name, { type: "read", key }).then(({ value }) => value, otherwise(codes.noKey, initial)),
  write: (key, value) => rpc(name, { type: "write", key, value }),
  cas: (key, from, to) =>
    rpc(name, { type: "cas", key, from, to, create_if_not_exists: true }).then(
      () => true,
      otherwise(codes.mismatch, false),
    ),
});

on("init", ({ node_id: id, node_ids: ids }, message) => {
  Object.assign(node, { id, ids, peers: ids.filter((other) => other !== id) });
  reply(message);
});

async function receive(message) {
  const { body } = message;
  if (body.in_reply_to !== undefined) return waiting.get(body.in_reply_to)?.(body);
  try {
    if (!handlers.has(body.type)) throw new RpcError(codes.notSupported, `no handler for ${body.type}`);
    await handlers.get(body.type)(body, message);
  } catch (error) {
    if (!(error instanceof RpcError)) console.error(error);
    const code = error instanceof RpcError ? error.code : codes.crash;
    if (body.msg_id !== undefined) reply(message, { type: "error", code, text: error.message });
  }
}

createInterface({ input: process.stdin })
  .on("line", (line) => void wire.receive(JSON.parse(line)))
  .on("close", () => process.exit());
