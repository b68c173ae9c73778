#!/usr/bin/env node
// The start of the program, for `npm start`, `npm run lightcone` and the installed command.
//
// Node 12, which Ubuntu 22.04 installs, must be able to read this file to say that it is too old. So there is no `?.`
// here, no `??`, and no `await` outside of a function.
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import "./node-version.mjs";
import "./end-with-npm.mjs";

const root = dirname(import.meta.dirname);

// A node gives this signal its meaning when it has been loaded.
if (process.argv[2] === "node") process.on("SIGHUP", () => undefined);

process.once("beforeExit", failUnfinished);
void start().then(() => process.off("beforeExit", failUnfinished), failToStart);

/** Node would end with code 1, which is a verdict. */
function failToStart(error) {
  console.error(`Lightcone cannot start (${error.message}): try again, or install it again.`);
  process.exit(2);
}

/** A command whose work can never finish must not look successful. Node uses this code for it too. */
function failUnfinished() {
  console.error("Lightcone failed: the command waits for something that can no longer happen.");
  process.exitCode = 13;
}

async function start() {
  if (existsSync(join(root, "vite.config.ts"))) {
    const { ensureBuilt } = await import("./build.mjs");
    await ensureBuilt(root);
  }
  standWhereAsked();
  await import(pathToFileURL(join(root, "dist", "main", "cli.js")).href);
}

/**
 * npm runs the scripts of this package in the package's folder. Paths are relative to the folder where the command was
 * given, so this changes back to it.
 */
function standWhereAsked() {
  const { INIT_CWD: asked, npm_lifecycle_event: script, npm_package_json: ofPackage } = process.env;
  const isOurs = ofPackage === join(root, "package.json") && ["start", "lightcone"].includes(script);
  if (isOurs && asked && process.cwd() === root && existsSync(asked)) process.chdir(asked);
}
