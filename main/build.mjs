// Builds those parts of a checkout whose sources have changed since the last complete build. They run side by side.
//
// A build is made in its own folder inside `dist`. When it is complete, its files are moved to their places one by one,
// and the stamp, `dist/build.json`, comes last. So an interrupted build leaves the previous files, and the next start
// builds again. Only files that the stamp of the last build lists are ever deleted.
//
// Every command of a checkout begins here, so what only a build needs is loaded later.
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import "./node-version.mjs";
import { digestsOf, filesIn, glanceOf } from "./build-sources.mjs";

/** Each part is a mode of vite.config.ts, and a folder of `dist`. */
const parts = ["renderer", "main", "client", "preload", "manual"];
/** The file in which the build of a part lists the sources that it has read. It goes into the stamp. */
const inputsName = "inputs.json";
const stampName = "build.json";
/** The file that marks the folder of an unfinished build. The folder's name has the id of the process that builds. */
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
  if (isUpToDate(dist, readStamp(dist), glanceOf(root))) return;
  await othersAreDone(dist);
  const last = readStamp(dist);
  const { files, ...glance } = glanceOf(root);
  if (isUpToDate(dist, last, glance)) return;
  const digestOf = digestsOf(root, files);
  const changed = parts.filter(
    (part) =>
      !isWhole(dist, last, part) || last.parts[part].digest !== digestOf(part, last.parts[part].inputs),
  );
  const stamp = { ...last, ...glance };
  if (changed.length === 0) {
    // The checkout is a copy, or no part reads the changed files. If the stamp cannot be written, the next start finds
    // out the same again.
    attempt(() => replaceStamp(dist, stamp));
    return;
  }
  say("Building Lightcone (a few seconds, only after a change) …");
  const why = await build(root, changed, stamp, digestOf);
  if (why === null) return;
  if (!parts.every((part) => isWhole(dist, last, part))) {
    say(
      `Lightcone has not been built yet, and ${dist} cannot be written (${why}): make the folder writable, have its owner start Lightcone once, or use a copy of your own.`,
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
async function build(root, changed, stamp, digestOf) {
  const dist = join(root, "dist");
  const folder = join(dist, `unfinished-${process.pid}`);
  try {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, markName), "{}");
    const results = await Promise.all(changed.map((part) => vite(root, part, join(folder, part))));
    for (const { code, errors } of results) {
      if (code === 0) continue;
      const why = whyNot(errors);
      if (why !== null) return why;
      rmSync(folder, { recursive: true, force: true });
      process.stderr.write(errors);
      process.exit(2);
    }
    const built = changed.map((part) => {
      const inputs = JSON.parse(readFileSync(join(folder, part, inputsName), "utf8"));
      rmSync(join(folder, part, inputsName));
      return [part, { digest: digestOf(part, inputs), inputs }];
    });
    install(folder, dist, Object.fromEntries(built), stamp);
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
  // Vite's lock would refuse a second build of the same part, although each has its own folder.
  words.push("--bypass-lock");
  const child = spawn(process.execPath, [import.meta.filename, "build", ...words], {
    cwd: root,
    // A build that the tests begin is the same: with their own setting, it would hold the slow React for developers.
    env: { ...process.env, NODE_ENV: "production" },
    // The fourth pipe carries no data. It closes when this process ends in any way (see `becomeVite`).
    stdio: ["ignore", "ignore", "pipe", "ipc"],
  });
  let errors = "";
  child.stderr.setEncoding("utf8").on("data", (text) => (errors += text));
  const code = await new Promise((resolve) => child.on("close", resolve));
  return { code: code ?? 1, errors };
}

/** The process that `vite` starts. It ends when the start that needed the build was killed. */
async function becomeVite(root) {
  process.on("disconnect", () => process.exit(1));
  process.channel.unref();
  const command = join(root, "node_modules", "vite", "bin", "vite.js");
  if (!existsSync(command)) {
    say('vite is not installed here: run "npm ci" first.');
    process.exit(2);
  }
  await import(pathToFileURL(command).href);
}

/**
 * Removes the stamp before the first change and writes it after the last, because in between the files come from two
 * builds.
 */
function install(folder, dist, built, last) {
  const made = Object.keys(built).flatMap((part) => filesIn(folder, part).map(({ name }) => name));
  const { replaced = [], kept = [] } = Object.groupBy(last.files, (file) =>
    partOf(file) in built ? "replaced" : "kept",
  );
  const stamp = join(folder, stampName);
  writeFileSync(stamp, textOf({ ...last, files: [...kept, ...made], parts: { ...last.parts, ...built } }));
  rmSync(join(dist, stampName), { force: true });
  for (const file of made) {
    if (file.endsWith(".node") && isSame(join(folder, file), join(dist, file))) continue;
    mkdirSync(dirname(join(dist, file)), { recursive: true });
    renameSync(join(folder, file), join(dist, file));
  }
  const isMade = new Set(made);
  for (const file of replaced) if (!isMade.has(file)) rmSync(join(dist, file), { force: true });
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
    const pid = /^unfinished-(\d+)$/.exec(name)?.[1];
    const isMarked = () => existsSync(join(folder, markName));
    if (pid === undefined || !isMarked()) continue;
    const latest = Date.now() + waitMsMax;
    while (isRunning(Number(pid)) && isMarked() && Date.now() < latest) {
      if (!hasWaited) say("Another process is building Lightcone: waiting for it …");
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

const partOf = (file) => file.slice(0, file.indexOf("/"));

/** Whether the part was built, and all its files still exist. */
const isWhole = (dist, stamp, part) =>
  part in stamp.parts && stamp.files.every((file) => partOf(file) !== part || existsSync(`${dist}/${file}`));

const isUpToDate = (dist, stamp, { count, changedAt }) =>
  stamp.count === count && stamp.changedAt === changedAt && parts.every((part) => isWhole(dist, stamp, part));

/** The stamp of the last build. Without one, it has no parts and no files. */
function readStamp(dist) {
  const stamp = readJson(join(dist, stampName));
  return {
    count: stamp?.count,
    changedAt: stamp?.changedAt,
    files: stamp?.files ?? [],
    parts: stamp?.parts ?? {},
  };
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

// Without arguments, this is `npm run build`, which `npm pack` also runs.
if (import.meta.main) {
  const root = dirname(import.meta.dirname);
  await (process.argv[2] === "build" ? becomeVite(root) : ensureBuilt(root));
}
