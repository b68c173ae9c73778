/** `npm run record` for a system of one's own, and its lesson on a machine that lacks the system. */
import { spawnSync } from "node:child_process";
import { cpSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { Library } from "../../main/studio/library.ts";
import { studentFolder } from "../main/kinds/program/cli/student.ts";

const lesson = `name: A replica is stale
predict: What does C read?
answer: The old value.
cluster: { kind: ./system.yaml, settings: { reads: local } }
steps:
  - { do: { isolate: C }, caption: C is cut off. }
  - do: { put: { node: A, key: colour, value: blue } }
  - do: { get: { node: C, key: colour } }
label: { answered: { node: C, name: reply, op: get } }
expect: [{ check: { model: register, is: invalid } }]
proof: { look: [answered] }
changes:
  - instead: Local reads
    what: Reads ask the primary
    set: { cluster.settings.reads: primary }
    answer: The read fails.
    proof: { look: [answered] }
    expect: [{ operations: { f: get, outcome: ok, count: 0 } }]
`;

it("records a lesson from the folder where it is asked, and the lesson needs no system file", () => {
  const { cwd, shell, change } = studentFolder();
  // npm runs a script in the package's folder, and names the user's in INIT_CWD.
  const record = (...words: string[]) =>
    spawnSync(process.execPath, [join(import.meta.dirname, "main.ts"), ...words], {
      env: { ...process.env, INIT_CWD: cwd },
      encoding: "utf8",
    });
  shell("lightcone new system tiny");
  writeFileSync(join(cwd, "tiny", "lesson.yaml"), lesson);
  expect(record("--sever").stderr).toMatch(/^Unknown option '--sever'.*\n\nnpm run record/);
  expect(record("tiny/lesson.yaml").stderr).toContain("--server");
  expect(record("tiny/lesson.yaml", "--server", "tiny 1.0")).toMatchObject({ status: 0 });

  for (const file of ["lesson.yaml", "lesson.recording.gz"])
    cpSync(join(cwd, "tiny", file), join(cwd, "class", file));
  expect(shell("lightcone export class/lesson.yaml --output lesson.html")).toMatchObject({ status: 0 });
  const library = new Library([join(cwd, "class")]);
  expect(library.list()).toMatchObject([{ error: null, isRecorded: true, hasSlides: true }]);
  expect(shell("lightcone run class/lesson.yaml --allow-code").stderr).toContain(
    "system.yaml cannot be read",
  );

  change("tiny/lesson.yaml", "count: 0", "count: 1");
  const failed = record("tiny/lesson.yaml", "--server", "tiny 1.0");
  expect(failed.stderr).toContain('The change "Reads ask the primary" did not go as it expects');
});
