// Builds a checkout if its sources have changed since the last complete build.
//
// A build is made in its own folder inside `dist`. When it is complete, its files are moved to their places one by one,
// and the stamp, `dist/build.json`, comes last. So an interrupted build leaves the previous files, and the next start
// builds again. Only files that the stamp of the last build lists are ever deleted.
//
// Every command of a checkout begins here, so what only a build needs is loaded later.
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const sourceNames = ["shared", "main", "renderer", "vite.config.ts", "package.json"];
const modes = ["preload", "client", "renderer", "main"];
const stampName = "build.json";
/** The file that marks the folder of a build under way. It names the process that builds. */
const markName = "lightcone-build.json";
/**
 * How long this start waits for another one that is building. It does not wait for ever, because another program may
 * have got the process id by now.
 */
const waitMsMax = 120_000;

/** Error codes of a disk that is full, or of a folder that this user may not write to. */
const refusals = { ENOSPC: "the disk is full", EDQUOT: "the disk is full", EROFS: "the disk is read-only" };
const notAllowed = "this user may not write there";
const whyNot = (text) => {
  const code = /\b(ENOSPC|EDQUOT|EROFS|EACCES|EPERM)\b/.exec(text)?.[1];
  return code === undefined ? null : (refusals[code] ?? notAllowed);
};

const say = (sentence) => process.stderr.write(`${sentence}\n`);

/** Builds if necessary. Exits with one sentence when there is nothing to start. */
export async function ensureBuilt(root) {
  const dist = join(root, "dist");
  if (isBuiltOf(readStamp(dist), glanceOf(root))) return;
  await othersAreDone(dist);
  const stamp = readStamp(dist);
  const { files, ...glance } = glanceOf(root);
  if (isBuiltOf(stamp, glance)) return;
  const about = { sources: digestOf(root, files), ...glance };
  if (stamp?.sources === about.sources) {
    // The checkout is a copy, or was checked out again. If the stamp cannot be written, the next start finds out the
    // same again.
    attempt(() => replaceStamp(dist, { ...stamp, ...about }));
    return;
  }
  say("Building Lightcone (a few seconds, only after a change) …");
  const why = await build(root, dist, about, stamp);
  if (why === null) return;
  if (stamp === null) {
    say(
      `Lightcone has not been built yet, and ${dist} cannot be written (${why}): make that possible, have the owner of the folder start it once, or use a copy of your own.`,
    );
    process.exit(2);
  }
  say(
    `Lightcone has changed since it was built, and ${dist} cannot be written (${why}): the earlier build is started.`,
  );
}

/**
 * Returns null when the build is complete, or the reason why `dist` cannot be written. Exits when the sources cannot be
 * built.
 */
async function build(root, dist, about, last) {
  const folder = join(dist, `unfinished-${process.pid}`);
  try {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, markName), JSON.stringify({ pid: process.pid }));
    for (const mode of modes) {
      const { code, errors } = await vite(root, mode, join(folder, mode));
      if (code === 0) continue;
      const why = whyNot(errors);
      if (why !== null) return why;
      rmSync(folder, { recursive: true, force: true });
      process.stderr.write(errors);
      process.exit(2);
    }
    install(folder, dist, about, last);
    return null;
  } catch (error) {
    const why = whyNot(error.code ?? "");
    if (why !== null) return why;
    if (["EEXIST", "ENOTDIR"].includes(error.code)) return "a file is in its place";
    throw error;
  } finally {
    attempt(() => rmSync(folder, { recursive: true, force: true }));
  }
}

/** Runs Vite in its own process. In this one, it would keep half a gigabyte of memory as long as the lab runs. */
async function vite(root, mode, outDir) {
  const { spawn } = process.getBuiltinModule("node:child_process");
  const words = ["--mode", mode, "--outDir", outDir, "--configLoader", "native", "--logLevel", "error"];
  const child = spawn(process.execPath, [join(root, "main", "node.mjs"), "vite", "build", ...words], {
    cwd: root,
    // A build that the tests begin is the same: with their own setting, it would hold the slow React for developers.
    env: { ...process.env, NODE_ENV: "production" },
    // The fourth pipe carries no data. It closes when this process ends in any way (see node.mjs).
    stdio: ["ignore", "ignore", "pipe", "ipc"],
  });
  let errors = "";
  child.stderr.setEncoding("utf8").on("data", (text) => (errors += text));
  const code = await new Promise((resolve) => child.on("close", resolve));
  return { code: code ?? 1, errors };
}

