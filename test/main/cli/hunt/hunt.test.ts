/** `lightcone hunt` as a person types it: words, exit codes, what a kill leaves, and the way to run a find again. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { huntCommand } from "../../../../main/cli/hunt/hunt.ts";
import { skipped } from "../../../skipped.ts";
import { eventually } from "../../lab/running-lab.ts";
import { ledgerOf, seedsDone, sometimes, violatedSeeds } from "../../hunt/sometimes.ts";
import { cliEntry } from "../../../entries.ts";
import { inProcess } from "../../../command/in-process.ts";

const dir = mkdtempSync(join(tmpdir(), "lightcone-hunt-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const last = 60;
const wanted = violatedSeeds(sometimes, 1, last);

function scenario(name: string, text: string): string {
  writeFileSync(join(dir, name), text);
  return name;
}
const file = scenario("sometimes.yaml", sometimes);
/** Whatever the seed: nothing is asked of it that a rare path could spoil. */
const sound = scenario(
  "sound.yaml",
  sometimes.replace("network: { loss: 0.01 }\n", "").replace(/\n.*outcome: unknown, count: 0 }/, ""),
);

const options = { encoding: "utf8", cwd: dir } as const;
const lightcone = (...args: string[]) => inProcess(args, { cwd: dir });

/** Runs a hunt until `isEnough` of its folder, then sends the signal. */
async function until(isEnough: () => boolean, signal: NodeJS.Signals, ...args: string[]) {
  const child = spawn(process.execPath, [cliEntry, "hunt", ...args], { cwd: dir });
  const closed = once(child, "close");
  let [stdout, stderr] = ["", ""];
  child.stdout.on("data", (text) => (stdout += String(text)));
  child.stderr.on("data", (text) => (stderr += String(text)));
  await eventually(() => expect(isEnough(), stderr).toBe(true));
  child.kill(signal);
  await closed;
  return { status: child.exitCode, stdout, stderr };
}

const hasBatches = (folder: string, count: number) => () =>
  existsSync(join(dir, folder, "ledger.jsonl")) && ledgerOf(join(dir, folder)).batches.length >= count;

