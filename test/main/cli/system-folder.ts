/** A folder with a tiny system and a scenario, and the command line in it. */
import { execFile } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll } from "vitest";
import { cliEntry } from "../../entries.ts";
import { driven, puppet } from "../kinds/system/lab/cluster.ts";
import { temporaryVariable } from "../lab/temporary.ts";

/** Each test file calls this once, because files share their process. The folders are deleted after its tests. */
export function systemFolders() {
  const root = mkdtempSync(join(tmpdir(), "lightcone-cli-"));
  afterAll(() => rmSync(root, { recursive: true, force: true, maxRetries: 5 }));
  return folderIn.bind(null, root);
}

function folderIn(root: string, rest: string, nodes = "[A, B]", first = 'console.log("hello")') {
  const cwd = mkdtempSync(join(root, "case-"));
  const scratch = join(cwd, "tmp");
  mkdirSync(scratch);
  const ports = { main: { "between-nodes": "tcp" } };
  const system = { name: "tiny", nodes: ["A"], ports, processes: { server: puppet(first) }, ...driven };
  writeFileSync(join(cwd, "tiny.yaml"), JSON.stringify(system));
  writeFileSync(join(cwd, "a.yaml"), `name: a\ncluster: { kind: ./tiny.yaml, nodes: ${nodes} }\n${rest}`);
  const env = { ...process.env, [temporaryVariable]: scratch };
  const cli = (words: string, interruptAt?: string, wrapper: readonly string[] = []) =>
    new Promise<{ code: unknown; stdout: string; stderr: string }>((resolve) => {
      const [program, ...args] = [...wrapper, process.execPath, cliEntry, ...words.split(" ")];
      const child = execFile(program!, args, { cwd, env }, (error, stdout, stderr) =>
        resolve({ code: error?.code ?? 0, stdout, stderr }),
      );
      child.stderr!.on(
        "data",
        (text: string) => interruptAt && text.includes(interruptAt) && child.kill("SIGINT"),
      );
    });
  return {
    cli,
    cwd,
    has: (path: string) => existsSync(join(cwd, path)),
    read: (path: string) => readFileSync(join(cwd, path), "utf8"),
    left: () => readdirSync(scratch).filter((name) => name.startsWith("lightcone-")),
  };
}

/** On a busy machine, the first answers alone can take the whole time. So the load also has a count. */
export const load =
  "load: { for: 500ms, minOperations: 40, rate: 100, keys: 1 }\ncalm: 0\nexpect: [{ check: { model: register } }]";
