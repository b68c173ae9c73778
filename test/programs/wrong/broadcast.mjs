#!/usr/bin/env node
/** Mistakes of the workload broadcast. */
import { messages, neighbours } from "../broadcast.mjs";
import { deliver, node, on, reply, rpc, send } from "../node.mjs";
import { fired } from "./fired.mjs";
import { isLastNode, makeMistake, onReceive, onReply, onRequest } from "./mistakes.mjs";

/** Replaces the way in which a new message is passed on, by `pass(peers, body, request)`. */
function relay(pass) {
  on("broadcast", ({ message, msg_id: msgId, ticket = msgId }, request) => {
    if (msgId !== undefined) reply(request);
    if (messages.has(message)) return;
    messages.add(message);
    const peers = neighbours.filter((neighbour) => neighbour !== request.src);
    pass(peers, { type: "broadcast", message, ticket }, request);
  });
}

/** Repeats a message while it is the unconfirmed one under its name, `nameOf(peer, body)`. */
function retryBy(nameOf) {
  const unconfirmed = new Map();
  async function tell(peer, body) {
    const name = nameOf(peer, body);
    let isConfirmed = false;
    const forget = () => {
      isConfirmed = true;
      unconfirmed.delete(name);
    };
    unconfirmed.set(name, body);
    while (unconfirmed.get(name) === body) await rpc(peer, body, 300).then(forget, console.error);
    if (!isConfirmed) fired({ src: node.id, dest: peer, body, ifLost: true });
  }
  relay((peers, body) => peers.forEach((peer) => void tell(peer, body)));
}

async function tellAllAndServe(request, proceed) {
  const { type, message } = request.body;
  if (type === "broadcast") for (const peer of node.peers) await rpc(peer, { type, message }, 2 ** 30);
  await proceed(request);
}

function sendOnce(dest, body) {
  fired({ src: node.id, dest, body, ifLost: true });
  send(dest, body);
}

/**
 * Numbers the messages of its clients, and sends them to each peer. When it has been idle for a while, it repeats those
 * after the peer's acknowledgement. `isNext(number, last)` says whether a number that arrives becomes the acknowledged one.
 */
function numberMessages(isNext) {
  const log = [];
  const [received, acknowledged] = [new Map(), new Map()];
  const tell = (peer, number) => send(peer, { type: "delta", number, message: log[number - 1] });
  const retries = setInterval(() => {
    for (const peer of node.peers)
      for (let number = (acknowledged.get(peer) ?? 0) + 1; number <= log.length; number++) tell(peer, number);
  }, 500);
  relay((_, { message }) => {
    log.push(message);
    for (const peer of node.peers) tell(peer, log.length);
    retries.refresh();
  });
  on("delta", ({ number, message }, { src }) => {
    messages.add(message);
    const last = received.get(src) ?? 0;
    const body = { type: "ack", upto: isNext(number, last) ? number : last };
    received.set(src, body.upto);
    if (body.upto > last + 1) fired({ src: node.id, dest: src, body });
    send(src, body);
  });
  on("ack", ({ upto }, { src }) => acknowledged.set(src, Math.max(acknowledged.get(src) ?? 0, upto)));
}

const read = (edit) => onReply("read", (answer) => ({ messages: edit(answer.messages) }));

makeMistake({
  "no-retry": () => relay((peers, body) => peers.forEach((peer) => sendOnce(peer, body))),

  /** Names what is unconfirmed by the client's msg_id. All clients count from 1, so entries replace each other. */
  "shared-ids": () => retryBy((peer, { ticket }) => `${peer} ${ticket}`),

  /** The reply of one neighbour ends the retries for all. */
  "any-ack": () => retryBy((_, { message }) => message),

  /** Acknowledges the highest number that it has seen, which the sender takes for all up to it. */
  "acks-highest": () => numberMessages((number, last) => number > last),

  /** The correct twin of acks-highest. */
  "acks-in-order": () => numberMessages((number, last) => number === last + 1),

  /** Empties its batch without waiting for replies. */
  "batch-once"() {
    const batch = [];
    relay((_, { message }) => batch.push(message));
    on("batch", (body) => {
      batch.push(...body.batch.filter((message) => !messages.has(message)));
      for (const message of body.batch) messages.add(message);
    });
    setInterval(() => {
      if (batch.length > 0) for (const peer of neighbours) sendOnce(peer, { type: "batch", batch });
      batch.length = 0;
    }, 100);
  },

  /** Passes on only what a client has sent. */
  "one-hop": () =>
    relay((peers, body, request) => {
      if (request.src.startsWith("c")) for (const peer of peers) void deliver(peer, body);
      else if (peers.length > 0) fired(request);
    }),

  /** Serves one client at a time and waits for its peers without a time limit, so one lost message stops it for good. */
  stuck() {
    let turn = Promise.resolve();
    relay(() => {});
    onRequest(undefined, (request, proceed) => (turn = turn.then(() => tellAllAndServe(request, proceed))));
  },

  /** No node talks to another, and only the first answers clients. */
  "alone-mute"() {
    relay(() => {});
    onRequest(undefined, (request, proceed) => request.dest === "n0" && proceed(request));
  },

  /** Tests a peer's message for truth, and so takes 0 for none. */
  "drops-zero": () =>
    onReceive((message, proceed) =>
      message.body.message === 0 && !message.src.startsWith("c") ? reply(message) : proceed(message),
    ),

  "node-keeps-latest": () => read((all) => (isLastNode() ? all.slice(-3) : all)),
  "node-reads-object": () => read((all) => (isLastNode() ? {} : all)),
  "as-text": () => read((all) => all.map(String)),
  invents: () => read((all) => [...all, -1]),

  /** Its first read has a number that a client will broadcast only later. */
  foresees() {
    let reads = 0;
    read((all) => (++reads === 1 ? [...all, Math.max(0, ...all) + 10] : all));
  },

  "reads-twice": () => read((all) => [...all, ...all]),
});
