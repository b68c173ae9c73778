/** The shipped Redis and PostgreSQL admit only clients that have the cluster's password, and the lab does not give it away. */
import { execFile } from "node:child_process";
import { readFileSync, statSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { isServerMissing } from "../installed.ts";
import { driven, puppet, SystemCluster } from "../main/kinds/system/lab/cluster.ts";

const patiently = { timeout: 60_000 };

/** All that a line of the shell prints, also if it fails. */
const outputOf = (line: string) =>
  new Promise<string>((resolve) => {
    const env = { PATH: process.env["PATH"] };
    execFile("sh", ["-c", line], { env }, (_, stdout, stderr) => resolve((stdout + stderr).trim()));
  });

const redis = {
  client: (port: string) => `redis-cli -p ${port} ping`,
  variable: "REDISCLI_AUTH",
  refusals: [/NOAUTH/u, /WRONGPASS/u],
  read: "smembers set",
};
const postgres = {
  client: (port: string) => `psql -w -h 127.0.0.1 -p ${port} -U lab postgres -c 'select 1'`,
  variable: "PGPASSWORD",
  refusals: [/no password supplied/u, /password authentication failed/u],
  read: "-XAtc 'select value from elements'",
};

for (const [system, { client, variable, refusals, read }] of [
  ["redis", redis],
  ["redis-sentinel", redis],
  ["postgres", postgres],
] as const)
  describe.skipIf(isServerMissing(system) || process.platform !== "linux")(system, () => {
    it("refuses other clients at every address, and admits the printed command", async () => {
      await using cluster = await SystemCluster.start(system);
      const { backend, lab } = cluster;
      const [first, last] = [backend.info.nodes[0]!, backend.info.nodes.at(-1)!];
      const ports = backend.info.nodes
        .flatMap((node) => Object.values(cluster.view(node).addresses))
        .flatMap(({ listen, advertise }) => [listen, advertise!].map((address) => address.split(":")[1]!));
      for (const port of ports) {
        expect(await outputOf(client(port))).toMatch(refusals[0]!);
        expect(await outputOf(`${variable}=guess ${client(port)}`)).toMatch(refusals[1]!);
      }

      // A wiped node is set up with the same password.
      await lab.faults.kill(last);
      await lab.faults.wipe(last);
      await lab.faults.restart(last, "keep");
      await expect.poll(() => backend.readinessOf(last), patiently).toBe(true);
      expect(await backend.invoke(first, "test", { f: "add", value: 7 })).toMatchObject({ ok: true });
      const { command } = backend.logins[0]!;
      expect(await outputOf(`${command} ${read}`)).toBe("7");

      const file = /cat (\S+)\)/u.exec(command)![1]!;
      const password = readFileSync(file, "utf8");
      expect(password).toMatch(/^[\da-f]{32}$/u);
      expect(statSync(file).mode & 0o077).toBe(0);
      for (const node of backend.info.nodes) expect(statSync(cluster.view(node).folder).mode & 0o077).toBe(0);
      const pids = backend.info.nodes.flatMap((node) => Object.values(cluster.view(node).pids));
      const commandLines = await outputOf(`ps -ww -o args= -p ${pids.join()} --ppid ${pids.join()}`);
      expect(commandLines).toMatch(/redis-server|postgres/u);
      await lab.recordAll();
      const views = backend.info.nodes.map((node) => cluster.view(node));
      expect(JSON.stringify([commandLines, command, cluster.events, views])).not.toContain(password);
    }, 180_000);
  });

it.skipIf(isServerMissing("redis"))("hides the password in a statement and its response", async () => {
  const send = `const socket = require("node:net").connect(process.env.PORT, "127.0.0.1");
    const word = process.env.REDISCLI_AUTH;
    socket.write("AUTH " + word + "\\r\\nECHO " + word + "\\r\\n");
    for await (const reply of socket) if (reply.includes(word)) return word;`;
  await using cluster = await SystemCluster.start({
    include: { db: { system: "redis" } },
    processes: { server: { ...puppet(), env: { PORT: "{db.redis.advertise.port}" } } },
  });
  const password = await cluster.do<string>("A", send);
  const recorded = () => cluster.lab.recordAll().then(() => JSON.stringify(cluster.events));
  await expect.poll(recorded).toContain('{"number":2,"text":"ECHO ***"}');
  await expect.poll(recorded).toContain('{"number":2,"text":"***"}');
  expect(JSON.stringify(cluster.events)).not.toContain(password);
});

it("gives each cluster its own password, and hides it where a server or a driver repeats it", async () => {
  const system = {
    ...driven,
    login: { variable: "WORD", client: "client" },
    processes: { server: puppet("console.log('got', process.env.WORD)") },
  };
  await using cluster = await SystemCluster.start(system);
  await using other = await SystemCluster.start(system);
  const password = await cluster.do<string>("A", "return process.env.WORD");
  expect(password).toBe(cluster.backend.password);
  expect(await other.do("A", "return process.env.WORD")).not.toBe(password);
  const ask = (f: string, value: string | string[]) => cluster.backend.invoke("A", "test", { f, value });
  expect(await ask("do", "return process.env.WORD")).toMatchObject({ value: "***" });
  expect(await ask("run", ["printenv", "WORD"])).toMatchObject({ value: { stdout: "***\n" } });
  expect(await ask("throw", `bad ${password}`)).toMatchObject({ message: "bad ***" });
  expect(cluster.view("A").log.map(({ text }) => text)).toContain("got ***");
  await cluster.lab.recordAll();
  expect(JSON.stringify(cluster.events)).not.toContain(password);
});
