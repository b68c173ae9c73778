/** `lightcone export` and `lightcone import` as a person types them. */
import { execFile } from "node:child_process";
import {
  copyFileSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, describe, expect, it } from "vitest";
import { inProcess } from "../../../command/in-process.ts";
import { cliEntry } from "../../../entries.ts";

const dir = mkdtempSync(join(tmpdir(), "lightcone-export-"));
copyFileSync(
  join(import.meta.dirname, "../../../shared/formats/import/samples/commit.txt"),
  join(dir, "commit.log"),
);
afterAll(() => rmSync(dir, { recursive: true, force: true }));

function lightcone(words: string, cwd = dir) {
  const { status, stdout, stderr } = inProcess(words.split(" "), { cwd });
  return { code: status, stdout, stderr };
}

const withSmallHeap = (words: string) =>
  new Promise<{ code: unknown; stdout: string; stderr: string }>((resolve) => {
    // With little memory, the limits of an import are reached soon.
    const args = ["--max-old-space-size=128", "--max-semi-space-size=4", cliEntry, ...words.split(" ")];
    execFile(process.execPath, args, { cwd: dir }, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, stdout, stderr }),
    );
  });
const refusal = (words: string) => ({ code: 2, stdout: "", stderr: expect.stringContaining(words) });

describe("lightcone", () => {
  it("says what to do with a scenario that is imported", () => {
    writeFileSync(join(dir, "mine.yaml"), "name: mine\ncluster: { nodes: 1 }\n");
    expect(lightcone("import mine.yaml --data-dir lab")).toEqual(refusal("play it with lightcone simulate"));
  });

  it("takes a trace for a request, and does not present a guess as a fact", async () => {
    const samples = ["one-request-then-idle.otlp.json", "answer-outlasts-call.otlp.json"];
    for (const name of samples)
      copyFileSync(join(import.meta.dirname, "../../../samples", name), join(dir, name));
    for (const [index, name] of samples.entries()) lightcone(`import ${name} --output ${index}.lightcone`);
    const trace = await withSmallHeap(`events 0.lightcone --request ${"abc001".padStart(32, "0")}`);
    const why = lightcone("why 1.lightcone ledger ship");
    expect(trace.stdout.trim().split("\n")).toHaveLength(6);
    expect(why.stdout).toMatch(
      /^Only if the import has guessed right[^]*answer from bank to shop is a guess/m,
    );
  });

  it("stops a regular expression that never ends, and says where", async () => {
    writeFileSync(join(dir, "slow.log"), `a {"a":1} One\n${"a".repeat(80)}!\n`);
    expect(
      await withSmallHeap(
        String.raw`import slow.log --output no --pattern (?<host>(a+)+)\s(?<clock>{.*})(?<event>.*)\n`,
      ),
    ).toEqual(refusal("slow.log, line 2, column 1: the regular expression takes too long"));
  });

  it("imports the beginning of an archive that unpacks to gigabytes", async () => {
    const blanks = Array.from<Buffer>({ length: 8_000 }).fill(gzipSync(" ".repeat(2 ** 20)));
    writeFileSync(join(dir, "big.gz"), Buffer.concat([gzipSync('{"node":"a","name":"x"}\n'), ...blanks]));
    const { code, stdout, stderr } = await withSmallHeap("import big.gz --data-dir lab");
    expect(code).toBe(1);
    expect(stderr).toContain("big.gz, line 2, column 1: the input is too large for the memory");
    expect(stdout).toMatch(/^big\.gz: 1 event, in lab/);
    expect((await withSmallHeap("sessions --data-dir lab")).stdout).toContain("big.gz");
  });

  it("takes the format from the name of the output, and replaces a file only when it is told to and has succeeded", () => {
    const cwd = mkdtempSync(join(dir, "own-"));
    lightcone("import ../commit.log --output commit.lightcone", cwd);
    writeFileSync(join(cwd, "out.puml"), "mine");
    const words = "export commit.lightcone --output";
    expect(lightcone(`${words} out.puml`, cwd)).toEqual(refusal("replace it with --force"));
    expect(lightcone(`${words} out.puml --force --key none`, cwd)).toEqual(
      refusal("No event of this recording matches"),
    );
    expect(readFileSync(join(cwd, "out.puml"), "utf8")).toBe("mine");
    expect(lightcone(`${words} commit.lightcone --force`, cwd)).toEqual(refusal("is the input"));
    lightcone(`${words} out.puml --force`, cwd);
    expect(readFileSync(join(cwd, "out.puml"), "utf8")).toContain("rnote over n0 : Commit in Zürich");
    expect(readdirSync(cwd).filter((name) => name.startsWith("."))).toEqual([]);
  });

  it("leaves a page after a violation and names it; the next sound run sets it aside", () => {
    const simulate = (count: number) => {
      writeFileSync(
        join(dir, "s.yaml"),
        `name: s\ncluster: { nodes: 2 }\nexpect: [{ event: { name: start, count: ${count} } }]`,
      );
      return lightcone("simulate s.yaml --out run --json");
    };
    const { page } = JSON.parse(simulate(1).stdout) as { page: string };
    expect(page).toBe(join("run", "violation.html"));
    expect(lightcone(`import ${page} --data-dir other`)).toMatchObject({ code: 0 });
    expect(lightcone("why run").stdout).toMatch(/^Why did the run fail\?\nIt is not true that /);
    const { code, stderr } = simulate(2);
    const [, aside] = /^The earlier run in this folder was violated, and is kept in (.+)\.\n$/.exec(stderr)!;
    expect([code, existsSync(join(dir, aside!, "violation.html"))]).toEqual([0, true]);
    expect(existsSync(join(dir, page))).toBe(false);
  });
});
