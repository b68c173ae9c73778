import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { queueBytesMax, waitingBytesMax } from "../../../../../../main/kinds/system/lab/network/budget.ts";
import { lsofTable } from "../../../../../../main/kinds/system/lab/network/owners/commands.ts";
import { connectionsMax } from "../../../../../../main/kinds/system/lab/network/tcp.ts";
import { reserveServerPorts } from "../../../../../../main/lab/processes/ports.ts";
import { Peer, soon, wire } from "./wired.ts";

const [A, B, C] = [new Peer(), new Peer(), new Peer()];
afterAll(() => Promise.all([A, B, C].map((peer) => peer.kill())));

function mortal(): Peer {
  const peer = new Peer();
  onTestFinished(() => peer.kill());
  return peer;
}

/** A socket of the test's own process. */
function own(port: number): Socket {
  const socket = connect(port, "127.0.0.1").on("error", () => undefined);
  onTestFinished(() => void socket.destroy());
  return socket;
}

describe("a TCP connection", () => {
  test("carries bytes both ways, and each transfer names its sender", async () => {
    const net = await wire({ A, B, C });
    const [caller, server] = await net.connect("C", "B");
    await server.do("write", "hello");
    await soon(() => caller.seen.text).toBe("hello");
    await caller.do("write", "hi");
    await soon(() => server.seen.text).toBe("hi");
    expect(net.transfers()).toEqual([
      { from: "B", to: "C", name: "DATA", port: "peer", bytes: 5, fates: ["delivered"] },
      { from: "C", to: "B", name: "DATA", port: "peer", bytes: 2, fates: ["delivered"] },
    ]);
    expect(net.warnings).toEqual([]);
  });

  test("goes on in one direction after the other has closed", async () => {
    const net = await wire({ A, B });
    const [caller, server] = await net.connect("A", "B");
    await caller.do("end");
    await soon(() => server.seen.closed).toBe("end");
    await server.do("write", "0123456789", 500_000);
    await server.do("end");
    await soon(() => caller.seen.closed).toBe("end");
    expect(caller.seen.text === "0123456789".repeat(500_000)).toBe(true);
    expect(new Set(net.transfers().flatMap(({ fates }) => fates))).toEqual(new Set(["delivered"]));
  });

  test("keeps bytes and the close through a cut, which stops only its own direction", async () => {
    const net = await wire({ A, B });
    const [caller, server] = await net.connect("A", "B");
    net.set("B", "A", { blocked: true });
    await server.do("write", "held");
    await server.do("end");
    await soon(() => net.counts("B", "A").waiting).toEqual({ bytes: 4, connections: 1 });
    await caller.do("write", "free");
    await soon(() => server.seen.text).toBe("free");
    expect(caller.seen).toMatchObject({ text: "", closed: null });
    net.set("B", "A", {});
    await soon(() => caller.seen).toMatchObject({ text: "held", closed: "end" });
    expect(net.transfers()[0]).toMatchObject({ from: "B", held: true, fates: ["delivered"] });
    expect(net.counts("B", "A")).toMatchObject({
      blocked: 1,
      waiting: { bytes: 0, connections: 0 },
    });
  });

  test.each([{ blocked: true }, { clogged: true }] as const)(
    "reaches the server only after %o",
    async (fault) => {
      const net = await wire({ A, B, C });
      net.set("A", "B", fault);
      const caller = await net.dial(A, net.portOf("B").advertise);
      await caller.do("write", "late");
      await soon(() => net.counts("A", "B").waiting).toEqual({ bytes: 4, connections: 1 });
      await net.connect("C", "B");
      expect(B.accepted).toEqual([]);
      net.set("A", "B", {});
      const server = await net.accepted("B");
      await soon(() => server.seen.text).toBe("late");
    },
  );

  test("is held in both directions, and anew in the next cut", async () => {
    const net = await wire({ A, B });
    const [caller, server] = await net.connect("A", "B");
    for (const round of [1, 2]) {
      net.set("A", "B", { blocked: true });
      net.set("B", "A", { blocked: true });
      await Promise.all([caller.do("write", "out"), server.do("write", "back")]);
      await soon(() => [net.counts("A", "B"), net.counts("B", "A")]).toMatchObject([
        { blocked: round, waiting: { bytes: 3, connections: 1 } },
        { blocked: round, waiting: { bytes: 4, connections: 1 } },
      ]);
      net.set("A", "B", {});
      net.set("B", "A", {});
      await soon(() => server.seen.text).toBe("out".repeat(round));
    }
  });

  test("stops reading at 1 MiB, and loses nothing", async () => {
    const net = await wire({ A, B });
    const [caller, server] = await net.connect("A", "B");
    net.set("A", "B", { blocked: true });
    await caller.do("write", "0123456", 3_000_000);
    await soon(() => net.counts("A", "B").waiting!.bytes).toBeGreaterThan(0.95 * queueBytesMax);
    expect(await caller.do("unsent")).toBeGreaterThan(0);
    expect(net.counts("A", "B").waiting!.bytes).toBeLessThanOrEqual(queueBytesMax + 65_536);
    net.set("A", "B", {});
    await soon(() => server.seen.text.length).toBe(21_000_000);
    expect(server.seen.text === "0123456".repeat(3_000_000)).toBe(true);
  });

  test("delivers what a killed sender wrote during a cut, and then its close", async () => {
    const doomed = mortal();
    const net = await wire({ A: doomed, B });
    const [caller, server] = await net.connect("A", "B");
    net.set("A", "B", { blocked: true });
    await caller.do("write", "last words");
    await doomed.kill();
    net.network.setStatus("A", "down");
    await soon(() => net.counts("A", "B").waiting!.bytes).toBe(10);
    expect(server.seen.closed).toBeNull();
    net.set("A", "B", {});
    await soon(() => server.seen).toMatchObject({ text: "last words", closed: "end" });
    net.network.setStatus("A", "running");
    expect(net.counts("A", "B")).toMatchObject({ sent: 0, blocked: 0 });
  });

  test("keeps bytes for a paused node, and loses them when it is killed", async () => {
    const doomed = mortal();
    const net = await wire({ A, B: doomed });
    const [caller, server] = await net.connect("A", "B");
    for (const text of ["first", "never"]) {
      net.network.setStatus("B", "paused");
      await caller.do("write", text);
      await soon(() => net.counts("A", "B").waiting!.bytes).toBe(5);
      if (text === "first") net.network.setStatus("B", "running");
    }
    await soon(() => server.seen.text).toBe("first");
    await doomed.kill();
    net.network.setStatus("B", "down");
    await soon(() => caller.seen.closed).toBe("end");
    expect(net.transfers().map(({ held, fates }) => [held, ...fates])).toEqual([
      [true, "delivered"],
      [true, "unreachable"],
    ]);
    const again = await net.dial(A, net.portOf("B").advertise);
    await soon(() => again.seen.closed).toBe("ECONNRESET");
  });

  test.runIf(process.platform === "linux").each([true, false])(
    "loses bytes for a receiver that has closed behind a cut (both ways: %s)",
    async (blocked) => {
      const doomed = mortal();
      const net = await wire({ A, B: doomed });
      const [caller] = await net.connect("A", "B");
      net.set("A", "B", { blocked });
      net.set("B", "A", { blocked: true });
      // The node still counts as running, as when a server closes one of its connections.
      await doomed.kill();
      await caller.do("write", "never");
      await soon(() => net.counts("A", "B").sent).toBe(1);
      expect(caller.seen.closed).toBeNull();
      net.set("A", "B", {});
      net.set("B", "A", {});
      await soon(() => net.transfers()[0]!.fates.length).toBe(1);
      expect(net.transfers()[0]!.fates).toEqual(["unreachable"]);
      await soon(() => caller.seen.closed).toBe("end");
    },
  );

  test.runIf(process.platform === "linux").each(["kill", "reset"])(
    "records what was sent just before a heal ends it (the receiver: %s)",
    async (how) => {
      const doomed = mortal();
      const net = await wire({ A, B: doomed });
      const [caller, server] = await net.connect("A", "B");
      net.set("A", "B", { blocked: true });
      net.set("B", "A", { blocked: true });
      await (how === "kill" ? doomed.kill() : server.do("reset"));
      await caller.do("write", "held");
      await soon(() => net.counts("A", "B").sent).toBe(1);
      void caller.do("write", "unread");
      A.blockUntilDone();
      net.set("A", "B", {});
      net.set("B", "A", {});
      await soon(() => net.transfers().map(({ bytes }) => bytes)).toEqual([4, 6]);
      expect(net.transfers()[1]!.fates).toEqual(["unreachable"]);
    },
  );

  test("is reset when the server does not listen, and passes on a side's own reset", async () => {
    const net = await wire({ A, B });
    const refused = await net.dial(A, await net.network.portFrom("A", "B", "admin"));
    await soon(() => refused.seen.closed).toBe("ECONNRESET");
    const [caller, server] = await net.connect("A", "B");
    await server.do("reset");
    await soon(() => caller.seen.closed).toBe("ECONNRESET");
  });

  test("is reset at both ends if it carries bytes on the link", async () => {
    const net = await wire({ A, B, C });
    const [caller, server] = await net.connect("A", "B");
    const [bystander, other] = await net.connect("C", "B");
    expect(net.network.reset("B", "A")).toBe(0);
    net.set("B", "A", { blocked: true });
    await server.do("write", "never");
    await soon(() => net.counts("B", "A").blocked).toBe(1);
    expect(net.network.reset("B", "A")).toBe(1);
    await soon(() => [caller.seen.closed, server.seen.closed]).toEqual(["ECONNRESET", "ECONNRESET"]);
    expect(net.transfers()[0]!.fates).toEqual(["blocked"]);
    expect(net.counts("B", "A").resets).toBe(1);
    await bystander.do("write", "still here");
    await soon(() => other.seen.text).toBe("still here");
    expect(net.network.reset()).toBe(1);
  });

  test("keeps its order under a random latency, and never arrives early", async () => {
    const net = await wire({ A, B });
    const [caller, server] = await net.connect("A", "B");
    net.set("A", "B", {
      latency: { kind: "uniform", minMs: 40, maxMs: 90 },
      loss: 1,
      duplicate: 1,
      reorder: 1,
    });
    const began = performance.now();
    for (const letter of "abcdefghijklmnop") await caller.do("write", letter);
    await soon(() => server.seen.text).toBe("abcdefghijklmnop");
    expect(performance.now() - began).toBeGreaterThanOrEqual(40);
    net.set("A", "B", { latency: { kind: "constant", ms: 60_000 } });
    const { sent } = net.counts("A", "B");
    await caller.do("write", "!");
    await soon(() => net.counts("A", "B").sent).toBe(sent + 1);
    net.set("A", "B", {});
    await soon(() => server.seen.text).toBe("abcdefghijklmnop!");
  });

  test("shares a slow link with the others, in turns", async () => {
    const net = await wire({ A, B });
    const [bulk, bulkServer] = await net.connect("A", "B");
    const [small, smallServer] = await net.connect("A", "B");
    net.set("A", "B", { bandwidth: 10_000 });
    const began = performance.now();
    await bulk.do("write", "x", 500_000);
    await small.do("write", "y", 1_000);
    await soon(() => smallServer.seen.text.length).toBe(1_000);
    expect(bulkServer.seen.text.length + 1_000).toBeLessThanOrEqual(10 * (performance.now() - began));
    net.set("A", "B", {});
    await soon(() => bulkServer.seen.text.length).toBe(500_000);
  });

  test("of a node to its own advertised port meets no fault, and makes no arrow", async () => {
    const net = await wire({ A, B });
    net.set("A", "B", { blocked: true });
    net.set("B", "A", { blocked: true });
    const [caller, server] = await net.connect("A", "A");
    await caller.do("write", "me");
    await soon(() => server.seen.text).toBe("me");
    expect(net.transfers()).toEqual([]);
  });

  test("has its messages named by the port's decoder, and folded by its pattern", async () => {
    const ports = { peer: { "between-nodes": "tcp", decode: "resp", heartbeats: "^ECHO" } } as const;
    const net = await wire({ A, B }, { ports });
    const [caller] = await net.connect("A", "B");
    await caller.do("write", "*2\r\n$4\r\nECHO\r\n$1\r\nx\r\n");
    await soon(() => net.transfers()).toMatchObject([{ name: "ECHO", heartbeat: true }]);
    await caller.do("write", "*2\r\n$4\r\nECHO\r\n$1\r\nx\r\n*2\r\n$3\r\nDEL\r\n$1\r\nk\r\n");
    await soon(() => net.transfers()[1]).toMatchObject({ name: "DEL", messages: 2 });
    expect(net.transfers()[1]).not.toHaveProperty("heartbeat");
  });
});