describe("lightcone hunt", () => {
  it("ends with 1 and the commands that show each failure again", () => {
    const { status, stdout } = lightcone("hunt", file, "--out", "found", "--budget", "300", "--jobs", "1");
    expect(status).toBe(1);
    expect(stdout).toMatch(
      new RegExp(
        `^It is not true that no put stays unanswered[^]*\n\nseed ${wanted[0]}: violated: the expectation that no put stays unanswered\n`,
      ),
    );
    expect(stdout).toMatch(/\n {2}minimised: 3 → \d nodes, 0 → 0 faults, \d+ → \d operations\n/);
    expect(stdout).toMatch(
      /\nIt is not true that no put .*\nverdict: violated\n {2}\d+ of 10000 seeds run, \d+ failed\. Kept in found\.\n(\w+: +lightcone .*\n)+report: +found.seed-\d+.report\.html\n$/,
    );
    const [again] = [...stdout.matchAll(/again: lightcone (.*)/g)].map((match) => match[1]!.split(" "));
    expect(again).toEqual(expect.arrayContaining([join("found", `seed-${wanted[0]}`, "scenario.yaml")]));
    const { traceSha256 } = JSON.parse(
      readFileSync(join(dir, "found", `seed-${wanted[0]}`, "run.json"), "utf8"),
    ) as { traceSha256: string };
    const shown = lightcone(...again!, "--out", "again", "--expect-sha256", traceSha256);
    expect(shown.status).toBe(1);
    expect(shown.stdout).toContain("violated  no put stays unanswered");
    expect(shown.stdout).not.toContain("not the expected one");
  });

  it("ends with 0 when every run held, and says it all as JSON", () => {
    const held = lightcone("hunt", sound, "--seeds", "1..20", "--out", "held", "--jobs", "1", "--json");
    expect(held.status).toBe(0);
    expect(JSON.parse(held.stdout)).toMatchObject({
      verdict: "holds",
      ended: null,
      folder: "held",
      total: 20,
      done: 20,
      failures: [],
      minimised: [],
    });
    const { status, stderr } = lightcone("hunt", sound, "--seeds", "1..20", "--out", "held");
    expect(status).toBe(2);
    expect(stderr).toBe(
      "held already holds a hunt: continue it with --resume, or name another folder with --out.\n",
    );
  });

  it("loses nothing to a kill, and does nothing twice but what was under way", async () => {
    const range = ["--seeds", `1..${last}`, "--collect", "--minimise", "0", "--jobs", "2", "--out", "killed"];
    await until(hasBatches("killed", 4), "SIGKILL", file, ...range);
    const before = ledgerOf(join(dir, "killed"));
    expect(before.batches.length).toBeGreaterThan(0);
    const { status, stdout } = lightcone("hunt", file, ...range, "--resume", "--json");
    expect(status).toBe(1);
    const { failures } = JSON.parse(stdout) as { failures: { seed: number }[] };
    expect(failures.map(({ seed }) => seed)).toEqual(wanted);
    const after = ledgerOf(join(dir, "killed"));
    expect(after.batches.slice(0, before.batches.length)).toEqual(before.batches);
    expect(after.failures.slice(0, before.failures.length)).toEqual(before.failures);
    expect(seedsDone(after)).toEqual(Array.from({ length: last }, (_, i) => i + 1));
  });

  it.skipIf(skipped(process.platform === "win32", "Windows has no such signals"))(
    "begins a range of billions at once, and on Ctrl+C says how to go on",
    async () => {
      const args = [sound, "--seeds", "1..9000000000000000", "--jobs", "1", "--out", "cut"];
      const cut = await until(hasBatches("cut", 2), "SIGINT", ...args);
      expect(cut.status).toBe(2);
      expect(cut.stdout).toMatch(/^verdict: unknown\n.*\n {2}No violation in \d+ seeds; \d+ not tried\./m);
      expect(cut.stderr).toMatch(
        /^\[·{20}\] \d+\/9000000000000000 seeds, [\d.]+\/s, 0 failed, \d+ rare paths\n/,
      );
      expect(cut.stdout).toMatch(
        /\d+ of 9000000000000000 seeds run, 0 failed\. Kept in cut\.\n.*\n.*\n {2}Ended because it was interrupted: go on with the same command and --resume\.\nreport: .*\n$/,
      );
      const { batches } = ledgerOf(join(dir, "cut"));
      const done = seedsDone(ledgerOf(join(dir, "cut"))).length;
      const goesOn = hasBatches("cut", batches.length + 1);
      const more = await until(goesOn, "SIGINT", ...args, "--resume", "--json");
      expect(more.status).toBe(2);
      expect((JSON.parse(more.stdout) as { done: number }).done).toBeGreaterThan(done);
      // However slow the machine is meanwhile, the time ends it.
      const timed = lightcone("hunt", ...args, "--resume", "--time", "1s", "--json");
      expect(timed.status).toBe(0);
      expect((JSON.parse(timed.stdout) as { ended: string }).ended).toBe("its time is up");
      writeFileSync(join(dir, sound), readFileSync(join(dir, sound), "utf8").replace("rate: 10", "rate: 11"));
      const other = lightcone("hunt", ...args, "--resume");
      expect(other.status).toBe(2);
      expect(other.stderr).toMatch(
        /belongs to another hunt \(the scenario has changed\): name another folder/,
      );
    },
  );

  it("neither resumes nor merges seeds that ran before a module was edited", () => {
    const module =
      'export default { name: "m", version: 1, tables: [], reducers: {}, queries: {}, migrations: [] };';
    scenario("m.js", module);
    const named = scenario("module.yaml", "name: module\ncluster: { nodes: 1, modules: [./m.js] }\n");
    const shard = (index: number) =>
      lightcone(
        "hunt",
        named,
        "--seeds=1..2",
        "--allow-code",
        "--resume-or-begin",
        `--shard=${index}/2`,
        `--out=code/shard-${index}-of-2`,
      );
    expect([shard(1).status, shard(1).status]).toEqual([0, 0]);
    scenario("m.js", `${module}\n// edited`);
    expect(shard(1)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining("The code that the scenario runs has changed"),
    });
    expect(shard(2).status).toBe(0);
    expect(lightcone("hunt", "merge", "code")).toMatchObject({
      status: 2,
      stderr: expect.stringContaining("two versions of the code"),
    });
  });

  it("does not resume a hunt of version 0.1.0, whose failures still open", () => {
    cpSync(join(import.meta.dirname, "..", "..", "hunt", "old", "hunt"), join(dir, "old"), {
      recursive: true,
    });
    const ledger = () => readFileSync(join(dir, "old", "ledger.jsonl"), "utf8");
    const before = ledger();
    const found = join("old", "seed-1");
    const again = join(found, "scenario.yaml");
    const resumed = lightcone("hunt", again, "--seeds", "1..3", "--out", "old", "--resume");
    expect(resumed.stderr).toContain("belongs to another hunt (Lightcone 0.1.0 began it)");
    expect(resumed.status).toBe(2);
    expect(ledger()).toBe(before);
    expect(lightcone("export", found, "--format", "jsonl", "--key", "k").stdout).toContain('"request"');
    const compared = lightcone("simulate", again, "--out", "again", "--compare", found, "--json");
    expect(JSON.parse(compared.stdout)).toMatchObject({ verdict: { verdict: "violated" } });
  });

  it.skipIf(skipped(process.platform === "win32", "there is no ulimit"))(
    "keeps what it has when the disk is full",
    () => {
      // A file that may not grow is what a full disk looks like to whoever writes it.
      // The failures and one batch exceed this size, however the seeds fall into batches.
      const command = `ulimit -f 2; exec "$0" "$@"`;
      const args = [
        cliEntry,
        "hunt",
        file,
        "--seeds",
        `1..${last}`,
        "--collect",
        "--minimise",
        "0",
        "--out",
        "full",
      ];
      const { status, stderr } = spawnSync("bash", ["-c", command, process.execPath, ...args], options);
      expect(status).toBe(2);
      expect(stderr).toMatch(/full\/ledger\.jsonl cannot be written \(EFBIG.*\): make room for it/);
      const more = lightcone(...args.slice(1), "--jobs", "1", "--resume", "--json");
      const { failures } = JSON.parse(more.stdout) as { failures: { seed: number }[] };
      expect(failures.map(({ seed }) => seed)).toEqual(wanted);
    },
  );

  it("says that only a crash can be found in a scenario with neither a load nor an expectation", () => {
    const idle = scenario(
      "idle.yaml",
      "name: idle\ncluster: { nodes: 3 }\nsteps:\n  - do: { kill: node-1 }\n",
    );
    const { stderr } = lightcone("hunt", idle, "--seeds", "1..1", "--jobs", "1");
    expect(stderr).toMatch(/^idle\.yaml expects nothing, so only a crash of the code can be found\.\n/);
  });

  it("ends with a sentence when a run takes more memory than there is", () => {
    const heavy = scenario(
      "heavy.yaml",
      "name: heavy\ncluster: { nodes: 3 }\nload: { clients: 100, rate: 3000, for: 60s, keys: 100 }\n",
    );
    const args = ["--max-old-space-size=60", cliEntry, "hunt", heavy, "--seeds", "5..9", "--jobs", "1"];
    const { status, stderr } = spawnSync(process.execPath, args, options);
    expect(status).toBe(2);
    expect(stderr).toMatch(
      /\nA thread of the hunt died while it ran seed 5 \(.*memory.*\)\. The results so far are kept in hunt-heavy\. Continue with --resume/,
    );
    expect(stderr).not.toMatch(/\n\s+at /);
  });

  it("refuses a file that is no scenario, and does not wait for its time then", () => {
    for (const [name, why] of [
      [scenario("empty.yaml", ""), /^empty\.yaml.*\n$/],
      [".", /^\. is not the folder of a run, because it has no run\.json\.\n$/],
      ["nowhere.yaml", /^nowhere\.yaml cannot be read.*\n$/],
    ] as const) {
      const { status, stderr } = lightcone("hunt", name, "--time", "1h");
      expect(status).toBe(2);
      expect(stderr).toMatch(why);
    }
    const { status, stderr } = lightcone("hunt", file, "--out", file, "--time", "1h");
    expect(status).toBe(2);
    expect(stderr).toMatch(
      /^sometimes\.yaml[\\/]ledger\.jsonl cannot be written \(EEXIST.*name another folder/,
    );
  });

  it.each([
    ["--seeds", "5..1", /It takes a range like 1\.\.10000/],
    ["--shard", "0/3", /It takes a shard like 2\/8/],
    ["--shard", "4/3", /It takes a shard like 2\/8/],
    ["--jobs", "0", /It takes a whole number from 1 up/],
    ["--jobs", "many", /It takes a whole number from 1 up/],
    ["--time", "soon", /It takes a duration like 30s/],
    ["--time", "0s", /It takes a duration like 30s/],
    ["--time", "900h", /of 24 days at most/],
    ["--budget", "0", /It takes a whole number from 1 up/],
  ])("refuses %s %s", async (option, value, why) => {
    let said = "";
    const command = huntCommand("test")
      .exitOverride()
      .configureOutput({ writeErr: (text) => (said += text) });
    await expect(command.parseAsync(["x.yaml", option, value], { from: "user" })).rejects.toThrow();
    expect(said).toMatch(why);
  });
});
