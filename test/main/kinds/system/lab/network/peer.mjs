/** A process that uses sockets as its parent says, and reports all that happens on them. */
import { createSocket } from "node:dgram";
import { writeFileSync } from "node:fs";
import { connect, createServer } from "node:net";

const sockets = new Map();
const tell = (name, event, value) => process.send({ name, event, value });
let accepted = 0;

function watch(name, socket) {
  sockets.set(name, socket);
  socket.on("data", (chunk) => tell(name, "data", chunk.toString("latin1")));
  socket.on("end", () => tell(name, "end"));
  socket.on("error", ({ code }) => tell(name, "error", code));
  return socket;
}

const commands = {
  listen: (_, port) =>
    new Promise((resolve) => {
      const server = createServer({ allowHalfOpen: true }, (socket) => {
        const name = `in ${(accepted += 1)}`;
        tell(name, "accepted");
        watch(name, socket);
      });
      server.listen(port, "127.0.0.1", resolve);
    }),
  dial: (name, port, host = "127.0.0.1") =>
    new Promise((resolve) => {
      const socket = connect({ port, host, allowHalfOpen: true, noDelay: true }, resolve);
      watch(name, socket).on("error", resolve);
    }),
  write: (name, text, times = 1) => void sockets.get(name).write(text.repeat(times), "latin1"),
  touch: (path) => writeFileSync(path, ""),
  unsent: (name) => sockets.get(name).writableLength,
  end: (name) => void sockets.get(name).end(),
  reset: (name) => void sockets.get(name).resetAndDestroy(),
  bind: (name, port) =>
    new Promise((resolve) => {
      const socket = createSocket("udp4");
      sockets.set(name, socket);
      socket.on("message", (chunk, from) => tell(name, "datagram", { text: String(chunk), port: from.port }));
      socket.bind(port, "127.0.0.1", resolve);
    }),
  send: (name, port, ...texts) => texts.forEach((text) => sockets.get(name).send(text, port, "127.0.0.1")),
};

async function answer({ id, command, words }) {
  process.send({ id, answer: await commands[command](...words) });
}
process.on("message", (message) => void answer(message));
process.on("disconnect", () => process.exit());