/**
 * Removes the stamp before the first change and writes it after the last, because in between the files come from two
 * builds.
 */
function install(folder, dist, about, last) {
  const made = modes.flatMap((mode) => filesIn(folder, mode).map(({ name }) => name));
  const stamp = join(folder, stampName);
  writeFileSync(stamp, textOf({ ...about, files: made }));
  rmSync(join(dist, stampName), { force: true });
  for (const file of made) {
    if (file.endsWith(".node") && isSame(join(folder, file), join(dist, file))) continue;
    mkdirSync(dirname(join(dist, file)), { recursive: true });
    renameSync(join(folder, file), join(dist, file));
  }
  const isMade = new Set(made);
  for (const file of last?.files ?? []) if (!isMade.has(file)) rmSync(join(dist, file), { force: true });
  renameSync(stamp, join(dist, stampName));
}

/** Windows does not allow replacing a binary that a running lab has loaded. */
const isSame = (one, other) => existsSync(other) && readFileSync(one).equals(readFileSync(other));

function replaceStamp(dist, stamp) {
  const unfinished = join(dist, `${stampName}.${process.pid}`);
  writeFileSync(unfinished, textOf(stamp));
  renameSync(unfinished, join(dist, stampName));
}

/** Waits for other starts that are building, and deletes the remains of builds that were interrupted. */
async function othersAreDone(dist) {
  let hasWaited = false;
  for (const name of attempt(() => readdirSync(dist)) ?? []) {
    const folder = join(dist, name);
    const pid = name.startsWith("unfinished-") ? readJson(join(folder, markName))?.pid : undefined;
    if (typeof pid !== "number") continue;
    const latest = Date.now() + waitMsMax;
    while (isRunning(pid) && readJson(join(folder, markName)) !== null && Date.now() < latest) {
      if (!hasWaited) say("Another start is building Lightcone: waiting for it …");
      hasWaited = true;
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
    attempt(() => rmSync(folder, { recursive: true, force: true }));
  }
}

function isRunning(pid) {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return error.code === "EPERM";
  }
}

/** All files below `name` in `folder`, sorted by name. Over thousands of files, `join` would take longer than `stat`. */
function filesIn(folder, name, found = []) {
  const path = `${folder}/${name}`;
  const info = statSync(path);
  if (!info.isDirectory()) found.push({ name, changedAt: info.mtimeMs });
  else for (const child of readdirSync(path).sort()) filesIn(folder, `${name}/${child}`, found);
  return found;
}

/** A fast check whether anything has changed: the number of files, and the time of the last change. */
function glanceOf(root) {
  const files = sourceNames.flatMap((name) => filesIn(root, name));
  return { count: files.length, changedAt: Math.max(...files.map(({ changedAt }) => changedAt)), files };
}

/** A certain check, which also works for a copy. */
function digestOf(root, files) {
  const hash = process.getBuiltinModule("node:crypto").createHash("sha256");
  for (const { name } of files) {
    const bytes = readFileSync(join(root, name));
    hash.update(`${name} ${bytes.length}\n`).update(bytes);
  }
  return hash.digest("hex");
}

const isBuiltOf = (stamp, { count, changedAt }) => stamp?.count === count && stamp.changedAt === changedAt;

/** The stamp of the last build if all its files exist, otherwise null. */
function readStamp(dist) {
  const stamp = readJson(join(dist, stampName));
  const isStamp = typeof stamp?.sources === "string" && Array.isArray(stamp.files);
  return isStamp && stamp.files.every((file) => existsSync(`${dist}/${file}`)) ? stamp : null;
}

const textOf = (stamp) => `${JSON.stringify(stamp, null, 1)}\n`;

function readJson(path) {
  return attempt(() => JSON.parse(readFileSync(path, "utf8"))) ?? null;
}

/** Runs an action whose failure does no harm. */
function attempt(act) {
  try {
    return act();
  } catch {
    return undefined;
  }
}

// For `npm run build`, which `npm pack` also runs.
const itself = fileURLToPath(import.meta.url);
if (process.argv[1] === itself) await ensureBuilt(dirname(dirname(itself)));
