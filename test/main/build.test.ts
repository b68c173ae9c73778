/** The first start of a checkout, and those after a change: complete builds, whatever happens on the way. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  appendFileSync,
  chmodSync,
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { skipped } from "../skipped.ts";

const root = join(import.meta.dirname, "..", "..");
const dir = realpathSync(mkdtempSync(join(tmpdir(), "lightcone-checkout-")));
const checkout = join(dir, "lightcone");
const dist = join(checkout, "dist");
const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { version: string };

beforeAll(() => {
  mkdirSync(checkout);
  chmodSync(dir, 0o755);
  for (const name of [
    "shared",
    "main",
    "renderer",
    "assets",
    "vite.config.ts",
    "tsconfig.json",
    "package.json",
    "LICENSE",
    "docs",
    "README.md",
    "ARCHITECTURE.md",
    "CONTRIBUTING.md",
    "dist",
  ]) {
    cpSync(join(root, name), join(checkout, name), { recursive: true });
  }
  symlinkSync(join(root, "node_modules"), join(checkout, "node_modules"), "junction");
});
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const start = join(checkout, "main", "start.mjs");
const options = { encoding: "utf8", cwd: dir } as const;

const npm = (words: string) =>
  spawnSync("npm", words.split(" "), { ...options, cwd: checkout, shell: process.platform === "win32" });

function started(
  more: { readonly uid?: number; readonly env?: NodeJS.ProcessEnv; readonly cwd?: string } = {},
) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [start, "--version"], {
    ...options,
    ...more,
  });
  return { status, stdout, stderr };
}
const building = "Building Lightcone (a few seconds, only after a change) …\n";
const waiting = "Another process is building Lightcone: waiting for it …\n";

/** While this folder exists, each run of Vite leaves a file in it, and waits before it writes. */
const gate = join(dir, "gate");

const finishedBuild = `
const built = ${JSON.stringify(join(root, "dist"))};
const { parts } = ${readFileSync(join(root, "dist", "build.json"), "utf8")};`;
const copying = `
cpSync(built + "/" + mode, dir, { recursive: true });
writeFileSync(dir + "/inputs.json", JSON.stringify(parts[mode].inputs));`;

/** Settings of Vite that copy the finished build. test/packaging/npm-package.test.ts builds from the sources. */
const copyingConfig = `
import { cpSync, existsSync, writeFileSync } from "node:fs";
const gate = ${JSON.stringify(gate)};
${finishedBuild}
export default ({ mode }) => ({
  build: { ssr: "main/node-version.mjs" },
  plugins: [{ name: "gate", async buildStart() {
    if (existsSync(gate)) writeFileSync(gate + "/" + process.pid, "");
    while (existsSync(gate)) await new Promise((resolve) => setTimeout(resolve, 20));
  } }, { name: "copy", writeBundle({ dir }) { ${copying} } }],
});`;

function starting() {
  const child = spawn(process.execPath, [start, "--version"], { stdio: ["ignore", "pipe", "pipe"] });
  const printed = { stdout: "", stderr: "" };
  for (const name of ["stdout", "stderr"] as const)
    child[name].setEncoding("utf8").on("data", (text: string) => (printed[name] += text));
  const ended = once(child, "close").then(() => ({ status: child.exitCode, ...printed }));
  return { child, printed, ended };
}

/** Begins a start, and waits until its run of Vite has reached the gate. */
async function atGate() {
  const before = readdirSync(gate).length;
  const begun = starting();
  await expect.poll(() => readdirSync(gate).length > before || begun.child.exitCode !== null).toBe(true);
  expect(begun.child.exitCode, begun.printed.stderr).toBeNull();
  return begun;
}

const markOf = ({ child }: ReturnType<typeof starting>) =>
  join(dist, `unfinished-${child.pid}`, "lightcone-build.json");

/** It changes when a build replaces the file. */
const identityOf = (file: string) => statSync(join(dist, file), { bigint: true }).ino;

describe("a checkout", () => {
  it("that was copied with its build is not built again", () => {
    expect(started()).toEqual({ status: 0, stdout: `${version}\n`, stderr: "" });
  });

  it("is built again after a change, and when files are missing, though a start is killed on the way and others overlap", async () => {
    writeFileSync(join(checkout, "vite.config.ts"), copyingConfig);
    expect(started()).toEqual({ status: 0, stdout: `${version}\n`, stderr: building });

    for (const file of globSync("main/*.js", { cwd: dist })) {
      if (file !== "main/cli.js") rmSync(join(dist, file));
    }
    writeFileSync(join(dist, "main", "notes.txt"), "mine");
    mkdirSync(gate);
    const openGate = () => rmSync(gate, { recursive: true, force: true });
    onTestFinished(openGate);
    const killed = await atGate();
    killed.child.kill("SIGKILL");
    await killed.ended;
    // As if it was killed before it had written its mark.
    writeFileSync(markOf(killed), "");

    const first = await atGate();
    // As if the second start had looked just before the first one made its mark.
    rmSync(markOf(first));
    const second = await atGate();
    const third = starting();
    await expect.poll(() => third.printed.stderr).toBe(waiting);
    openGate();
    const right = { status: 0, stdout: `${version}\n` };
    expect(await Promise.all([first.ended, second.ended, third.ended])).toMatchObject([right, right, right]);
    expect(readdirSync(dist).sort()).toEqual([
      "build.json",
      "client",
      "main",
      "manual",
      "preload",
      "renderer",
    ]);
    expect(readFileSync(join(dist, "main", "notes.txt"), "utf8")).toBe("mine");
    expect(started().stderr).toBe("");
  });
});