describe("the sender", () => {
  test("is a located client behind a door: it shares its node's cuts, but not its pause", async () => {
    const net = await wire({ A, B });
    expect(await net.network.portFrom("A", "A", "peer")).toBe(net.portOf("A").listen);
    const client = own(await net.network.portFrom("A", "B", "peer"));
    const server = await net.accepted("B");
    net.network.setStatus("A", "paused");
    await server.do("write", "hello");
    await once(client, "data");
    net.set("A", "B", { blocked: true });
    client.write("wait");
    await soon(() => net.counts("A", "B").waiting!.bytes).toBe(4);
    expect(net.transfers()).toEqual([]);
  });

  test("is an outsider, whom faults reach only once it has a location", async () => {
    const net = await wire({ A, B });
    net.set("A", "B", { blocked: true });
    const outsider = await net.dial(C, net.portOf("B").advertise);
    const server = await net.accepted("B");
    net.network.locateOutsiders("A");
    await outsider.do("write", "wait");
    await soon(() => net.counts("A", "B").waiting!.bytes).toBe(4);
    net.network.locateOutsiders(null);
    await soon(() => server.seen.text).toBe("wait");
    expect(net.warnings).toEqual([]);
  });

  test("is unknown when it has closed at once, and then waits for every link into its target", async () => {
    const net = await wire({ A, B, C });
    net.set("C", "B", { blocked: true });
    // The lab's thread is blocked until the sender has gone.
    spawnSync("bash", ["-c", `printf note > /dev/tcp/127.0.0.1/${net.portOf("B").advertise}`]);
    await soon(() => net.transfers()).toMatchObject([{ from: null, to: "B", bytes: 4, held: true }]);
    await soon(() => net.warnings).toEqual([expect.stringMatching(/^B unknown-sender: .* time-out/u)]);
    expect(B.accepted).toEqual([]);
    net.set("C", "B", {});
    const server = await net.accepted("B");
    await soon(() => server.seen).toMatchObject({ text: "note", closed: "end" });
  });

  test("is unknown, with the reason, when the table of sockets cannot be read", async () => {
    const net = await wire({ A, B }, { table: lsofTable("/no/lsof") });
    await net.connect("A", "B");
    expect(net.warnings[0]).toMatch(/^A no-look-up: .*ENOENT/u);
  });

  test.skipIf(spawnSync("lsof", ["-v"]).error)("is found by lsof, as on macOS", async () => {
    const net = await wire({ A, B }, { table: lsofTable("lsof") });
    const [caller] = await net.connect("B", "A");
    await caller.do("write", "tcp");
    await soon(() => net.transfers()).toMatchObject([{ from: "B", to: "A" }]);
    await (await net.bind(A, 0)).do("send", net.portOf("B").advertise, "udp");
    await soon(() => net.transfers()[1]).toMatchObject({ from: "A", to: "B" });
  });
});

