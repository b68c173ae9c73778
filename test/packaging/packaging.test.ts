/** What the packages of the desktop application hold, and how they are set up (see pack.ts). */
import { spawnSync } from "node:child_process";
import {
  chmodSync,
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Configuration } from "electron-builder";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { appId } from "../../main/electron/app-id.ts";
import packageJson from "../../package.json" with { type: "json" };
import { eventually } from "../eventually.ts";
import { firstSteps, newWorkload } from "./first-steps.ts";
import { InstalledCommand } from "./installed-command.ts";
import { type ArchiveFolder, archiveHeader, pack, readConfig, root } from "./pack.ts";

let scratch: string;
let resources: string;
let unpacked: string;
/** A folder in which anybody may write. */
let open: string;
let config: Configuration;
let appImage: { readonly desktop: string; readonly desktopFileName: string };
/** The words that the deb is made with. */
let deb: readonly string[];

beforeAll(async () => {
  scratch = mkdtempSync(join(tmpdir(), "lightcone café "));
  chmodSync(scratch, 0o755);
  open = join(scratch, "open");
  mkdirSync(open);
  chmodSync(open, 0o777);
  config = await readConfig();
  resources = await pack(scratch, {}, (made) => {
    if (Array.isArray(made)) [deb] = made as [string[]];
    else appImage = made as typeof appImage;
  });
  unpacked = join(resources, "app.asar.unpacked");
});
afterAll(() => rmSync(scratch, { recursive: true }));

const filesUnder = (folder: string) =>
  globSync("**/*", { cwd: folder, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) =>
      join(entry.parentPath, entry.name)
        .slice(folder.length + 1)
        .replaceAll("\\", "/"),
    )
    .sort();

/** Every file the archive lists, those laid beside it included. */
function archived(): string[] {
  const walk = (folder: ArchiveFolder, prefix: string): string[] =>
    Object.entries(folder.files ?? {}).flatMap(([name, entry]) =>
      entry.files === undefined ? [prefix + name] : walk(entry, `${prefix}${name}/`),
    );
  return walk(archiveHeader(resources), "").sort();
}

/** The patterns of a `files` setting that take something in. */
function patternsIn(files: Configuration["files"]): string[] {
  const sets = files === undefined || files === null ? [] : Array.isArray(files) ? files : [files];
  return sets
    .flatMap((set) => (typeof set === "string" ? set : (set.filter ?? [])))
    .filter((pattern) => !pattern.startsWith("!"));
}

const isOfManual = (file: string) => /^(?:[A-Z]+\.md|docs\/[\w/-]+\.(?:md|png|svg))$/.test(file);

describe("the package configuration", () => {
  it("is held against electron-builder's schema", async () => {
    await expect(pack(scratch, { asarUnpak: [] } as Configuration)).rejects.toThrow(/asarUnpak/);
  });

  it("names nothing that does not exist after a build", () => {
    const platforms = [
      { options: config.linux, archs: ["x64", "arm64"] },
      { options: config.mac, archs: ["x64", "arm64"] },
      { options: config.win, archs: ["x64", "arm64"] },
    ];
    const named = [...patternsIn(config.files), ...(config.asarUnpack as string[])];
    for (const { options, archs } of platforms) {
      expect(options?.files, "each platform names its own binary").toBeDefined();
      for (const arch of archs) {
        named.push(...patternsIn(options?.files).map((pattern) => pattern.replace("${arch}", arch)));
      }
      named.push(options?.icon as string);
    }
    expect(named.length).toBeGreaterThan(12);
    for (const pattern of named) expect(globSync(pattern, { cwd: root }), pattern).not.toEqual([]);
  });

  it("builds the packages promised for each system", () => {
    expect(config.linux?.target).toEqual(["AppImage", "deb"]);
    expect(config.mac?.target).toEqual([{ target: "dmg", arch: ["x64", "arm64"] }]);
    expect(config.win?.target).toEqual(["nsis", "portable"]);
    expect(config.fileAssociations).toMatchObject([{ ext: "lightcone" }]);
  });

  it("unpacks each start of the portable file into a folder of its own", () => {
    expect(config.portable?.unpackDirName).toBe(true);
  });

  it("lets macOS ask for the local network", () => {
    expect(config.mac?.extendInfo).toHaveProperty("NSLocalNetworkUsageDescription");
  });

  it("gives the application the id that its window has", () => {
    expect(config.appId).toBe(appId);
  });

  it("closes every way into the binary but the one the nodes need", () => {
    expect(config.electronFuses).toEqual({
      resetAdHocDarwinSignature: true,
      runAsNode: true,
      enableCookieEncryption: false,
      enableNodeOptionsEnvironmentVariable: false,
      enableNodeCliInspectArguments: false,
      enableEmbeddedAsarIntegrityValidation: true,
      onlyLoadAppFromAsar: true,
      loadBrowserProcessSpecificV8Snapshot: false,
      grantFileProtocolExtraPrivileges: false,
    });
  });
});

