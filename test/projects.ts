/** Divides test files among projects of Vitest, by what they could leave to the next file of their process. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { ProjectConfig } from "vitest/node";

/** Mocks, fake timers, the environment, trusted certificates and electron-builder's signals belong to the whole process. */
const changesProcess =
  /\bvi\s*\.(?!fn|wait)|process\.(env\S* [^\s!=]*= |chdir|exitCode|on)|delete process|globalThis|\b(trust|pack)\(/;

/** The window keeps its state in modules. */
const changesWindow = /\b(get|set)State\(|fake-lab/;

function isolationOf(file: string): "sharing" | "window" | "alone" {
  // The product's pure part has no state that one test file could leave to the next.
  if (file.startsWith("test/shared/")) return "sharing";
  const text = readFileSync(join(import.meta.dirname, "..", file), "utf8");
  // There, the window's modules are in the page.
  if (file.includes(".browser.")) return changesProcess.test(text) ? "alone" : "sharing";
  if (!changesProcess.test(text) && !changesWindow.test(text)) return "sharing";
  return file.startsWith("test/renderer/") ? "window" : "alone";
}

/**
 * A new process costs a file about a second, because it loads and compiles the product again. So files share their
 * processes, except for those that could leave something to the next file.
 */
export function projectsOf(name: string, files: readonly string[], own: ProjectConfig = {}) {
  const { alone = [], window = [], sharing = [] } = Object.groupBy(files, isolationOf);
  const ofWindow = { include: window, isolate: false, setupFiles: ["test/fresh-window.ts"] };
  return [
    { extends: true as const, test: { ...own, name: `${name}-alone`, include: alone } },
    { extends: true as const, test: { ...own, name: `${name}-window`, ...ofWindow } },
    { extends: true as const, test: { ...own, name, include: sharing, isolate: false } },
  ];
}
