/** Real programs on the host: their start, their messages, and the lab's faults. */
import { describe, expect, it } from "vitest";
import { asNodeId } from "../../../../../shared/ids.ts";
import { EventLog } from "../../../../../shared/trace/event-log.ts";
import { sentenceOf } from "../../../../../shared/trace/words/sentences.ts";
import { eventually } from "../../../../eventually.ts";
import { flawsOf, ProgramCluster } from "./cluster.ts";
import { sharedSetup } from "../../../../shared-setup.ts";

const bodiesOf = (lines: readonly string[]) =>
  lines.map((line) => (JSON.parse(line) as { body: unknown }).body);

describe("three nodes without latency", () => {
  let cluster: ProgramCluster;
  const tapped = { sent: [] as string[], received: [] as string[], log: [] as string[] };
  const setup = sharedSetup(
    async () => {
      cluster = await ProgramCluster.start(
        { workload: "broadcast", topology: "line" },
        {
          nodes: 3,
          isRun: true,
          onSend: (line) => tapped.sent.push(line),
          onReceive: (line) => tapped.received.push(line),
          onLog: (node, lines) => tapped.log.push(`${node}: ${lines}`),
        },
      );
    },
    async () => {
      // Whatever the tests have done, the recording is valid, and nothing was worth a warning.
      try {
        await cluster.lab.recordAll();
        expect(flawsOf(cluster.events)).toEqual([]);
        expect([...cluster.notices, ...cluster.backend.counts!.misbehaviours]).toEqual([]);
      } finally {
        await cluster.close();
      }
    },
  );
  const arrived = (node: string, type: string, count = 1) =>
    eventually(async () => {
      const lines = await cluster.seen(node, type);
      expect(lines).toHaveLength(count);
      return lines;
    });
  const fatesOf = async (name: string) =>
    (await cluster.recorded(name)).map(({ node, type, peer, detail }) =>
      [node, type, peer, detail?.["reason"] as string | undefined].filter(Boolean).join(" "),
    );

  it("get init and then their topology, from clients of their own", async () => {
    await setup.fresh();
    expect(cluster.backend.counts).toMatchObject({
      clients: { sent: 12, received: 12 },
      servers: { sent: 0 },
    });
    expect((await cluster.do<string[]>("n1", "return seen")).slice(0, 2)).toEqual([
      '{"id":1,"src":"c1002","dest":"n1","body":{"type":"init","node_id":"n1","node_ids":["n0","n1","n2"],"msg_id":1}}',
      expect.stringContaining(
        '{"type":"topology","topology":{"n0":["n1"],"n1":["n0","n2"],"n2":["n1"]},"msg_id":1}',
      ),
    ]);
  });

  it("a client keeps its name and counts its requests from 1", async () => {
    const request = { kind: "call", request: { kind: "echo", echo: "hi" } } as const;
    await cluster.backend.ask("n0", request, "c1");
    expect(await cluster.backend.ask("n0", request, "c1")).toMatchObject({ ok: true, request: "c1.2" });
    await cluster.backend.ask("n0", request, "alice");
    const messages = (await cluster.seen("n0", "echo")).map((line) => JSON.parse(line) as object);
    expect(messages).toMatchObject([
      { src: "c1", body: { msg_id: 1 } },
      { src: "c1", body: { msg_id: 2 } },
      { src: expect.stringMatching(/^c\d{4}$/) as string, body: { msg_id: 1 } },
    ]);
  });

  it("a body arrives as it was printed, with only the id replaced, also after CRLF", async () => {
    const body = '{ "n": 9007199254740993123, "f":1.0, "type":"exact", "s":"}\\"é" }';
    const line = `{"body": ${body}, "id": -1, "dest": "n1", "src": "n0"}\r\n`;
    await cluster.do("n0", `print(${JSON.stringify(line)})`);
    const [got] = await arrived("n1", "exact");
    expect(got!.replace(/\d+/, "N")).toBe(`{"id":N,"src":"n0","dest":"n1","body":${body}}`);
    expect(tapped.sent).toContain(got);
    expect(tapped.received).toContain(got);
    expect((await cluster.recorded("EXACT"))[0]!.detail).toEqual({ body });
    expect(cluster.backend.counts!.misbehaviours).toEqual([]);
  });

  it("each chunk of stdin is whole lines, also when the pipe is full", async () => {
    await cluster.do(
      "n1",
      'input.on("data", (chunk) => { if (!String(chunk).endsWith("\\n")) handlers.torn = true })',
    );
    await cluster.do(
      "n0",
      'for (let i = 0; i < 3000; i++) send("n1", { type: "many", i, pad: "é".repeat(i % 300) })',
    );
    await eventually(async () => expect(await cluster.do("n1", "return seen.length")).toBeGreaterThan(3_000));
    expect(await cluster.do("n1", "return handlers.torn === true")).toBe(false);
  });

  it("a cut stops one direction, but no service, no client's src and no message to itself", async () => {
    const before = cluster.backend.counts!;
    cluster.lab.network.act({ name: "cut", value: { from: "n0" } } as never);
    await cluster.do(
      "n0",
      `send("n1", { type: "cut" }); send("n0", { type: "self" }); send("n1", { type: "forwarded" }, message.src);
       send("lin-kv", { type: "write", key: 1, value: 2, msg_id: "text" })`,
    );
    await cluster.do("n1", 'send("n0", { type: "back" })');
    await Promise.all([arrived("n0", "self"), arrived("n1", "forwarded"), arrived("n0", "back")]);
    expect(bodiesOf(await arrived("n0", "write_ok"))).toEqual([{ type: "write_ok", in_reply_to: "text" }]);
    expect(await fatesOf("CUT")).toEqual(["n0 send n1", "n0 lost n1 blocked"]);
    expect(await fatesOf("FORWARDED")).toEqual(["n0 send n1", "n1 receive n0"]);
    expect(await fatesOf("WRITE_OK")).toEqual(["lin-kv send n0", "n0 receive lin-kv"]);
    expect(cluster.backend.counts).toMatchObject({
      servers: { sent: before.servers.sent + 5, received: before.servers.received + 4 },
      betweenNodes: before.betweenNodes + 2,
      lost: { blocked: 1 },
    });
    expect(
      cluster.lab.state("").links.find(({ from, to }) => from === "n0" && to === "n1")!.counts.blocked,
    ).toBe(1);
    cluster.lab.network.heal(true);
  });

  it("a service answers a request without msg_id with in_reply_to null, as in Maelstrom", async () => {
    await cluster.do("n0", 'send("lww-kv", { type: "read", key: 1 })');
    expect(bodiesOf(await arrived("n0", "error"))).toMatchObject([{ code: 20, in_reply_to: null }]);
  });

  it("a rule drops a message by its type", async () => {
    cluster.lab.network.act({ name: "rule", value: { do: "drop", message: "RULED", nth: 1 } });
    await cluster.do("n0", 'for (const i of [1, 2]) send("n1", { type: "ruled", i })');
    expect(bodiesOf(await arrived("n1", "ruled"))).toEqual([{ type: "ruled", i: 2 }]);
    cluster.lab.network.heal(true);
  });

  it("another node or a service may answer a forwarded request", async () => {
    const forward = (to: string, body: string) =>
      cluster.call("n0", {
        kind: "do",
        code: `send("${to}", { ...${body}, msg_id: message.body.msg_id }, message.src); return "no reply"`,
      });
    expect(await forward("n2", '{ type: "echo", echo: 7 }')).toMatchObject({ echo: 7 });
    expect(await forward("lin-tso", '{ type: "ts" }')).toMatchObject({ ts: 0 });
    expect((await cluster.recorded("reply")).slice(-2).map(({ node }) => node)).toEqual(["n2", "lin-tso"]);
  });

  it("stderr becomes plain text, for the recording, the view and the run folder", async () => {
    await cluster.do(
      "n2",
      'require("fs").writeFileSync("/dev/stderr", "\\x1b[31mred\\x1b[0m \\x1b]0;title\\x07\\r\\n")',
    );
    const text = "red \\u001b]0;title\\u0007";
    await eventually(async () =>
      expect((await cluster.recorded("log")).filter(({ node }) => node === "n2")).toMatchObject([
        { detail: { text } },
      ]),
    );
    expect(tapped.log.filter((line) => line.startsWith("n2"))).toEqual([`n2: ${text}`]);
    expect((await cluster.backend.view("n2")).log).toEqual([text]);
    expect(cluster.backend.stderrOf("n2")).toBe(`${text}\n`);
  });

  it("a paused node gets its messages later", async () => {
    await cluster.lab.faults.pause("n2");
    await cluster.do("n0", 'send("n2", { type: "later" })');
    const answer = cluster.call("n2", { kind: "echo", echo: 1 });
    expect(await fatesOf("LATER")).toEqual(["n0 send n2"]);
    await cluster.lab.faults.resume("n2");
    expect(await answer).toMatchObject({ echo: 1 });
    expect(await fatesOf("LATER")).toEqual(["n0 send n2", "n2 receive n0"]);
  });

  it("a killed node loses its messages and its memory, and is set up again", async () => {
    await cluster.lab.faults.pause("n2");
    await cluster.do("n0", 'send("n2", { type: "waiting" })');
    const unanswered = cluster.call("n2", { kind: "echo", echo: 1 }).catch((error: unknown) => error);
    await cluster.lab.faults.kill("n2");
    expect(await unanswered).toMatchObject({ code: "timed_out", definite: false });
    expect(cluster.state("n2").status).toBe("killed");
    await expect(cluster.call("n2", { kind: "read" })).rejects.toMatchObject({
      code: "unreachable",
      definite: true,
    });
    await cluster.lab.faults.restart("n2", "keep");
    expect(await cluster.do("n2", "return seen.map((line) => JSON.parse(line).body.type)")).toEqual([
      "init",
      "topology",
      "do",
    ]);
    expect(await fatesOf("WAITING")).toEqual(["n0 send n2", "n0 lost n2 unreachable"]);
    const starts = (await cluster.recorded("start")).filter(({ node }) => node === "n2");
    expect(starts.map(({ seq }) => seq)).toEqual([1, 1]);
  });

  it("a start and a log line have their own sentences, unlike the events of an imported file", async () => {
    await cluster.do("n0", 'console.error("no config")');
    await eventually(async () => {
      await cluster.lab.recordAll();
      const eventLog = EventLog.of(cluster.events);
      expect(eventLog.lane(asNodeId("n0")).map((event) => sentenceOf(event, eventLog))).toEqual(
        expect.arrayContaining(["n0 started.", "n0 logged: no config"]),
      );
    });
  });
});

