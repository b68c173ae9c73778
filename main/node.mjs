#!/usr/bin/env node
// Runs a script of the project, or a tool it depends on, under a Node that is new enough:
//   node main/node.mjs vitest run
//   node main/node.mjs main/start.mjs lab
// Every npm script goes through here, so the machine's own Node only has to be able to read this file.
import { spawn } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { constants } from "node:os";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import "./closed-terminal.mjs";
import "./end-with-npm.mjs";
import { isNewEnough, newEnoughNode, readsTypeScript } from "./newer-node/find.mjs";

const root = dirname(dirname(fileURLToPath(import.meta.url)));

/** A path is used unchanged. A name without a path is the command of a dependency. */
function scriptOf(name) {
  if (name.includes("/")) return resolve(root, name);
  const home = join(root, "node_modules", name);
  if (!existsSync(home)) endWith(`${name} is not installed here: run "npm ci" first.`);
  const { bin } = JSON.parse(readFileSync(join(home, "package.json"), "utf8"));
  return join(home, typeof bin === "string" ? bin : bin[name]);
}

// Ends a build when the start that needed it (build.mjs) was killed.
if (process.channel !== undefined) {
  process.on("disconnect", () => process.exit(1));
  process.channel.unref();
}

const [name, ...args] = process.argv.slice(2);
const script = scriptOf(name);
// The program itself is built, and finds a Node for its build when it needs one.
if (isNewEnough && (readsTypeScript || name === "main/start.mjs")) {
  process.argv.splice(1, process.argv.length, script, ...args);
  await import(pathToFileURL(script).href);
} else {
  runUnder(await newEnoughNode(root).catch(({ message }) => endWith(message)));
}

function endWith(sentence) {
  console.error(sentence);
  process.exit(2);
}

function runUnder(node) {
  // The fourth pipe carries no data. It closes when this process ends in any way (see start.mjs).
  const child = spawn(node, [script, ...args], { stdio: ["inherit", "inherit", "inherit", "ipc"] });
  // On Windows, the terminal signals every process itself, and a signal from here would end the child at once.
  const passOn = (signal) => process.platform === "win32" || child.kill(signal);
  const passed = ["SIGINT", "SIGTERM", "SIGHUP"];
  for (const signal of passed) process.on(signal, passOn);
  child.on("error", ({ message }) =>
    endWith(`Node 24 cannot be run (${message}): install it, and start again.`),
  );
  child.on("exit", (code, signal) => {
    // The shell reports a crash only of the process that it has started itself.
    if (signal !== null && !passed.includes(signal))
      console.error(`Lightcone was ended by the signal ${signal}.`);
    // As in a shell. Code 1 would be a verdict.
    process.exitCode = code ?? 128 + constants.signals[signal];
  });
}
