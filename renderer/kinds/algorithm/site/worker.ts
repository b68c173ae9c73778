/** The Web Worker in which the site runs the jobs of the place Algorithm. It is built as one script (main/site/plugins.ts). */
import "../../../base/prelude.ts";
import { loadAlgorithm } from "../../../../shared/kinds/algorithm/load.ts";
import { answerJob } from "../../../../shared/kinds/algorithm/lab/jobs.ts";
import type { JobRequest } from "../../../../shared/kinds/algorithm/lab/queue.ts";
import { portableHasher } from "../../../../shared/simulation/canonical.ts";

const scope = globalThis as unknown as {
  importScripts(address: string): void;
  postMessage(message: unknown): void;
  /** The page names the worker by the version of Lightcone. */
  readonly name: string;
  lightconeBody?: unknown;
};
const runScript = scope.importScripts.bind(scope);
const post = scope.postMessage.bind(scope);

/** The policy of the page forbids `new Function`, here too. It allows a script from a blob. */
function functionOf(parameters: readonly string[], body: string): unknown {
  const script = `globalThis.lightconeBody = function (${parameters.join()}) {\n${body}\n};`;
  const address = URL.createObjectURL(new Blob([script], { type: "text/javascript;charset=utf-8" }));
  try {
    runScript(address);
    return scope.lightconeBody;
  } finally {
    URL.revokeObjectURL(address);
  }
}

// The policy allows scripts from the site's own host. Without these, no code can ask for one, or read what the site keeps.
const removed = [
  "importScripts",
  "Worker",
  "fetch",
  "XMLHttpRequest",
  "WebSocket",
  "EventSource",
  "WebTransport",
  "indexedDB",
  "caches",
  "BroadcastChannel",
  "navigator",
];
for (
  let owner: object | null = globalThis;
  owner !== null;
  owner = Object.getPrototypeOf(owner) as object | null
)
  for (const name of removed) Reflect.deleteProperty(owner, name);

addEventListener("message", ({ data: { name, params } }: MessageEvent<JobRequest>) => {
  const began = performance.now();
  post(
    answerJob(name, params, {
      version: scope.name,
      load: (source) => loadAlgorithm(source, undefined, functionOf),
      hasher: portableHasher,
      elapsedMs: () => performance.now() - began,
    }),
  );
});
