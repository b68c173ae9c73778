import { tmpdir } from "node:os";
import { join } from "node:path";
import { configDefaults, defineConfig } from "vitest/config";
import { builtWithoutElectron, loadedByNode } from "./test/loaded-by-node.ts";
import { projectsOf } from "./test/projects.ts";
import { ShortReporter } from "./test/reporter.ts";
import { SmallFirstSequencer } from "./test/sequencer.ts";
import { filesOf, hasSweep } from "./test/suites.ts";
import { workerFlags as execArgv } from "./test/v8-flags.ts";

const quick = filesOf("quick");
const inProcess = filesOf("in-process");
const sample = { execArgv, env: { SWEEPS: "sample" } };

/** Tests of processes often wait, so two cores have room for a third file. */
const ofProcesses = { execArgv, maxWorkers: 3, sequence: { groupOrder: 1 } };

/** A sequencer of our own would take the place of the one that shuffles. */
const isShuffled = process.argv.some((word) => word.startsWith("--sequence.shuffle"));

export default defineConfig({
  test: {
    globalSetup: ["test/setup.ts"],
    reporters: [new ShortReporter(), ...configDefaults.reporters.filter((name) => name === "github-actions")],
    sequence: isShuffled ? {} : { sequencer: SmallFirstSequencer },
    setupFiles: ["test/fixed-seed.ts"],
    env: {
      // Every process and thread that a test starts uses the bytecode of the earlier ones, whatever its TMPDIR is.
      NODE_COMPILE_CACHE: join(tmpdir(), "node-compile-cache"),
      // No test leaves the machine, and each process would read these certificates at its start.
      NODE_EXTRA_CA_CERTS: "",
    },
    server: { deps: { external: [loadedByNode, builtWithoutElectron] } },
    // These limits end what hangs; a slow machine is not to meet them. What waits within a test names itself first.
    testTimeout: 180_000,
    hookTimeout: 180_000,
    maxWorkers: "100%",
    expect: { poll: { timeout: 60_000 } },
    projects: [
      ...projectsOf("quick", quick, sample),
      ...projectsOf("in-process", inProcess, sample),
      ...projectsOf("listed", filesOf("listed"), ofProcesses),
      ...projectsOf("sweeps", [...quick, ...inProcess].filter(hasSweep), { execArgv }),
      ...projectsOf("shipped", filesOf("shipped"), ofProcesses),
      ...projectsOf("real", filesOf("real"), ofProcesses),
      ...projectsOf("browser", filesOf("browser"), ofProcesses),
      { extends: true, test: { name: "systems", include: filesOf("systems"), sequence: { groupOrder: 2 } } },
    ],
  },
});