describe("a bypass", () => {
  test("is named with both nodes, the port and the setting; other uses of a private port are not", async () => {
    // The shared peer may still hold a socket of an earlier test, to a port whose number is used again here.
    const fresh = mortal();
    const net = await wire({ A: fresh, B });
    await net.connect("A", "B");
    await net.dial(B, net.portOf("B").listen);
    await net.dial(C, net.portOf("B").listen);
    await net.network.lookForBypasses();
    expect(net.warnings).toEqual([]);
    await net.dial(fresh, net.portOf("B").listen);
    await soon(() => net.warnings).toEqual([
      expect.stringMatching(/^A bypass: A talks to B past the lab, on the port "peer".* Set --advertise to/u),
    ]);
  });
});

const textsOf = ({ seen }: { seen: { datagrams: { text: string }[] } }) =>
  seen.datagrams.map(({ text }) => text);

describe("a datagram", () => {
  test("leaves from its sender's advertised port, and meets the faults of its link", async () => {
    const net = await wire({ A, B });
    const [a, b] = [await net.bind(A, net.portOf("A").listen), await net.bind(B, net.portOf("B").listen)];
    const faults = [{ blocked: true }, { loss: 1 }, { duplicate: 1 }, { clogged: true }, {}] as const;
    for (const [index, fault] of faults.entries()) {
      net.set("A", "B", fault);
      await a.do("send", net.portOf("B").advertise, String(index));
      await soon(() => net.counts("A", "B").sent).toBe(index + 1);
    }
    await soon(() => textsOf(b)).toEqual(["2", "2", "3", "4"]);
    expect(b.seen.datagrams[0]!.port).toBe(net.portOf("A").advertise);
    expect(net.transfers().map(({ fates }) => fates.join())).toEqual([
      "blocked",
      "loss",
      "delivered",
      "delivered",
      "delivered",
    ]);
  });

  test("can be overtaken, and waits for a paused node", async () => {
    const net = await wire({ A, B });
    const [a, b] = [await net.bind(A, net.portOf("A").listen), await net.bind(B, net.portOf("B").listen)];
    net.network.setStatus("B", "paused");
    net.set("A", "B", { reorder: 1, latency: { kind: "constant", ms: 30_000 } });
    await a.do("send", net.portOf("B").advertise, "slow");
    await soon(() => net.counts("A", "B").reordered).toBe(1);
    net.set("A", "B", {});
    await a.do("send", net.portOf("B").advertise, "quick");
    await soon(() => net.transfers()[1]).toMatchObject({ held: true, fates: [] });
    net.network.setStatus("B", "running");
    await soon(() => textsOf(b)).toEqual(["quick"]);
  });

  test("from any other port of a node gets its reply through the link back", async () => {
    const net = await wire({ A, B });
    const [a, b] = [await net.bind(A, 0), await net.bind(B, net.portOf("B").listen)];
    await a.do("send", net.portOf("B").advertise, "one", "two");
    await soon(() => textsOf(b)).toEqual(["one", "two"]);
    net.set("B", "A", { blocked: true });
    await b.do("send", b.seen.datagrams[0]!.port, "cut");
    await soon(() => net.counts("B", "A").blocked).toBe(1);
    net.set("B", "A", {});
    await b.do("send", b.seen.datagrams[0]!.port, "reply");
    await soon(() => a.seen.datagrams).toEqual([{ text: "reply", port: net.portOf("B").advertise }]);
  });
});

