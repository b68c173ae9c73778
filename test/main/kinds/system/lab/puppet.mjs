// A server for tests. It runs the code of its second argument at its start, and then that of each request.
import { createServer } from "node:http";
import { createRequire } from "node:module";

const [port, first = ""] = process.argv.slice(2);
const require = createRequire(import.meta.url);
const AsyncFunction = (async () => {}).constructor;
const run = (code) => new AsyncFunction("require", code)(require);

await run(first);
async function serve(request, response) {
  let code = "";
  for await (const chunk of request) code += chunk;
  response.end(JSON.stringify((await run(code)) ?? null));
}
createServer((request, response) => void serve(request, response)).listen(Number(port), "127.0.0.1");
