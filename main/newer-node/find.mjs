// Finds a Node for Lightcone when the machine's own is too old for better-sqlite3.
//
// A checkout has one in node_modules, because the package.json beside this file is one of its dependencies. An
// installed package must not contain it, because npm would use it as `node` for every script of the project into which
// it is installed. So there, npm downloads it when it is first needed, into the user's cache, for all projects.
import { spawn } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import zlib from "node:zlib";

/**
 * better-sqlite3 13 needs Node-API 10. An older Node crashes without a message when it loads it. Zstandard came a
 * little later.
 */
export const isNewEnough = Number(process.versions.napi) >= 10 && "zstdCompressSync" in zlib;

/** The build and the tools are TypeScript. Node reads it from 22.18 on, unless a distribution has built it without that. */
export const readsTypeScript = Boolean(process.features.typescript);

const isWindows = process.platform === "win32";
const binary = isWindows ? "node.exe" : "node";

/** Returns the path of a Node 24. If there is none, throws an Error whose message says what to do. */
export async function newEnoughNode(root) {
  const needs = `Lightcone needs Node 24, and this is ${process.version}`;
  const found = packageOfThisMachine();
  if (found === undefined) {
    throw new Error(`${needs}: install Node 24 (npm has none for ${process.platform} ${process.arch}).`);
  }
  const [name, version] = found;
  const installed = join(root, "node_modules", name, "bin", binary);
  if (existsSync(installed)) return installed;
  if (existsSync(join(root, "vite.config.ts"))) throw new Error(`${needs}: run "npm ci", which brings one.`);

  const home = join(cacheDir(), `node-${version}`);
  const path = join(home, binary);
  if (existsSync(path)) return path;
  process.stderr.write(`${needs}: fetching one, once, into ${home} …\n`);
  try {
    await fetchNode(name, version, home);
  } catch (error) {
    const sentence = `Node 24 could not be fetched (${error.message}): install it, and start again.`;
    throw new Error(sentence, { cause: error });
  }
  return path;
}

function packageOfThisMachine() {
  const { optionalDependencies } = JSON.parse(readFileSync(new URL("package.json", import.meta.url), "utf8"));
  const machine = `-${isWindows ? "win" : process.platform}-${process.arch}`;
  return Object.entries(optionalDependencies).find(([name]) => name.endsWith(machine));
}

/** The usual folder for files that can be downloaded again. */
function cacheDir() {
  const { LOCALAPPDATA, XDG_CACHE_HOME } = process.env;
  if (isWindows) return join(LOCALAPPDATA || join(homedir(), "AppData", "Local"), "Lightcone", "Cache");
  if (process.platform === "darwin") return join(homedir(), "Library", "Caches", "Lightcone");
  return join(XDG_CACHE_HOME || join(homedir(), ".cache"), "lightcone");
}

/** Only the binary of the package is kept. It is moved to its place when it is complete. */
async function fetchNode(name, version, home) {
  mkdirSync(cacheDir(), { recursive: true });
  const folder = mkdtempSync(join(cacheDir(), "fetching-"));
  try {
    writeFileSync(join(folder, "package.json"), "{}");
    await npmInstall(`${name}@${version}`, folder);
    renameSync(join(folder, "node_modules", name, "bin"), home);
  } catch (error) {
    // Another start has installed it meanwhile.
    if (!existsSync(join(home, binary))) throw error;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * These flags replace settings of the npm that started this process, which are passed on in the environment. `--prefix`
 * must not be among them: it also moves npm's global configuration, which may name a registry, a proxy or a CA.
 */
async function npmInstall(wanted, folder) {
  const here = [
    "--no-global",
    "--location=project",
    "--no-workspaces",
    "--no-dry-run",
    "--no-package-lock-only",
  ];
  const quiet = ["--ignore-scripts", "--no-audit", "--no-fund", "--loglevel=error"];
  const child = spawn("npm", ["install", wanted, ...here, ...quiet], {
    cwd: folder,
    stdio: ["ignore", "ignore", "pipe"],
    shell: isWindows,
  });
  let errors = "";
  child.stderr.setEncoding("utf8").on("data", (text) => (errors += text));
  const code = await new Promise((resolve, reject) => child.on("error", reject).on("close", resolve));
  if (code === 0) return;
  const lines = errors.split("\n").map((line) => line.replace(/^npm error /, ""));
  throw new Error(lines.find((line) => line !== "" && !line.startsWith("code ")) ?? `npm ended with ${code}`);
}
