/** Real nodes and commands with every kind of secret, used well and badly: no secret may appear in anything they put out. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, globSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { WebSocket } from "ws";
import { connect } from "../../../../main/client/main.ts";
import { TestAuthority, trust } from "../../../certificates.ts";
import { cliEntry } from "../../../entries.ts";
import { eventually, freePort, TestCluster, type TestNode } from "../cluster.ts";
import { bearer, tokenOf, writeTokens } from "./tokens.ts";

const cluster = new TestCluster();
/** The files that hold the secrets. Everything else below the root is searched. */
const vault = join(cluster.root, "vault");
const [tokensFile, tokenFile, secretFile] = ["tokens", "token", "secret"].map((name) =>
  join(vault, name),
) as [string, string, string];
const secret = "the-secret-of-this-cluster-0123456789";
mkdirSync(vault);
const authority = new TestAuthority(vault);
const issued = authority.issue("node");
const key = readFileSync(issued.key, "utf8");
/** The middle of the key's text, and the beginning of each other secret, so that a shortened one is found too. */
const needles = [key.split("\n")[1]!.slice(-12), secret.slice(0, 16), "token-of-"];
const admin = bearer("admin");

let nodes: [TestNode, TestNode];

function expectClean(what: string, content: string | Buffer): void {
  expect(content.length, `the length of ${what}`).toBeGreaterThan(0);
  expect(
    needles.filter((needle) => content.includes(needle)),
    `secrets in ${what}`,
  ).toEqual([]);
}

/** Resolves with the exit code, and with all that the command has printed. */
const lightcone = (args: readonly string[], variables: Record<string, string> = {}) =>
  new Promise<{ code: unknown; output: string }>((done) =>
    execFile(
      process.execPath,
      [cliEntry, ...args],
      { env: { ...process.env, ...variables } },
      (error, stdout, stderr) => done({ code: error?.code ?? 0, output: stdout + stderr }),
    ),
  );

beforeAll(async () => {
  trust(authority.ca);
  writeFileSync(secretFile, secret);
  writeFileSync(tokenFile, tokenOf("admin"));
  const tokens = writeTokens(tokensFile, { admin: "write,operate", reader: "read" });
  const flags = [...issued.flags, tokens, "--allow-faults", "--n=2", "--r=1", "--w=2"];
  const ports = [await freePort(), await freePort()] as const;
  const seed = `--seed-node=127.0.0.1:${ports[0]}`;
  nodes = await Promise.all([
    cluster.spawn("node-1", ports[0], { flags: [...flags, `--secret-file=${secretFile}`] }).ready(),
    cluster
      .spawn("node-2", ports[1], {
        flags: [...flags, seed, "--log-format=json"],
        env: { LIGHTCONE_SECRET: secret, LIGHTCONE_TOKEN: tokenOf("admin"), LIGHTCONE_SECRETS: secret },
      })
      .ready(),
  ]);
  await eventually(
    "a write to both nodes",
    async () => (await nodes[0].request("PUT", "/api/v1/data/a", { value: "1" }, admin)).status === 200,
  );
});
afterAll(async () => {
  try {
    expectCleanRemains();
  } finally {
    await cluster.end();
  }
});

it("answers, errors, events and metrics have none", async () => {
  const [node] = nodes;
  const feed = new WebSocket(`wss://${node.address}/ws`, { headers: admin, ca: authority.pem });
  let events = "";
  feed.on("message", (event: Buffer) => (events += event.toString()));
  await once(feed, "open");
  const ask = async (method: string, path: string, headers: Record<string, string>) => {
    const answer = await fetch(node.url + path, {
      method,
      headers,
      body: method === "PUT" ? '{"value": "2"}' : null,
    });
    const text = await answer.text();
    expectClean(`the answer to ${method} ${path}`, JSON.stringify([...answer.headers]) + text);
    return text;
  };
  const paths = /the paths are (.*)\."/.exec(await ask("GET", "/nothing", admin))![1]!.split(", ");
  for (const headers of [admin, bearer("reader"), bearer("stranger"), { Authorization: tokenOf("admin") }])
    await ask("PUT", "/api/v1/data/a", headers);
  await ask("GET", `/api/v1/status?access_token=${tokenOf("admin")}`, {});
  await ask("POST", "/api/v1/cluster-snapshots", admin);
  for (const path of paths) await ask("GET", path.replace("{key}", "a"), admin);
  await eventually("the events of the put", () => events.includes('"put"'));
  feed.terminate();
  expectClean("the events", events);
});

