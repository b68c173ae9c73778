/** The commands about TLS in docs/security.md, run by a shell as a reader pastes them. */
import { X509Certificate } from "node:crypto";
import { expect, it } from "vitest";
import { eventually } from "../main/worker/cluster.ts";
import { lacksShell, readerOf, serving } from "./follow-page.ts";
import { itRunsItsBlocks } from "./runs-its-blocks.ts";

it.skipIf(lacksShell())(
  "makes certificates with which two nodes join and clients call them, and renews one",
  async (context) => {
    const reader = await readerOf("docs/security.md", context);
    const [makeCa, makeCertificate, start, call] = reader
      .blocksOf("Make certificates")
      .map(({ text }) => text);
    await reader.run(makeCa! + makeCertificate!);
    await reader.run(makeCertificate!, { "node-1": "node-2" });
    const first = await serving(reader.open(start!));
    const second = start!.replaceAll("node-1", "node-2").replace("8081", "8082 --seed-node=localhost:8081");
    await serving(reader.open(second));
    await eventually("node-2 to join", () => first.printed().includes("node-2"));
    expect(await reader.run(call!)).toMatch(/"node_id":"node-1".*There are no cluster snapshots/s);
    expect(first.printed()).not.toMatch(/certificate|refused/);

    await reader.run(makeCertificate!);
    await eventually("the renewal", () => first.printed().includes("The TLS files were read again"));
    const served = await reader.run("openssl s_client -connect 127.0.0.1:8081 2> /dev/null");
    expect(new X509Certificate(served).fingerprint).toBe(
      new X509Certificate(reader.read("node-1.crt")).fingerprint,
    );
  },
);

itRunsItsBlocks();
