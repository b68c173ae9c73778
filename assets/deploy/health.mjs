// The health check of the image. A node is healthy when /readyz answers 200, and any other command while it runs.
import { readFileSync } from "node:fs";
import { parseArgs } from "node:util";

// Process 1 is lightcone, or an init that has it among its arguments.
const words = readFileSync("/proc/1/cmdline", "utf8").split("\0");
const [command, ...args] = words.slice(words.findIndex((word) => /(^|\/)lightcone$/.test(word)) + 1);
if (command !== "node") process.exit(0);

const options = { host: { type: "string" }, port: { type: "string" }, "tls-cert": { type: "string" } };
const { values } = parseArgs({ args, options, strict: false });
const setting = (name) => values[name] ?? process.env[`LIGHTCONE_${name.toUpperCase().replace("-", "_")}`];

const { get } = await import(setting("tls-cert") ? "node:https" : "node:http");
const host = ["0.0.0.0", "::", ""].includes(setting("host")) ? "127.0.0.1" : setting("host");
// The probe sends no token and stays in the container, so it need not know the CA.
const probe = { host, port: setting("port") || 8081, path: "/readyz", rejectUnauthorized: false };
get(probe, (response) => {
  process.exitCode = response.statusCode === 200 ? 0 : 1;
  response.pipe(process.stdout);
}).on("error", (error) => {
  console.log(`The node does not answer: ${error.message}`);
  process.exitCode = 1;
});
