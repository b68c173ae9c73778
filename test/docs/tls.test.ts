/** The commands about TLS in docs/security.md, run by a shell as a reader pastes them. */
import { execFile } from "node:child_process";
import { X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, expect, it } from "vitest";
import { cliEntry } from "../entries.ts";
import { eventually, freePort, TestCluster } from "../main/worker/cluster.ts";
import { skipped } from "../skipped.ts";
import { codeBlocks, guideText, wordsOf } from "./guides/guide.ts";

const cluster = new TestCluster();
afterAll(() => cluster.end());

const section = guideText("security.md")
  .split(/^(?=#+ )/m)
  .find((part) => part.startsWith("### Make certificates"))!;
const [makeCa, makeCertificate, start, call] = codeBlocks(section).map(({ text }) => text);

it.skipIf(skipped(process.platform === "win32", "the commands are for a POSIX shell"))(
  "makes certificates with which two nodes join and clients call them, and renews one",
  async () => {
    const port = await freePort();
    const run = async (script: string) => {
      const lines = `lightcone() { "${process.execPath}" "${cliEntry}" "$@"; }\n${script.replaceAll("8081", `${port}`)}`;
      return (await promisify(execFile)("sh", ["-ec", lines], { cwd: cluster.root })).stdout;
    };
    const flagsOf = (id: string) =>
      wordsOf(start!.replaceAll("node-1", id))
        .filter((word) => word.startsWith("--tls-"))
        .map((flag) => flag.replace("=", `=${cluster.root}/`));
    await run(makeCa! + makeCertificate! + makeCertificate!.replaceAll("node-1", "node-2"));
    const first = await cluster.spawn("node-1", port, { flags: flagsOf("node-1") }).ready();
    await cluster.start("node-2", { flags: [...flagsOf("node-2"), `--seed-node=localhost:${port}`] });
    await eventually("node-2 to join", () => first.said.includes("node-2"));
    expect(await run(call!)).toMatch(/"node_id":"node-1".*There are no cluster snapshots/s);
    expect(first.said).not.toMatch(/certificate|refused/);

    await run(makeCertificate!);
    await eventually("the renewal", () => first.said.includes("The TLS files were read again"));
    const served = await run("openssl s_client -connect 127.0.0.1:8081 < /dev/null");
    const made = readFileSync(join(cluster.root, "node-1.crt"));
    expect(new X509Certificate(served).fingerprint).toBe(new X509Certificate(made).fingerprint);
  },
);