it.concurrent.each<[string, string[], Record<string, string>?]>([
  ["help", ["node", "--help"], { LIGHTCONE_SECRET: secret, LIGHTCONE_TOKEN: tokenOf("admin") }],
  ["complaint about a flag", ["node", `--secret=${secret}`]],
  ["complaint about a secret as a path", ["node"], { LIGHTCONE_SECRET_FILE: secret }],
  ["complaint about tokens as a path", ["node"], { LIGHTCONE_TOKENS_FILE: `a read ${tokenOf("a")}` }],
  ["complaint about a key as tokens", ["node", `--tokens-file=${issued.key}`]],
  ["complaint about a short flag", ["node", `-s${secret}`]],
  ["complaint about a password in a seed", ["node", `--seed-node=https://me:${secret}@127.0.0.1:1`]],
  [
    "complaint about a password in JSON",
    ["node", "--log-format=json"],
    { LIGHTCONE_NODE_ID: `me:${secret}@` },
  ],
  ["complaint about a secret as a port", ["node", `--port=${secret}`, `--secret-file=${secretFile}`]],
  ["complaint about a key as a word", ["node", key]],
  ["complaint about tokens as a cluster file", ["node", `--cluster-file=${tokensFile}`]],
  ["complaint about a lab's address", ["call", `http://127.0.0.1:1/#token=${secret}`]],
  ["complaint about a token as a path", ["cluster", "status", `--token-file=${tokenOf("admin")}`]],
])("the %s has none", async (what, args, variables) => {
  const node = {
    LIGHTCONE_NODE_ID: "node-3",
    LIGHTCONE_DATA_DIR: join(cluster.root, "node-3"),
    LIGHTCONE_PORT: "0",
  };
  const { code, output } = await lightcone(args, { ...node, ...variables });
  expect(code).toBe(what === "help" ? 0 : 2);
  expectClean(`the ${what}`, output);
});

it("a lab that joins has none in its output, state, recording and exports", async () => {
  const dataDir = join(cluster.root, "lab");
  const flags = [`--join=${nodes[0].address}`, `--token-file=${tokenFile}`, `--tls-ca=${authority.ca}`];
  const child = spawn(process.execPath, [
    cliEntry,
    "lab",
    "--no-open",
    `--port=${await freePort()}`,
    `--data-dir=${dataDir}`,
    ...flags,
  ]);
  const ended = once(child, "close");
  onTestFinished(() => void child.kill("SIGKILL"));
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (chunk: Buffer) => (output += chunk.toString()));
  await eventually("the lab's address", () => output.includes("#token=") || child.exitCode !== null);
  expect(output).toContain("#token=");
  const lab = await connect({ dataDir });
  let recorded = "";
  lab.on("events", ({ events }) => (recorded += JSON.stringify(events)));
  await eventually("a put through the lab", () =>
    lab.call("data.put", { node: "node-2", key: "b", value: "plain to see" }),
  );
  await lab.call("node.pause", { node: "node-2" });
  await lab.call("node.resume", { node: "node-2" });
  await eventually("the put to be recorded", () => recorded.includes("plain to see"));
  expectClean("the lab's state", JSON.stringify(await lab.call("lab.state", {})));
  const refusal = await lab
    .call("cluster.join", { addresses: [nodes[0].url], token: tokenOf("stranger"), ca: authority.pem })
    .catch(String);
  expect(refusal).toContain("does not accept this token");
  expectClean("the refusal of a join", refusal as string);
  lab.close();
  child.kill("SIGTERM");
  await ended;
  expectClean("the lab's output", output);

  // These files are searched after the last test.
  const [session] = globSync(join(dataDir, "sessions", "*.lightcone"));
  for (const name of ["events.jsonl", "page.html", "steps.yaml"]) {
    const exported = await lightcone(["export", session!, `--output=${join(cluster.root, name)}`]);
    expect(exported).toMatchObject({ code: 0 });
  }
  expect(readFileSync(join(cluster.root, "events.jsonl"), "utf8")).toContain("plain to see");
});

it("the report of a bad tokens file has none", async () => {
  writeFileSync(tokensFile, `admin ${tokenOf("admin")} read\n`);
  await eventually("the bad tokens file to be reported", () =>
    nodes.every(({ stderr }) => stderr.includes("The node accepts")),
  );
  for (const { id, stderr } of nodes) expectClean(`the log of ${id}`, stderr);
});

/** Searches the logs, command lines and stored files that all tests have left. */
function expectCleanRemains(): void {
  for (const {
    id,
    process: { pid },
    stdout,
    stderr,
  } of nodes) {
    expectClean(`the log of ${id}`, stdout + stderr);
    if (existsSync("/proc/self"))
      expectClean(`the command line of ${id}`, readFileSync(`/proc/${pid}/cmdline`));
  }
  const files = globSync("**", { cwd: cluster.root })
    .map((path) => join(cluster.root, path))
    .filter((path) => !path.startsWith(vault) && statSync(path).isFile() && statSync(path).size > 0);
  expect(files).toContain(join(nodes[0].dataDir, "node.db"));
  for (const path of files) expectClean(path, readFileSync(path));
}
