/** A queue in Redis. A job is added by a plain command or by a script, and each answer is the queue's length. */
import { createServer } from "node:http";
import { connect } from "node:net";
import { createInterface } from "node:readline";

const [port, redisPort, retry] = process.argv.slice(2);

const commands = {
  "/plain": ["RPUSH", "jobs", "job"],
  "/script": ["EVAL", "return redis.call('RPUSH', 'jobs', 'job')", "0"],
  "/length": ["LLEN", "jobs"],
};

const encoded = (words) =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join("")}`;

async function ask(words) {
  const socket = connect(Number(redisPort), "127.0.0.1");
  socket.write(encoded(["AUTH", process.env.REDIS_PASSWORD]));
  const line = await new Promise((resolve, reject) => {
    const lines = createInterface({ input: socket }).on("error", reject);
    lines.once("line", () => {
      socket.write(encoded(words));
      lines.once("line", resolve);
    });
    socket.once("close", () => reject(new Error("Redis has closed the connection.")));
  }).finally(() => socket.destroy());
  if (!line.startsWith(":")) throw new Error(line);
  return line.slice(1);
}

createServer((request, response) => {
  const attempt = () => ask(commands[request.url]);
  (retry === "true" ? attempt().catch(attempt) : attempt()).then(
    (length) => response.end(length),
    (error) => response.writeHead(503).end(error.message),
  );
}).listen(Number(port), "127.0.0.1");