/** The time of each message of this name from its send to its receipt, in the order of arrival. */
async function travelsOf(cluster: ProgramCluster, name: string, count: number) {
  const events = await eventually(async () => {
    const all = await cluster.recorded(name);
    expect(all).toHaveLength(2 * count);
    return all;
  });
  const sends = new Map(events.filter(({ type }) => type === "send").map((send) => [send.message, send]));
  return events
    .filter(({ type }) => type === "receive")
    .map(({ message, at }) => ({ order: sends.get(message)!.seq, ms: at - sends.get(message)!.at }));
}

describe.concurrent("latency", () => {
  it.each(["constant", "uniform", "exponential"] as const)(
    "is %s, and survives a heal",
    async (latencyDist) => {
      await using cluster = await ProgramCluster.start({ latency: 50, latencyDist });
      cluster.lab.network.heal(true);
      await cluster.do("n0", 'for (let i = 0; i < 300; i++) send("n0", { type: "slow" })');
      const travels = await travelsOf(cluster, "SLOW", 300);
      const isInOrder = travels.every(({ order }, index) => order > (travels[index - 1]?.order ?? 0));
      expect(isInOrder).toBe(latencyDist === "constant");
      const longest = Math.max(...travels.map(({ ms }) => ms));
      expect(longest).toBeGreaterThanOrEqual({ constant: 50, uniform: 85, exponential: 120 }[latencyDist]);
    },
  );

  it("does not hold a client's message, and a cut stops a message that is under way", async () => {
    await using cluster = await ProgramCluster.start({ latency: 1_000 }, { nodes: 2 });
    await cluster.do("n0", 'send("n1", { type: "slow" }); send("n1", { type: "fast" }, message.src)');
    cluster.lab.network.makePartition({ kind: "isolate", node: "n1" });
    await eventually(() => expect(cluster.backend.counts!.lost.blocked).toBe(1));
    const types = () =>
      cluster.events.filter(({ name }) => name === "SLOW" || name === "FAST").map(({ type }) => type);
    await eventually(() => expect(types().slice(0, 3)).toEqual(["send", "send", "receive"]));
  });
});