describe("a network", () => {
  test("holds a bounded amount in all, and its other links go on", async () => {
    const net = await wire({ A, B, C });
    net.set("A", "B", { blocked: true });
    const door = await net.network.portFrom("A", "B", "peer");
    const flood = Buffer.alloc(2 * queueBytesMax);
    for (let count = 0; count < 100; count++) own(door).write(flood);
    await soon(() => net.counts("A", "B").waiting!.bytes).toBeGreaterThan(0.98 * waitingBytesMax);
    const [caller, server] = await net.connect("C", "B");
    await caller.do("write", "free", 100_000);
    await soon(() => server.seen.text.length).toBe(400_000);
    expect(net.counts("A", "B").waiting!.bytes).toBeLessThan(1.05 * waitingBytesMax);
  });

  test("makes room for a new connection by resetting the oldest that waits in a cut", async () => {
    const net = await wire({ A, B, C });
    net.set("A", "B", { blocked: true });
    const door = await net.network.portFrom("A", "B", "peer");
    const oldest = await net.dial(A, door);
    for (let count = 1; count < connectionsMax; count++) await once(own(door), "connect");
    await soon(() => net.counts("A", "B").waiting!.connections).toBe(connectionsMax);
    await net.connect("C", "B");
    await soon(() => oldest.seen.closed).toBe("ECONNRESET");
  });

  test("takes ports below the ephemeral ones, and leaves none behind", async () => {
    const net = await wire({ A, B });
    const [caller] = await net.connect("A", "B");
    const door = await net.network.portFrom("A", "B", "admin");
    expect(Math.max(door, net.portOf("A").listen, net.portOf("A").advertise)).toBeLessThan(32_768);
    net.network.close();
    await soon(() => caller.seen.closed).toBe("ECONNRESET");
    for (const port of [door, net.portOf("A").advertise]) {
      const server = createServer().listen(port, "127.0.0.1");
      await once(server, "listening");
      server.close();
    }
  });
});

test("a connection out of the lab is a warning, and one to any port of a node is not", async () => {
  const server = createServer((socket) => socket.on("error", () => undefined));
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const { port } = server.address() as { port: number };
  const [unnamed] = await reserveServerPorts(1);
  onTestFinished(() => unnamed!.release());
  const peers = { A: mortal(), B: mortal() };
  const net = await wire(peers, { warnsOfOutside: true });
  await net.connect("A", "B");
  await peers.B.do("listen", "", unnamed!.port);
  await net.dial(peers.A, unnamed!.port);
  await net.network.lookForBypasses();
  expect(net.warnings).toEqual([]);
  await net.dial(peers.A, port);
  await net.network.lookForBypasses();
  await soon(() => net.warnings[0]).toContain(`A connected to 127.0.0.1:${port}, outside the lab.`);
});
