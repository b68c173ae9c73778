/** A node that runs the code in each request "do", so that one process serves many cases. It keeps every line it gets. */
import { openSync } from "node:fs";
import { Socket } from "node:net";
import { createInterface } from "node:readline";

const seen = [];
let me = "";
const print = (text) => process.stdout.write(text);
const send = (dest, body, src = me) => print(`${JSON.stringify({ src, dest, body })}\n`);
/** By type. The code of a request may add some. */
const handlers = {
  init(message, reply) {
    me = message.body.node_id;
    reply();
  },
  topology: (_, reply) => reply(),
  echo: ({ body }, reply) => reply({ echo: body.echo }),
  async do(message, reply) {
    const tools = {
      seen,
      print,
      send,
      handlers,
      message,
      input,
      require: (id) => process.getBuiltinModule(id),
    };
    // oxlint-disable-next-line no-new-func, no-implied-eval -- the tests write the code
    const value = await new Function(...Object.keys(tools), message.body.code)(...Object.values(tools));
    if (value !== "no reply") reply({ value });
  },
};

// Some programs open /dev/stdin.
const input =
  process.platform === "win32"
    ? process.stdin
    : new Socket({ fd: openSync("/dev/stdin", "r"), writable: false });
createInterface({ input }).on("line", (line) => {
  seen.push(line);
  const message = JSON.parse(line);
  const { type, msg_id: id } = message.body;
  handlers[type]?.(message, (fields) =>
    send(message.src, { type: `${type}_ok`, in_reply_to: id, ...fields }),
  );
});
// Like many programs, it ignores the end of stdin.
setInterval(() => undefined, 60_000);
