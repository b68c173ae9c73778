/**
 * Opens a node's store whose database is due for a VACUUM, and kills itself with SIGKILL.
 *
 * Arguments: data directory, moment.
 */
import { once } from "node:events";
import { flushCompileCache } from "node:module";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import Database from "better-sqlite3";
import { NodeStore } from "../../../../main/storage/node-store.ts";
import { storeOptions } from "../store-options.ts";

const [dataDir, moment] = process.argv.slice(2) as [string, "during" | "after" | "after the checkpoint of"];
const die = () => process.kill(process.pid, "SIGKILL");
flushCompileCache();

/**
 * SQLite calls no JavaScript during a VACUUM, so a thread kills the process when the write-ahead log grows. If the
 * thread gets no turn in time, the kill comes right after the VACUUM.
 */
const watcher = `
  const { statSync } = require("node:fs");
  const { parentPort, workerData: { log, begun } } = require("node:worker_threads");
  parentPort.postMessage("waiting");
  Atomics.wait(begun, 0, 0);
  const { size } = statSync(log);
  while (statSync(log).size <= size);
  process.kill(process.pid, "SIGKILL");`;
const begun = new Int32Array(new SharedArrayBuffer(4));
if (moment === "during") {
  const thread = new Worker(watcher, {
    eval: true,
    workerData: { log: join(dataDir, "node.db-wal"), begun },
  });
  await once(thread, "message");
  thread.unref();
}

const exec = Reflect.get(Database.prototype, "exec");
Database.prototype.exec = function (this: Database.Database, source: string) {
  if (source !== "VACUUM") return exec.call(this, source);
  // As with little data, the new pages then stay in the write-ahead log.
  if (moment === "after") this.pragma("wal_autocheckpoint = 0");
  Atomics.store(begun, 0, 1);
  Atomics.notify(begun, 0);
  exec.call(this, source);
  if (moment !== "after the checkpoint of") die();
  const pragma = this.pragma.bind(this);
  this.pragma = (checkpoint) => {
    pragma(checkpoint);
    die();
  };
  return this;
};
new NodeStore(storeOptions(dataDir)).close();
