/** A node behind nginx with its default buffers. Needs Debian's `nginx-light`. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { eventually, freePort, TestCluster, type TestNode } from "../cluster.ts";

let cluster: TestCluster;
let node: TestNode;
let nginx: ChildProcess | undefined;
let proxy: string;
beforeAll(async () => {
  cluster = new TestCluster();
  node = await cluster.start("node-1", {
    flags: ["--n=1", "--r=1", "--w=1", `--cluster=${"c".repeat(100)}`],
  });
  proxy = `127.0.0.1:${await freePort()}`;
  const { root } = cluster;
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map(
    (use) => `${use}_temp_path ${root}/${use};`,
  );
  writeFileSync(
    join(root, "nginx.conf"),
    `daemon off; master_process off; pid ${root}/nginx.pid; events {}
     http {
       access_log off; ${temporary.join(" ")}
       upstream lightcone { server ${node.address}; }
       server {
         listen ${proxy};
         location /api/ { proxy_pass http://lightcone; proxy_set_header Host localhost; }
         location /metrics { proxy_pass http://lightcone; }
       }
     }`,
  );
  const flags = ["-e", join(root, "nginx.log"), "-c", join(root, "nginx.conf")];
  nginx = spawn("nginx", flags, { stdio: "ignore", env: { PATH: `${process.env["PATH"]}:/usr/sbin` } });
  await once(nginx, "spawn");
  await eventually("nginx to serve", async () => (await fetch(`http://${proxy}/api/v1/health`)).ok);
});
afterAll(async () => {
  if (nginx?.kill("SIGKILL") === true) await once(nginx, "exit");
  await cluster.end();
});

const put = (path: string, body: object, headers: Record<string, string> = {}) =>
  fetch(`http://${proxy}/api/v1/data/${path}`, { method: "PUT", body: JSON.stringify(body), headers });

it.each([3, 58, 1_024])("a causal session goes on through 100 keys of %i bytes", async (bytes) => {
  let headers = {};
  for (let number = 0; number < 100; number++) {
    const answer = await put(
      `${String(number).padStart(bytes, "k")}?consistency=causal`,
      { value: "v" },
      headers,
    );
    expect(answer.status).toBe(200);
    const { session_cut } = (await answer.json()) as { session_cut?: true };
    if (number === 0 || number > 63) expect(session_cut).toBe(number === 0 ? undefined : true);
    headers = { "X-Lightcone-Session": answer.headers.get("x-lightcone-session")! };
  }
});

it.each(["", "?consistency=causal"])("no context is too long for the head of an answer %s", async (query) => {
  for (let nodes = 1; nodes < 300; nodes += 3) {
    const context = Object.fromEntries(Array.from({ length: nodes }, (_, i) => [`ghost-${i}`, 1]));
    const answer = await put(`context-${nodes}${query}`, { value: "v", context });
    expect([answer.status, await answer.text()]).toEqual([200, expect.stringContaining("ghost-0")]);
  }
});

it("the name of an upstream as Host is refused with the setting that helps", async () => {
  const answer = await fetch(`http://${proxy}/metrics`);
  expect([answer.status, await answer.text()]).toEqual([
    403,
    expect.stringContaining("proxy_set_header Host localhost"),
  ]);
});
