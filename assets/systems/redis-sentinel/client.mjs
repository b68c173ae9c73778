// A small client for Redis' protocol. A driver of your own can import a library instead.

export function decode(text) {
  try {
    return JSON.parse(text);
  } catch {
    return text; // Another client has written it.
  }
}

export class ErrorReply extends Error {}

export async function ask(lab, node, port, ...command) {
  const server = await connect(lab, node, port);
  return server.send(...command).finally(server.close);
}

export async function connect(lab, node, port) {
  const socket = await lab.dial(node, port);
  const chunks = socket[Symbol.asyncIterator]();
  let buffer = Buffer.alloc(0);

  /** The next line, which has at least `length` bytes. */
  async function line(length = 0) {
    while (!buffer.includes("\r\n", length)) {
      const { done, value } = await chunks.next();
      if (done) throw new Error(`${node} has closed the connection.`);
      buffer = Buffer.concat([buffer, value]);
    }
    const end = buffer.indexOf("\r\n", length);
    const text = buffer.toString("utf8", 0, end);
    buffer = buffer.subarray(end + 2);
    return text;
  }

  async function reply() {
    const head = await line();
    const [type, rest] = [head[0], head.slice(1)];
    if (type === "-") throw new ErrorReply(rest);
    if (type === "+") return rest;
    if (type === ":") return Number(rest);
    if (rest === "-1") return null;
    if (type === "$") return line(Number(rest));
    const items = [];
    while (items.length < Number(rest)) items.push(await reply());
    return items;
  }

  function send(...command) {
    const words = command.map(String).map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`);
    socket.write(`*${words.length}\r\n${words.join("")}`);
    return reply();
  }

  await send("AUTH", lab.password).catch((error) => {
    socket.destroy();
    throw error;
  });
  return { send, close: () => socket.destroy() };
}
