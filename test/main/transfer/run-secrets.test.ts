/** The secrets that only a running lab knows, such as the variables of a system file, reach no page and no export. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { inProcess } from "../../command/in-process.ts";
import { temporaryDir } from "../lab/temporary.ts";
import { marksIn, unpacked } from "./marks.ts";

const files = {
  "app.mjs": `import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
const { PORT, LOGIN, API_KEY, GIVEN, MAIL_TOKEN, COLOUR } = process.env;
writeFileSync(new URL("login", import.meta.url), LOGIN);
console.log("using", LOGIN, API_KEY, GIVEN, MAIL_TOKEN, COLOUR, import.meta.filename);
createServer((_, response) => response.end()).listen(Number(PORT), "127.0.0.1");
`,
  "system.yaml": `name: app
nodes: [app]
ports: { http: {} }
settings: { accessKey: { default: DEFAULTMARK } }
processes:
  server:
    run: ["{lightcone.node}", "{here}/app.mjs"]
    env: { PORT: "{http.listen.port}", LOGIN: "{password}", API_KEY: FILEMARK, GIVEN: "{settings.accessKey}", COLOUR: PUBLICMARK }
`,
  "s.yaml": `name: An application starts
cluster: { kind: ./system.yaml, settings: { accessKey: SCENARIOMARK } }
steps: [{ after: 300ms, do: { note: started } }]
expect: [{ event: { name: log, node: app, count: 0 } }]
`,
};

it("hides settings, variables, the cluster's password and the project's path", async () => {
  const dir = temporaryDir();
  mkdirSync(join(dir, "HOMEMARK"));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(dir, "HOMEMARK", name), text);
  const lightcone = (...words: string[]) =>
    inProcess(words, { cwd: dir, env: { MAIL_TOKEN: "INHERITEDMARK" } });
  const { status, stderr } = lightcone("run", join(dir, "HOMEMARK/s.yaml"), "--allow-code", "--out", "run");
  expect(status, stderr).toBe(1);
  expect(await marksIn(join(dir, "run/scenario.yaml"))).toEqual(["HOMEMARK", "SCENARIOMARK"]);
  const exports = ["a.html", "a.lightcone", "a.jsonl"];
  for (const name of exports) expect(lightcone("export", "run", "--output", name).status).toBe(0);
  const password = readFileSync(join(dir, "HOMEMARK/login"), "utf8");
  for (const name of [...exports, "run/violation.html", "run/report.html"]) {
    const text = await unpacked(join(dir, name));
    expect(text, name).not.toContain(password);
    expect(
      (await marksIn(join(dir, name))).filter((mark) => mark !== "PUBLICMARK"),
      name,
    ).toEqual([]);
    if (name !== "run/report.html")
      expect(text, name).toContain("using *** *** *** *** PUBLICMARK ./app.mjs");
  }
});
