import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { describe, expect, it, onTestFinished } from "vitest";
import { skipped } from "../../skipped.ts";
import { temporaryDir } from "../lab/temporary.ts";

const main = join(import.meta.dirname, "..", "..", "..", "main");
const check = "check h.jsonl --model register";

/** A valid history of one write and its reads. */
function historyOf(value: unknown, reads: number): string {
  const line = (type: string, f: string) => `${JSON.stringify({ process: 0, type, f, value })}\n`;
  const read = `{"process":0,"type":"invoke","f":"read"}\n${line("ok", "read")}`;
  return line("invoke", "write") + line("ok", "write") + read.repeat(reads);
}

/** Takes 20 times its size in memory. */
const largeHistory = () =>
  historyOf(
    Array.from({ length: 10_000 }, () => ({})),
    500,
  );

/** `fault` is code that runs in the command's process, as soon as the command has begun. */
function start(words: string, { history = historyOf(1, 1), flags = "", fault = "" } = {}) {
  const cwd = temporaryDir();
  writeFileSync(join(cwd, "h.jsonl"), history);
  writeFileSync(
    join(cwd, "fault.cjs"),
    `if (process.env.LIGHTCONE_SUPERVISION)
      process.stderr.on("newListener", function begun(name) {
        if (name !== "error" || process.env.LIGHTCONE_SUPERVISION) return;
        this.off("newListener", begun);
        queueMicrotask(() => { ${fault} });
      });`,
  );
  const env = { ...process.env, NODE_OPTIONS: `${flags} --require=./fault.cjs` };
  const child = spawn(process.execPath, [join(main, "start.mjs"), ...words.split(" ")], { cwd, env });
  onTestFinished(() => void child.kill("SIGKILL"));
  let stdout = "";
  child.stdout.on("data", (chunk) => (stdout += String(chunk)));
  const ended = Promise.all([text(child.stderr), once(child, "close")]).then(([stderr, [code]]) => ({
    code,
    stdout,
    stderr,
  }));
  return { child, ended };
}

const failure = (words: RegExp, code = 2) => ({ code, stderr: expect.stringMatching(words) });
const block = 'console.log("busy"); Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)';
const kill = 'process.kill(process.pid, "SIGKILL")';

describe("a failure of the tool is no verdict", () => {
  it("a full heap", async () => {
    const { ended } = start(check, {
      history: largeHistory(),
      flags: "--max-old-space-size=64",
    });
    expect(await ended).toMatchObject(
      failure(/^There is no verdict, .* than Node's heap has: .*--memory.*\n$/),
    );
  });

  it.each([
    ["simulate paxos", 'throw new Error("a bug")', /a bug[^]*Lightcone itself failed \(exit code 1\)/],
    ["explore paxos", "process.exit(0)", /Lightcone itself failed \(exit code 0\)/],
    ["run paxos", kill, /^There is no verdict/],
  ])("%s, after %s", async (words, fault, sentence) => {
    const ended = await start(`${words} --json`, { fault }).ended;
    expect(ended).toMatchObject(failure(sentence));
    expect(JSON.parse(ended.stdout)).toEqual({ error: expect.stringContaining("no verdict") });
  });

  it("a batch hunt asks to be run again", async () => {
    const { ended } = start("hunt paxos --resume-or-begin", { fault: kill });
    expect(await ended).toMatchObject(failure(/no verdict/, 3));
  });

  it("but a verdict outlives a later failure", async () => {
    const history = historyOf(1, 1).replace(/1}\n$/, "2}\n");
    const { ended } = start(check, { history, fault: 'process.on("exit", () => process.exit(7))' });
    expect(await ended).toMatchObject(failure(/^The result stands/, 1));
  });
});

describe("--memory", () => {
  const refusal = failure(
    /^There is no verdict, because the check needs more memory than --memory 16M: .*\n$/,
  );

  it("lets a history pass that fits, and ends the check of one that does not", async () => {
    expect(await start(`${check} --memory 16M`).ended).toMatchObject({ code: 0, stderr: "" });
    expect(await start(`${check} --time 1h --memory=16M`, { history: largeHistory() }).ended).toMatchObject(
      refusal,
    );
  });

  it("counts memory outside the heap", async () => {
    const fault = `globalThis.held = Buffer.alloc(2 ** 28, 1); ${block}`;
    expect(await start(`${check} --memory 16M`, { fault }).ended).toMatchObject(refusal);
  });
});

describe.skipIf(skipped(process.platform === "win32", "Windows has no such signals"))("a busy check", () => {
  it.each(["SIGINT", "SIGTERM", "SIGHUP"] as const)("has no verdict after %s", async (signal) => {
    const { child, ended } = start(check, { fault: block });
    await once(child.stdout, "data");
    child.kill(signal);
    expect(await ended).toMatchObject(failure(/^There is no verdict, because the command was interrupted/));
  });

  it("ends with its supervisor", async () => {
    const { child, ended } = start(check, { fault: block });
    await once(child.stdout, "data");
    child.kill("SIGKILL");
    // The pipes close only when the check has ended too.
    expect(await ended).toMatchObject({ code: null });
  });
});
