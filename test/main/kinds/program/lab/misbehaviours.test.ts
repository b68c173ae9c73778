/** Programs that break the protocol. Each gets a sentence, and the lab goes on. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { eventually } from "../../../../eventually.ts";
import { temporaryDir } from "../../../lab/temporary.ts";
import { flawsOf, ProgramCluster } from "./cluster.ts";
import { sharedSetup } from "../../../../shared-setup.ts";

describe("a bad line is counted, recorded once and told once, and the node goes on", () => {
  let cluster: ProgramCluster;
  const setup = sharedSetup(
    async () => {
      cluster = await ProgramCluster.start();
      // After this, the client waits for no reply to its first request.
      await cluster.do("n0", "return 1");
    },
    () => cluster.close(),
  );

  it.each([
    [
      "not-json",
      'print("got \\x1b[2J it\\n")',
      "n0 printed `got \\u001b[2J it`, which was dropped: it is not a JSON object. Only messages belong on stdout",
    ],
    ["bad-src", 'send("n0", {}, null)', 'it needs a string as "src"'],
    ["bad-dest", "send(undefined, {})", 'it needs a string as "dest"'],
    ["bad-body", 'send("n0", "text")', 'it needs an object as "body"'],
    [
      "extra-field",
      `print('{"src":"n0","dest":"n0","body":{},"type":"x"}\\n')`,
      'Move "type" into the body.',
    ],
    ["unknown-src", 'send("n0", {}, "")', 'its "src" is "", and nobody has that name'],
    ["unknown-dest", 'send("n9", {})', 'its "dest" is "n9", and nobody has that name. The nodes are n0,'],
    [
      "not-utf8",
      `print(Buffer.from('{"src":"n0","dest":"n0","body":{"a":"\\xff"}}\\n', "latin1"))`,
      "not UTF-8",
    ],
    [
      "unreadable-body",
      `print('{"src":"n0","dest":"lin-kv","body":{"a":1e99999}}\\n')`,
      "a number in it is too large",
    ],
    [
      "no-in-reply-to",
      'send(message.src, { type: "do_ok" })',
      'Set "in_reply_to" to the "msg_id" of the request',
    ],
    ["unexpected-reply", "send(message.src, { in_reply_to: 1 })", "The client waits for no reply with that"],
    ["departed-client", 'send("c1001", { in_reply_to: 1 })', "That client has left."],
    [
      "endless-line",
      'print("z".repeat(17 * 2 ** 20) + "\\n")',
      "more than 16 MB without a newline, and the line was dropped. It begins with `zzz",
    ],
  ])("%s", async (kind, code, sentence) => {
    await cluster.do("n0", `${code}; ${code}`);
    const found = cluster.misbehaviour(kind)!;
    expect(found).toMatchObject({ node: "n0", isFatal: false, count: 2 });
    expect(found.text).toContain(sentence);
    expect(cluster.notices.filter((notice) => notice === found.text)).toHaveLength(1);
    const recorded = (await cluster.recorded("misbehaved")).filter(({ detail }) => detail!["kind"] === kind);
    expect(recorded).toMatchObject([{ detail: { text: found.text } }]);
  });

  it("a crash is fatal, and its sentence quotes the error above the stack", async () => {
    setup.spoil();
    await cluster.do("n0", 'setImmediate(() => { throw new TypeError("no peers") })');
    await eventually(() => expect(cluster.state("n0").status).toBe("failed"));
    const { text } = cluster.misbehaviour("ended")!;
    expect(text).toMatch(/^n0 ended with exit code 1\. Its stderr says `TypeError: no peers`, `at /);
    expect(cluster.state("n0").error).toBe(text);
    expect(cluster.notices.filter((notice) => notice.includes("no peers"))).toEqual([text]);
    expect(cluster.events.slice(-2)).toMatchObject([
      { name: "misbehaved", detail: { isFatal: true } },
      { name: "exited", detail: { code: 1, expected: false } },
    ]);
    expect(flawsOf(cluster.events)).toEqual([]);
  });
});

const reply = (client: string, fields: string) =>
  `'{"src":"n0","dest":"${client}","body":{${fields},"in_reply_to":1}}'`;
const initOk = reply("c1001", '"type":"init_ok"');
const started = `read line; echo ${initOk}; read line`;

it.skipIf(process.platform === "win32")("a reply that waits for a busy lab is not a timeout", async () => {
  const asked = join(temporaryDir(), "asked");
  const script = `read line; touch ${asked}; sleep 0.3; echo ${initOk}; sleep 60`;
  const initMs = 3_000;
  const starting = ProgramCluster.start({ command: ["sh", "-c", script] }, { isRun: true, initMs });
  await eventually(() => expect(existsSync(asked)).toBe(true));
  // After this phase of the event loop, the timers come before the pipes.
  await setImmediate();
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, initMs);
  await using cluster = await starting;
  expect(cluster.backend.counts!.misbehaviours).toEqual([]);
});

describe
  .skipIf(process.platform === "win32")
  .concurrent("a node that cannot start fails with a sentence", () => {
    it.each([
      [
        "exits at once",
        "echo oops >&2; exit 3",
        "ended",
        "n0 ended with exit code 3 before it answered init. Its stderr ends with `oops`.",
      ],
      [
        "exits after init",
        `read line; echo ${initOk}`,
        "ended",
        "A node must keep reading stdin until it is killed.",
      ],
      ["goes to the background", "sleep 60 & exit 0", "ended", "Run the node in the foreground."],
      ["never reads", "sleep 60", "no-init", "n0 did not answer init within 4 s. Read stdin line by line"],
      [
        "prints no newline",
        `printf ${initOk}; sleep 60`,
        "no-init",
        '"in_reply_to":1}}` without a newline, so it was not sent.',
      ],
      [
        "prints text before its reply",
        `read line; printf Hi; echo ${initOk}; sleep 60`,
        "no-init",
        "n0 printed `Hi{",
      ],
      ["closes stdout", "exec >&-; sleep 60", "closed-stdout", "n0 has closed its stdout"],
      [
        "closes stdin",
        `read line; exec <&-; echo ${initOk}; sleep 60`,
        "closed-stdin",
        "n0 has closed its stdin",
      ],
      [
        "answers with another type",
        `read line; echo ${reply("c1001", '"type":"ok"')}; sleep 60`,
        "no-init",
        'It must be "init_ok".',
      ],
      [
        "does not know topology",
        `${started}; echo ${reply("c1002", '"type":"error","code":10')}; sleep 60`,
        "no-set-up",
        'Add a handler for "topology" that replies with "topology_ok".',
      ],
      [
        "repeats the topology",
        `${started}; echo ${reply("c1002", '"type":"topology_ok","topology":{}')}; sleep 60`,
        "no-set-up",
        'has the extra field "topology"',
      ],
    ])("%s", async (_, script, kind, sentence) => {
      const settings = { command: ["sh", "-c", script], workload: "broadcast" as const };
      await using cluster = await ProgramCluster.start(settings, {
        isRun: true,
        ...(kind === "no-init" && { initMs: 4_000 }),
      });
      expect(cluster.state("n0")).toMatchObject({
        status: "failed",
        error: expect.stringContaining(sentence) as string,
      });
      expect(cluster.misbehaviour(kind)).toMatchObject({ isFatal: true, text: cluster.state("n0").error });
      expect(cluster.notices).toEqual([]);
    });

    it("a program that has vanished has not misbehaved", async () => {
      await using cluster = await ProgramCluster.start({ command: ["/no/such/node"] });
      expect(cluster.state("n0").error).toContain("There is no file /no/such/node");
      expect(cluster.backend.counts!.misbehaviours).toEqual([]);
    });
  });
