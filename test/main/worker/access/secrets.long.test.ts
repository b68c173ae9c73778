/** A marked secret in each flag and variable of the commands that work with secrets, and as the argument of every command. */
import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { lightconeProgram } from "../../../../main/cli/program.ts";
import { TestAuthority } from "../../../certificates.ts";
import { cliEntry } from "../../../entries.ts";

const root = mkdtempSync(join(tmpdir(), "lightcone-secrets-"));
/** Every command ends, because a node cannot take this port, and a client gets no answer from it. */
const server = createServer((socket) => socket.destroy());
await once(server.listen(0, "127.0.0.1"), "listening");
const { port } = server.address() as AddressInfo;
const address = `127.0.0.1:${port}`;
afterAll(() => {
  server.close();
  rmSync(root, { recursive: true });
});

const mark = "5ec2e7";
const secret = mark.repeat(11);
const url = `https://me:${mark}-word@${address}`;
const { key } = new TestAuthority(root).issue("node");
const needles = [mark, readFileSync(key, "utf8").split("\n")[1]!.slice(-12)];
const [secretFile, tokensFile] = [join(root, "one"), join(root, "many")];
writeFileSync(secretFile, `${secret}\n`);
writeFileSync(tokensFile, `app read,write ${secret}\n`);

async function expectClean(args: readonly string[], variables: Record<string, string> = {}): Promise<void> {
  const cwd = mkdtempSync(join(root, "run-"));
  const env = { ...process.env, XDG_DATA_HOME: cwd, ...variables };
  const output = await new Promise<string>((done) =>
    execFile(process.execPath, [cliEntry, ...args], { cwd, env, timeout: 60_000 }, (_, out, errors) =>
      done(out + errors),
    ),
  );
  expect.soft(output, args.join(" ")).not.toBe("");
  for (const needle of needles) expect.soft(output, args.join(" ")).not.toContain(needle);
}

const { commands } = await lightconeProgram();
const node = { LIGHTCONE_NODE_ID: "a", LIGHTCONE_DATA_DIR: "a", LIGHTCONE_PORT: String(port) };
const calls = {
  node: [],
  lab: ["--no-open", `--join=${address}`],
  call: ["lab.state"],
  cluster: ["status", `--url=${address}`],
  "cluster-snapshot": ["list", `--url=${address}`],
  snapshot: [".", `--url=${address}`],
};

/** A wrong value of these could be looked up as a name. test/main/files/secrets.test.ts checks them without a network. */
const hostFlags = ["--host", "--listen"];
const addressFlags = ["--url", "--join"];

const flags = Object.entries(calls).flatMap(([name, words]) =>
  commands
    .find((command) => command.name() === name)!
    .options.filter(({ long, required, optional }) => (required || optional) && !hostFlags.includes(long!))
    .map(({ long, flags }) => ({ name, words, flag: long!, isFile: /<(file|path|yaml)>/.test(flags) })),
);

it.each(flags)("$name $flag", async ({ name, words, flag, isFile }) => {
  const values = [
    url,
    ...(addressFlags.includes(flag) ? [] : [secret]),
    ...(isFile ? [secretFile, tokensFile] : []),
  ];
  const variable = `LIGHTCONE_${flag.slice(2).replaceAll("-", "_").toUpperCase()}`;
  await Promise.all([
    ...values.map((value) => expectClean([name, ...words, `${flag}=${value}`], node)),
    name === "node" && expectClean(["node"], { ...node, LIGHTCONE_LOG_FORMAT: "json", [variable]: url }),
  ]);
});

it.each(
  commands.filter((command) => command.name() !== "lab").map((command) => [command.name(), command] as const),
)("the argument of %s", async (name, { options }) => {
  const json = options.some(({ long }) => long === "--json") ? ["--json"] : [];
  // `cluster` and `cluster-snapshot` refuse the word before they call anybody.
  await Promise.all([url, secretFile, tokensFile, key].map((word) => expectClean([name, word, ...json])));
});
