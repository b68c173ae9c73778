// Preloaded into each Node.js process that a test starts, however indirectly, to count it (./work.ts).
const ledger = process.env.TEST_WORK_FILE;
if (ledger !== undefined && require("node:worker_threads").isMainThread) {
  const isNode =
    process.argv.some((word) => word.startsWith("--node-id")) || "LIGHTCONE_NODE_ID" in process.env;
  try {
    require("node:fs").appendFileSync(ledger, `{"${isNode ? "node" : "other"} starts":1}\n`);
  } catch {
    // A sandbox, or a test of missing permissions, does not let this process write.
  }
}