/** The command of the packed application. */
const runPacked = (...words: string[]) => {
  const command = join(resources, "..", "bin", "lightcone");
  // Root gets no window.
  const somebody = process.getuid?.() === 0 ? { uid: 65_534 } : {};
  const env = { PATH: process.env["PATH"], HOME: "/nowhere", DISPLAY: ":99" };
  return spawnSync(command, words, { encoding: "utf8", cwd: "/", env, ...somebody });
};

describe("a packed application", () => {
  it("holds the build, the manual and the licences, and no source, test or package", () => {
    expect(archived().filter(isOfManual)).toEqual(
      expect.arrayContaining([
        "README.md",
        "docs/design/kinds.md",
        "docs/install.md",
        "docs/pictures/window.png",
      ]),
    );
    const others = archived().filter((file) => !isOfManual(file));
    const folders = new Set(others.map((file) => file.split("/").slice(0, 2).join("/")));
    expect([...folders].sort()).toEqual([
      "LICENSE",
      "assets/algorithms",
      "assets/deploy",
      "assets/icons",
      "assets/programs",
      "assets/scenario.schema.json",
      "assets/scenarios",
      "assets/sketches",
      "assets/system.schema.json",
      "assets/systems",
      "dist/client",
      "dist/main",
      "dist/manual",
      "dist/preload",
      "dist/renderer",
      "package.json",
    ]);
    for (const part of ["client", "main", "manual", "renderer"]) {
      expect(archived()).toContain(`dist/${part}/THIRD-PARTY-LICENSES.txt`);
    }
    expect(archived()).toContain("dist/renderer/LICENSE.txt");
    expect(archived().filter((file) => file.endsWith(".map"))).toEqual([]);
  });

  it("holds the files its entry points name", () => {
    const entries = ["electron.js", "worker.js", "hunt-worker.js"].map((name) => `dist/main/${name}`);
    const needed = [
      ...entries,
      "dist/preload/preload.cjs",
      "dist/renderer/desktop.html",
      "assets/icons/icon.png",
    ];
    expect(archived()).toEqual(expect.arrayContaining(needed));
  });

  it("holds the SQLite binary of its own platform and no other", () => {
    const binaries = filesUnder(unpacked).filter((file) => file.endsWith(".node"));
    expect(binaries).toEqual(["dist/main/better-sqlite3/prebuilds/linux-x64.node"]);
  });

  it("lays beside the archive what plain processes read", () => {
    const files = filesUnder(unpacked);
    expect(files).toContain("dist/main/worker.js");
    expect(files).toContain("package.json");
    expect(
      existsSync(join(unpacked, "dist", "main", "electron.js")),
      "the host itself is in the archive",
    ).toBe(false);
  });

  it("lays there every built file and asset that the npm package has", () => {
    const patterns = packageJson.files.filter((pattern) => /^(assets|dist)\//.test(pattern));
    const missing = globSync(
      patterns.flatMap((pattern) => [pattern, `${pattern}/**`]),
      { cwd: root },
    )
      .filter((file) => !/\.(map|node)$|\belectron\.js$/.test(file))
      .filter((file) => !existsSync(join(unpacked, file)));
    expect(missing).toEqual([]);
  });

  it("lays the whole manual there too, so that the paths which commands print can be opened", () => {
    const manual = [
      ...globSync("*.md", { cwd: root }),
      ...filesUnder(join(root, "docs")).map((file) => `docs/${file}`),
    ];
    expect(filesUnder(unpacked).filter(isOfManual)).toEqual(manual.toSorted());
  });

  describe.runIf(process.platform === "linux")("its command", () => {
    it.each(["application", "workload", "system"])("prints a page that exists for a new %s", (kind) => {
      const { stdout } = runPacked("new", kind, join(open, kind));
      const [, page = ""] = /^The (?:manual|tutorial) is (.*)$/m.exec(stdout) ?? [];
      expect(readFileSync(page, "utf8")).toMatch(/^# /);
    });

    it("understands what the command of npm's package does", () => {
      const scenario = join(root, "assets", "scenarios", "02-reply-before-question.yaml");
      const { stdout } = runPacked("simulate", scenario, "--json", "--out", join(open, "run"));
      expect(JSON.parse(stdout)).toMatchObject({ seed: 1 });
    });

    it("writes a new algorithm, and runs it in its guarded process", () => {
      const file = join(open, "lock.ts");
      expect(runPacked("new", "algorithm", file).status).toBe(0);
      const { stdout } = runPacked("simulate", file, "--json", "--out", join(open, "run-lock"));
      expect(JSON.parse(stdout)).toMatchObject({ verdict: { verdict: "holds" } });
    });

    it("runs what `new workload` suggests", async () => {
      using lightcone = new InstalledCommand([join(resources, "..", "bin", "lightcone")]);
      await expect(newWorkload.run(lightcone)).resolves.toBeUndefined();
    });

    it("writes nothing with `new` that the scripts of the release do not try", () => {
      const offered = runPacked("new", "--help").stdout.match(/(?<=^ {2})\w+(?= .*<name>)/gm);
      const tried = firstSteps().flatMap(({ line }) => /new (\w+)/.exec(line)?.[1] ?? []);
      expect(new Set(tried)).toEqual(new Set(offered));
    });

    const failure = "The desktop window ended before it had drawn the lab (exit code 99).";

    it("opens only the application's own window with --host desktop", () => {
      const { status, stderr } = runPacked("lab", "--host=desktop", "--data-dir", join(open, "data"));
      expect({ status, stderr }).toEqual({
        status: 99,
        stderr: `Error: this would open another window\n${failure}\n`,
      });
    });

    it("otherwise opens the browser when that window fails", async () => {
      using lightcone = new InstalledCommand([
        ...(process.getuid?.() === 0 ? ["setpriv", "--reuid=65534"] : []),
        "env",
        "-i",
        "PATH=.:/usr/bin:/bin",
        "HOME=/nowhere",
        "DISPLAY=:99",
        join(resources, "..", "bin", "lightcone"),
      ]);
      chmodSync(lightcone.folder, 0o777);
      writeFileSync(join(lightcone.folder, "xdg-open"), '#!/bin/sh\necho "$1" > opened', { mode: 0o755 });
      const printed = await lightcone.serve("lightcone lab --nodes 1", () =>
        eventually(() =>
          expect(readFileSync(join(lightcone.folder, "opened"), "utf8")).toContain("/launch?code="),
        ),
      );
      expect(printed).toContain(`${failure} The same lab opens in the browser.`);
    });
  });
});

describe("on Linux", () => {
  it("the desktop entry is found by the name that the window has", () => {
    const { desktopName } = JSON.parse(readFileSync(join(unpacked, "package.json"), "utf8")) as {
      desktopName: string;
    };
    expect(appImage.desktopFileName).toBe(desktopName);
    expect(`${/^StartupWMClass=(.*)$/m.exec(appImage.desktop)![1]}.desktop`).toBe(desktopName);
    expect(deb.some((word) => word.endsWith(`=/usr/share/applications/${desktopName}`))).toBe(true);
  });

  it("the deb brings the command", () => {
    expect(deb).toContain("assets/command/lightcone=/usr/bin/lightcone");
  });
});

describe("the icon", () => {
  it("is large enough for every system's own formats", () => {
    const png = readFileSync(join(root, "assets", "icons", "icon.png"));
    expect(png.subarray(1, 4).toString()).toBe("PNG");
    expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([1024, 1024]);
    expect(readdirSync(join(root, "assets", "icons"))).toContain("icon.svg");
  });
});
