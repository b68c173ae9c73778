import { appendFileSync, cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { codeHashOf } from "../../../main/hunt/code-hash.ts";
import { locateCode } from "../../../main/scenario/locate-code.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";

const dir = mkdtempSync(join(tmpdir(), "lightcone-code-hash-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const system = `name: echo
nodes: [A]
ports: { http: {} }
processes: { server: { run: [node, "{here}/server.mjs", "{http.listen}"] } }
`;

function hashIn(folder: string, cluster: string) {
  const text = `name: s\ncluster: ${cluster}\n`;
  return codeHashOf(locateCode({ text, scenario: parseScenario(text, "s.yaml") }, folder, "s.yaml").scenario);
}

it.each([
  ["{ kind: ./system.yaml }", "system.yaml"],
  ["{ kind: ./system.yaml }", "server.mjs"],
  ["{ kind: program, nodes: 1, settings: { command: [node, ./server.mjs], workload: echo } }", "server.mjs"],
])("the hash of %s changes with %s, but not with its folder or other files", (cluster, edited) => {
  const folder = mkdtempSync(join(dir, "project-"));
  writeFileSync(join(folder, "system.yaml"), system);
  writeFileSync(join(folder, "server.mjs"), "\n");
  const before = hashIn(folder, cluster);
  cpSync(folder, `${folder}-copy`, { recursive: true });
  writeFileSync(join(`${folder}-copy`, "notes.txt"), "mine");
  expect(hashIn(`${folder}-copy`, cluster)).toBe(before);
  appendFileSync(join(folder, edited), "\n");
  expect(hashIn(folder, cluster)).not.toBe(before);
});