/** A command in Vite's place that copies the finished build, and so saves the start of Vite. */
const copyingCommand = `
import { cpSync, writeFileSync } from "node:fs";
${finishedBuild}
const [mode, dir] = ["--mode", "--outDir"].map((flag) => process.argv[process.argv.indexOf(flag) + 1]);
${copying}`;

describe("a checkout with one changed file", () => {
  const modules = join(checkout, "node_modules");
  beforeAll(() => {
    renameSync(modules, `${modules}.real`);
    mkdirSync(join(modules, "vite", "bin"), { recursive: true });
    writeFileSync(join(modules, "vite", "package.json"), JSON.stringify({ type: "module" }));
    writeFileSync(join(modules, "vite", "bin", "vite.js"), copyingCommand);
    started();
    return () => {
      rmSync(modules, { recursive: true });
      renameSync(`${modules}.real`, modules);
    };
  });

  it.each([
    ["renderer/shell/shell.tsx", ["renderer"]],
    ["renderer/base/icon.svg", ["manual", "renderer"]],
    ["docs/window.md", ["manual"]],
    ["assets/sketches/lamport-figure-1.sketch", ["renderer"]],
    ["main/cli/program.ts", ["main"]],
    ["main/electron/preload.ts", ["preload"]],
    ["shared/pictures/handouts/fonts/Inter-Bold.woff", ["main", "renderer"]],
    ["main/licences/texts/MIT.txt", ["client", "main", "manual", "preload", "renderer"]],
    ["shared/not-imported.ts", []],
  ])("builds only the parts that read %s", (source, expected) => {
    const outputs = [
      "client/index.js",
      "main/cli.js",
      "manual/index.html",
      "preload/preload.cjs",
      "renderer/index.html",
    ];
    const before = outputs.map(identityOf);
    appendFileSync(join(checkout, source), "\n");
    expect(started().stdout).toBe(`${version}\n`);
    const replaced = outputs.filter((file, index) => identityOf(file) !== before[index]);
    expect(replaced.map((file) => file.split("/")[0])).toEqual(expected);
  });
});

describe.skipIf(skipped(process.platform === "win32", "folders are not closed by their mode there"))(
  "a checkout that may not be written",
  () => {
    /** Root may write anywhere: then somebody else starts it. */
    const somebody = process.getuid?.() === 0 ? { uid: 65_534 } : {};
    beforeEach(() => chmodSync(dist, 0o555));
    afterEach(() => chmodSync(dist, 0o755));

    it("starts as it was built, and says so when it has changed since", () => {
      expect(started(somebody)).toEqual({ status: 0, stdout: `${version}\n`, stderr: "" });
      const changed = join(checkout, "renderer", "changed.txt");
      writeFileSync(changed, "");
      const { status, stdout, stderr } = started(somebody);
      expect({ status, stdout }).toEqual({ status: 0, stdout: `${version}\n` });
      expect(stderr.replace(building, "")).toMatch(
        /^Lightcone has changed since it was built, and .*dist cannot be written \(.*\): the earlier build is started\.\n$/,
      );
      rmSync(changed);
    });

    it("and was never built says in one sentence what to do", () => {
      chmodSync(dist, 0o755);
      const stamp = readFileSync(join(dist, "build.json"));
      rmSync(join(dist, "build.json"));
      chmodSync(dist, 0o555);
      const { status, stderr } = started(somebody);
      expect(status).toBe(2);
      expect(stderr.replace(building, "")).toMatch(
        /^Lightcone has not been built yet, and .* cannot be written .*\.\n$/,
      );
      chmodSync(dist, 0o755);
      writeFileSync(join(dist, "build.json"), stamp);
    });
  },
);

describe("paths on the command line", () => {
  const notes = join(checkout, "notes");
  const tiny = "name: tiny\ncluster: { nodes: 1 }\n";
  beforeAll(() => {
    mkdirSync(notes);
    writeFileSync(join(notes, "tiny.yaml"), tiny);
  });

  it("are taken from where one stands, also through npm", () => {
    const args = ["run", "-s", "lightcone", "--", "simulate", "tiny.yaml"];
    const { status, stderr } = spawnSync("npm", args, {
      ...options,
      cwd: notes,
      shell: process.platform === "win32",
    });
    expect(stderr.replace(building, "")).toBe("");
    expect(status).toBe(0);
    expect(existsSync(join(notes, "run-tiny-1", "run.json"))).toBe(true);
  });

  it("that npm has kept for itself are missed", () => {
    // Under `npm run -s`, this npm would inherit the silence.
    const { status, stderr } = npm("start --loglevel=error --nodes 3");
    // From version 12 on, npm refuses the flag itself.
    const [code, message] =
      Number.parseInt(npm("--version").stdout, 10) >= 12
        ? [1, "Unknown cli flag:\nnpm error   - --nodes\n"]
        : [
            2,
            'npm has kept --nodes for itself: put "--" before the flags, as in npm start -- --nodes <count>\n',
          ];
    expect(stderr).toContain(message);
    expect(status).toBe(code);
  });

  it("are taken from the folder of the script where a script of another package calls the command", () => {
    const other = join(dir, "other");
    mkdirSync(other);
    writeFileSync(join(other, "tiny.yaml"), tiny);
    const env = {
      ...process.env,
      INIT_CWD: dir,
      npm_lifecycle_event: "lightcone",
      npm_package_json: join(other, "package.json"),
    };
    const { status } = spawnSync(process.execPath, [start, "simulate", "tiny.yaml"], {
      ...options,
      cwd: other,
      env,
    });
    expect(status).toBe(0);
    expect(existsSync(join(other, "run-tiny-1", "run.json"))).toBe(true);
  });
});