it("a limited recording stays valid, says where it was limited, and keeps requests and lost messages", async () => {
  const limits = { messages: 10, lost: 3, bodies: 1_000, log: 1_000 };
  await using cluster = await ProgramCluster.start({}, { nodes: 2, isRun: true, limits });
  const burst = 'for (let i = 0; i < 50; i++) send("n1", { type: "burst", pad: "x".repeat(400) })';
  await cluster.do("n0", burst);
  cluster.lab.network.makePartition({ kind: "isolate", node: "n1" });
  await cluster.do("n0", `${burst}; console.error("y".repeat(2000))`);
  await eventually(async () => expect(await cluster.recorded("limited")).toHaveLength(4));
  const limited = await cluster.recorded("limited");
  expect(new Set(limited.map(({ detail }) => detail!["what"]))).toEqual(new Set(Object.keys(limits)));
  const byType = Object.groupBy(await cluster.recorded("BURST"), ({ type }) => type);
  expect([byType.send!.length, byType.receive!.length, byType.lost!.length]).toEqual([13, 10, 3]);
  expect(byType.send!.map(({ detail }) => detail!["length"]).slice(1, 3)).toEqual([undefined, 425]);
  expect(await cluster.recorded("reply")).toHaveLength(4);
  expect(flawsOf(cluster.events)).toEqual([]);
  expect(cluster.backend.counts).toMatchObject({
    servers: { sent: 100, received: 50 },
    lost: { blocked: 50 },
    unrecorded: 87,
  });
  expect(cluster.backend.stderrOf("n0")).toHaveLength(2_001);
});
