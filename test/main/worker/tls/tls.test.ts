/** A peer connection over TLS, with a listener beside it instead of a whole node. */
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { acceptPeer } from "../../../../main/worker/peers/incoming.ts";
import { Outgoing } from "../../../../main/worker/peers/outgoing.ts";
import { Renewal } from "../../../../main/worker/tls/renewal.ts";
import { Tls } from "../../../../main/worker/tls/tls.ts";
import { asMessageId, asNodeId } from "../../../../shared/ids.ts";
import type { Envelope, OutgoingMessage } from "../../../../shared/node/types.ts";
import { TestAuthority } from "../../../certificates.ts";
import { eventually } from "../cluster.ts";

const ignore = () => undefined;

it("forgets the messages that have left, although TLS reports no write as done at once", async () => {
  const root = mkdtempSync(join(tmpdir(), "lightcone-tls-"));
  const renewal = await Renewal.start(new TestAuthority(root).issue("node"), "127.0.0.1", ignore);
  const tls = new Tls(asNodeId("both"), renewal, ignore);
  const side = (node: string) => ({
    identity: { node: asNodeId(node), address: "127.0.0.1:1", cluster: "lightcone", instance: node },
    secret: "test",
    tls,
  });
  const received: Envelope[] = [];
  const acceptor = {
    ...side("two"),
    received: (envelope: Envelope) => received.push(envelope),
    stranger: ignore,
  };
  const server = createServer((socket) =>
    tls.accept(socket, (secured) =>
      secured.once("data", () => acceptPeer(secured, Buffer.alloc(0), "test", acceptor)),
    ),
  );
  onTestFinished(() => {
    server.close();
    tls.close();
    rmSync(root, { recursive: true });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const lost: OutgoingMessage[] = [];
  const silent = { connected: ignore, unreachable: ignore, refused: ignore, wrote: ignore };
  const connection = new Outgoing(address, {
    ...side("one"),
    ...silent,
    failed: (_, all) => lost.push(...all),
  });

  for (const count of [1, 2, 3]) {
    const body = { kind: "TELL" } as Envelope["body"];
    const envelope = { id: asMessageId(`m${count}`), from: asNodeId("one"), address, clock: {}, body };
    connection.send({ to: { node: asNodeId("two"), address }, envelope });
    connection.flush();
    await eventually("the message", () => received.length === count);
  }
  connection.drop();
  expect(lost).toEqual([]);
});
