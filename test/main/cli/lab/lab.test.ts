/** `lightcone lab` from its first line to its end, as the built command in a process of its own. */
import { skipped } from "../../../skipped.ts";
import { type ChildProcessByStdio, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { Readable } from "node:stream";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { eventually, isRunning } from "../../lab/running-lab.ts";
import { sessionFileIn } from "../../sessions/session-file-in.ts";
import { temporaryDir } from "../../lab/temporary.ts";
import { launched } from "../../web/launched.ts";
import { cliEntry } from "../../../entries.ts";
import { inProcess } from "../../../command/in-process.ts";

const main = join(import.meta.dirname, "..", "..", "..", "..", "main");
const start = join(main, "start.mjs");

class LabProcess {
  readonly dataDir: string;
  readonly child: ChildProcessByStdio<null, Readable, Readable>;
  stdout = "";
  stderr = "";
  readonly ended: Promise<unknown[]>;

  /** With an environment it opens the browser that is found there. */
  constructor(
    dataDir: string,
    flags: string[] = [],
    program: string[] = [process.execPath, cliEntry],
    env?: NodeJS.ProcessEnv,
  ) {
    this.dataDir = dataDir;
    const [command, ...args] = [
      ...program,
      "lab",
      "--host",
      "browser",
      ...(env === undefined ? ["--no-open"] : []),
      ...(flags.some((flag) => flag.endsWith(".lightcone")) ? [] : ["--nodes", "2"]),
      "--data-dir",
      dataDir,
      ...flags,
    ];
    const surroundings = env ?? process.env;
    this.child = spawn(command!, args, {
      stdio: ["ignore", "pipe", "pipe"],
      detached: true,
      env: surroundings,
    });
    this.child.stdout.setEncoding("utf8").on("data", (text: string) => (this.stdout += text));
    this.child.stderr.setEncoding("utf8").on("data", (text: string) => (this.stderr += text));
    this.ended = once(this.child, "close");
  }

  async kill(): Promise<void> {
    if (this.child.exitCode === null && this.child.signalCode === null) this.child.kill("SIGKILL");
    await this.ended;
  }

  /** Resolves with the pids of the nodes and of the process that holds them. */
  async running(): Promise<{ lab: number; nodes: number[] }> {
    await eventually(() => expect(this.stdout).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/#token=\S+$/m));
    const { stdout } = this.call("lab.state");
    const nodes = (JSON.parse(stdout) as { nodes: { pid: number }[] }).nodes.map(({ pid }) => pid);
    const stat = spawnSync("ps", ["-o", "ppid=", "-p", String(nodes[0])], { encoding: "utf8" }).stdout;
    return { lab: Number(stat), nodes };
  }

  call(name: string, params = "{}") {
    return inProcess(["call", name, params, "--data-dir", this.dataDir]);
  }
}

/** It ends with its test. */
class LabCommand extends LabProcess {
  constructor(...args: ConstructorParameters<typeof LabProcess>) {
    super(...args);
    onTestFinished(() => this.kill());
  }
}

/** Beside the recording and the data of the cluster, which are kept. */
const leftovers = (dataDir: string) => [
  ...readdirSync(dataDir).filter((name) => !["lab.lock", "nodes", "sessions"].includes(name)),
  ...readdirSync(join(dataDir, "nodes")).slice(1),
  ...readdirSync(join(dataDir, "sessions")).filter((name) => !name.endsWith(".lightcone")),
];

describe.skipIf(skipped(process.platform === "win32", "Windows has no such signals"))(
  "the ends of lightcone lab",
  () => {
    it.each(["SIGINT", "SIGTERM", "SIGHUP"] as const)("%s ends everything in order", async (signal) => {
      const lab = new LabCommand(temporaryDir());
      const { nodes } = await lab.running();
      lab.child.kill(signal);
      expect(await lab.ended).toEqual([0, null]);
      expect(nodes.filter(isRunning)).toEqual([]);
      expect(leftovers(lab.dataDir)).toEqual([]);
    });

    it("one press that arrives as three signals is one press", async () => {
      const lab = new LabCommand(temporaryDir());
      await lab.running();
      // Three of a kind at once would be merged by the system, and some time apart depend on who runs when.
      for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) lab.child.kill(signal);
      expect(await lab.ended).toEqual([0, null]);
      expect(leftovers(lab.dataDir)).toEqual([]);
    });

    it("the end of the shell that npm started it in is its own", async () => {
      const line = `npm_lifecycle_event=start "${process.execPath}" "${start}" "$@"; exit`;
      const lab = new LabCommand(temporaryDir(), [], ["sh", "-c", line, "sh"]);
      const { lab: pid, nodes } = await lab.running();
      lab.child.kill("SIGTERM");
      await eventually(() => expect([pid, ...nodes].filter(isRunning)).toEqual([]));
      expect(leftovers(lab.dataDir)).toEqual([]);
    });

    const endings = {
      SIGINT: (pid: number) => process.kill(-pid, "SIGINT"),
      SIGTERM: (pid: number) => process.kill(pid, "SIGTERM"),
      SIGKILL: (pid: number) => process.kill(pid, "SIGKILL"),
    };
    it.each(Object.entries(endings))("%s leaves no process, not even a paused node", async (signal, end) => {
      const lab = new LabCommand(temporaryDir(), [], [process.execPath, start]);
      const { lab: pid, nodes } = await lab.running();
      expect(lab.call("node.pause", '{"node":"node-2"}').status).toBe(0);
      end(lab.child.pid!);
      const [code] = await lab.ended;
      expect(code).toBe(signal === "SIGKILL" ? null : 0);
      await eventually(() => expect([pid, ...nodes].filter(isRunning)).toEqual([]));
      // A lab that is killed cannot remove its files.
      if (signal !== "SIGKILL") expect(leftovers(lab.dataDir)).toEqual([]);
    });
  },
);

async function refusal(lab: LabCommand) {
  const [code] = await lab.ended;
  expect(lab.stderr.trimEnd().split("\n")).toHaveLength(1);
  return { code, stderr: lab.stderr, stdout: lab.stdout };
}

describe.skipIf(skipped(process.platform === "win32", "the paths are those of POSIX"))(
  "lightcone lab on a place it cannot use",
  () => {
    it("a file instead of a folder", async () => {
      const file = join(temporaryDir(), "file");
      writeFileSync(file, "");
      const { code, stderr } = await refusal(new LabCommand(file));
      expect(code).toBe(1);
      expect(stderr).toMatch(/^The lab cannot use the folder .*choose another with --data-dir\.$/m);
    });

    it.skipIf(skipped(process.platform !== "linux", "there is no /proc"))(
      "a place where folders cannot be made",
      async () => {
        const { code, stderr } = await refusal(new LabCommand("/proc/nowhere/lab"));
        expect(code).toBe(1);
        expect(stderr).toMatch(/^The lab cannot use the folder/);
      },
    );

    const inTheWay = {
      "a folder": (path: string) => mkdirSync(path),
      "somebody's own file": (path: string) => writeFileSync(path, '{"marathon": "3:59:12"}'),
    };
    it.each(Object.entries(inTheWay))(
      "one where %s has the name of the file for its address: it begins nothing, and that stays",
      async (_what, make) => {
        const dataDir = temporaryDir();
        make(join(dataDir, "running.json"));
        const { code, stderr } = await refusal(new LabCommand(dataDir));
        expect(code).toBe(1);
        expect(stderr).toMatch(
          /cannot write .*running\.json, because Lightcone did not create that file: move it away/,
        );
        expect(readdirSync(dataDir)).toEqual(["running.json"]);
      },
    );

    it("a disk that takes no node: it says so and shows what there is", async () => {
      const limited = [
        "/bin/sh",
        "-c",
        'trap "" XFSZ; ulimit -f 900; exec "$0" "$@"',
        process.execPath,
        start,
      ];
      const lab = new LabCommand(temporaryDir(), [], limited);
      await eventually(() => expect(lab.stdout).toMatch(/#token=/));
      expect(lab.stdout).toMatch(/^0 nodes are running\. node-1 is not: .*node-2 is not: /);
      lab.child.kill("SIGTERM");
      expect(await lab.ended).toEqual([0, null]);
      expect(leftovers(lab.dataDir)).toEqual([]);
    });

    it("a port on which browsers open no page: it says so, and programs may use it", async () => {
      const lab = new LabCommand(temporaryDir(), ["--port", "6697", "--nodes", "1"]);
      await lab.running();
      const lines = lab.stdout.trim().split("\n");
      expect(lines.at(-2)).toMatch(/^Browsers refuse to open pages on this port/);
      expect(lines.at(-1)).toMatch(/^http:\/\/127\.0\.0\.1:6697\/#token=/);
    });

    it("a port that is taken", async () => {
      const other = createServer().listen(0, "127.0.0.1");
      onTestFinished(() => void other.close());
      await once(other, "listening");
      const { port } = other.address() as { port: number };
      const { code, stderr } = await refusal(new LabCommand(temporaryDir(), ["--port", String(port)]));
      expect(code).toBe(1);
      expect(stderr).toMatch(new RegExp(`^Port ${port} is in use`));
    });
  },
);

const sessionsIn = (lab: LabCommand) => readdirSync(join(lab.dataDir, "sessions"));

describe("lightcone lab with files", () => {
  it("starts no cluster, and gives an address that shows the file, also when the lab runs already", async () => {
    const file = sessionFileIn(temporaryDir(), "session.lightcone");
    const lab = new LabCommand(temporaryDir(), [dirname(file), "missing.lightcone"]);
    await eventually(() => expect(lab.stdout).toMatch(/^No cluster is running.*\n.*#token=[\w-]+&session=/));
    expect(lab.stderr).toMatch(/^There is no file .*missing\.lightcone/);
    const address = lab.stdout.trimEnd().split("\n").at(-1)!;
    expect(sessionsIn(lab)).toEqual([`${address.split("session=")[1]}.lightcone`]);
    expect(readdirSync(join(lab.dataDir, "nodes"))).toEqual([]);

    const again = new LabCommand(lab.dataDir, [file]);
    expect(await again.ended).toEqual([0, null]);
    expect(again.stdout.trimEnd().split("\n").at(-1)).toBe(address);
    expect(sessionsIn(lab)).toHaveLength(1);
  });

  it("fails when no file can be opened, and names the way for a trace", async () => {
    const trace = join(import.meta.dirname, "..", "..", "..", "samples", "zipkin.json");
    const lab = new LabCommand(temporaryDir(), ["missing.lightcone", trace]);
    expect(await lab.ended).toEqual([1, null]);
    expect(lab.stderr).toMatch(/^There is no file .*zipkin\.json cannot be opened.*drop it on the window/s);
  });
});

const loadOf = (lab: LabProcess): unknown =>
  (JSON.parse(lab.call("lab.state").stdout) as { load: unknown }).load;

function hasAutoCleanup(lab: LabProcess): boolean {
  const { cluster } = JSON.parse(lab.call("lab.state").stdout) as { cluster: { name: string } };
  const record = readFileSync(join(lab.dataDir, "nodes", cluster.name, "cluster.json"), "utf8");
  return record.includes('"autoCleanup": true');
}

describe("a running lightcone lab", () => {
  let first: LabProcess;
  beforeAll(async () => {
    first = new LabProcess(mkdtempSync(join(tmpdir(), "lightcone-lab-")), ["--zones", "3", "--nodes", "1"]);
    await first.running();
  });
  afterAll(async () => {
    await first.kill();
    rmSync(first.dataDir, { recursive: true, force: true, maxRetries: 5 });
  });

  it("says that --zones with only a number is a name", () => {
    expect(first.stderr).toContain('--zones takes names, so all nodes are in one zone named "3".');
  });

  it("has no load, and cleans up, also with --no-open", () => {
    expect(loadOf(first)).toMatchObject({ running: false, ok: 0, failed: 0 });
    expect(hasAutoCleanup(first)).toBe(true);
  });

  it("gives its address to a second start, for whoever has closed the page", () => {
    const args = [cliEntry, "lab", "--no-open", "--data-dir", first.dataDir];
    const { status, stdout } = spawnSync(process.execPath, args, { encoding: "utf8" });
    expect(status).toBe(0);
    expect(stdout.trimEnd().split("\n").at(-1)).toBe(first.stdout.trimEnd().split("\n").at(-1));
  });

  it.skipIf(skipped(process.platform === "win32", "the paths are those of POSIX"))(
    "goes on when a second start with flags for a cluster is refused",
    async () => {
      const { code, stderr } = await refusal(new LabCommand(first.dataDir));
      expect(code).toBe(1);
      expect(stderr).toMatch(/^A lab is running on .*, so --nodes has no effect: .* http:\S+$/m);
      expect(first.call("lab.state").status).toBe(0);
    },
  );
});

describe("the load and the cleanup of lightcone lab", () => {
  it("are on with --load", async () => {
    const lab = new LabCommand(temporaryDir(), ["--nodes", "1", "--load", "2.5"]);
    await lab.running();
    expect(loadOf(lab)).toMatchObject({ running: true, opsPerSecond: 2.5 });
    expect(hasAutoCleanup(lab)).toBe(true);
  });

  it.skipIf(skipped(process.platform !== "linux", "every other system would open a browser"))(
    "are off and on for a person, and both off in a script's new cluster",
    async () => {
      const { DISPLAY: _x, WAYLAND_DISPLAY: _wayland, ...env } = process.env;
      const lab = new LabCommand(temporaryDir(), ["--nodes", "1"], undefined, env);
      await lab.running();
      expect(loadOf(lab)).toMatchObject({ running: false });
      expect(hasAutoCleanup(lab)).toBe(true);
      expect(lab.call("cluster.new", '{"nodes": 1, "preset": "lab"}').status).toBe(0);
      expect(loadOf(lab)).toMatchObject({ running: false, ok: 0 });
      expect(hasAutoCleanup(lab)).toBe(false);
    },
  );
});

/** A desktop whose browser notes each address, and after it the value of ELECTRON_RUN_AS_NODE. */
function withBrowser() {
  const programs = temporaryDir();
  const noted = join(programs, "opened");
  writeFileSync(noted, "");
  const opener = `#!/bin/sh\necho "$1$ELECTRON_RUN_AS_NODE" >> "${noted}"\n`;
  writeFileSync(join(programs, "xdg-open"), opener, { mode: 0o755 });
  return {
    env: { HOME: programs, PATH: programs, DISPLAY: ":99" },
    opened: () => readFileSync(noted, "utf8").split("\n").slice(0, -1),
  };
}

describe.skipIf(skipped(process.platform !== "linux", "every other system can open an address"))(
  "lightcone lab on a desktop",
  () => {
    it.each([
      ["without xdg-open", null],
      ["whose xdg-open finds no browser", "#!/bin/sh\nexit 3\n"],
    ])("%s stays, and says so", async (_what, opener) => {
      const programs = temporaryDir();
      symlinkSync("/bin/sh", join(programs, "sh"));
      if (opener !== null) writeFileSync(join(programs, "xdg-open"), opener, { mode: 0o755 });
      const env = { HOME: programs, PATH: programs, DISPLAY: ":99" };
      const lab = new LabCommand(temporaryDir(), [], [process.execPath, start], env);
      await eventually(() => expect(lab.stderr).toMatch(/^No browser could be opened: .*by hand\.$/m));
      expect((await lab.running()).nodes.filter(isRunning)).toHaveLength(2);
      expect(lab.stdout.trimEnd().split("\n").at(-1)).toMatch(/^http:/);
    });

    it("opens the browser while the nodes start, and prints the address when they run", async () => {
      const { opened, env } = withBrowser();
      const held = join(env.HOME, "hold-nodes.cjs");
      const go = JSON.stringify(join(env.HOME, "go"));
      writeFileSync(
        held,
        `if (process.argv.some((word) => word.startsWith("--node-id=")))
          while (!require("fs").existsSync(${go})) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);`,
      );
      const lab = new LabCommand(temporaryDir(), [], undefined, {
        ...env,
        NODE_OPTIONS: `--require=${JSON.stringify(held)}`,
      });
      await eventually(() => expect(opened()).toHaveLength(1));
      expect(lab.stdout).not.toContain("http:");
      writeFileSync(join(env.HOME, "go"), "");
      const arrived = await launched(opened()[0]!);
      await eventually(() => expect(lab.stdout.trimEnd().split("\n").at(-1)).toBe(arrived));
      expect(opened()[0]).not.toContain(arrived.split("#token=")[1]);
      expect(lab.stdout).toContain("2 nodes are running.");
    });

    it("opens the browser without the variable that turns Electron into Node", async () => {
      const { opened, env } = withBrowser();
      const lab = new LabCommand(temporaryDir(), ["--nodes", "1"], undefined, {
        ...env,
        ELECTRON_RUN_AS_NODE: "1",
      });
      await eventually(() => expect(opened()).toHaveLength(1));
      const arrived = await launched(opened()[0]!);
      await eventually(() => expect(lab.stdout.trimEnd().split("\n").at(-1)).toBe(arrived));
    });
  },
);

describe("lightcone lab --kind", () => {
  it("starts nodes of that kind with their settings", async () => {
    const lab = new LabCommand(temporaryDir(), ["--kind", "register", "--settings", '{"writeBack":false}']);
    await eventually(() => expect(lab.stdout).toContain("2 nodes are running."));
    expect(JSON.parse(lab.call("lab.state").stdout)).toMatchObject({
      cluster: { kind: "register", settings: { writeBack: false } },
    });
  });

  it.each([
    [["--preset", "lan"], '"preset" is a setting of the store: leave it out for a register.'],
    [["--settings", "[1]"], "It takes a JSON object"],
  ])("refuses %j for a register, and writes nothing", async (flags, sentence) => {
    const lab = new LabCommand(temporaryDir(), ["--kind", "register", ...flags]);
    expect((await lab.ended)[0]).not.toBe(0);
    expect(lab.stderr).toContain(sentence);
    expect(readdirSync(lab.dataDir)).toEqual([]);
  });
});
