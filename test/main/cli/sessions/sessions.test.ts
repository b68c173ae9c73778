/** `events` and `sessions` on files that other people passed on: a line is one event or one session, whatever they hold. */
import { copyFileSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeEach, describe, expect, it } from "vitest";
import { SessionFile } from "../../../../main/sessions/file.ts";
import { asKey } from "../../../../shared/ids.ts";
import { eventsOf } from "../../lab/events.ts";
import { inProcess, startedAnew } from "../../../command/in-process.ts";

const dir = mkdtempSync(join(tmpdir(), "lightcone-cli-"));
afterAll(() => rmSync(dir, { recursive: true, force: true, maxRetries: 5 }));
beforeEach(() => mkdirSync(join(dir, "sessions")));
afterEach(() => rmSync(join(dir, "sessions"), { recursive: true, maxRetries: 5 }));

function lightcone(...args: string[]) {
  const { status, stdout, stderr } = inProcess(args);
  return { status, lines: stdout.trimEnd().split("\n"), stdout, stderr };
}

/** Sets the title of a terminal, its colours, and the direction of writing, and looks like an event of its own. */
const nasty = "cart\u001b]0;owned\u0007\u001b[41m\u202e\n  99999  +99.000 s  lab      local kill C\r\u2028";

function session(id: string, name: string, count: number): SessionFile {
  const file = SessionFile.create(join(dir, "sessions", `${id}.lightcone`), {
    id,
    name,
    createdAt: 1,
    recordedBy: "test",
  });
  file.append(
    eventsOf("node-1", 7, 1, count).map((event) => ({ ...event, key: asKey(nasty), detail: { nasty } })),
  );
  return file;
}

/** What a terminal would carry out, or take for the end of a line or another direction. */
// eslint-disable-next-line no-control-regex
const steering = /[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u2028-\u202e]/;

describe("lightcone", () => {
  it("prints each event and each session in one line, in columns", () => {
    session("one", `a\nb ${nasty}`, 3).close();
    session("two", "short", 1_234).close();
    session("three", "long ".repeat(100), 1).close();
    const events = lightcone("events", join(dir, "sessions", "one.lightcone"));
    expect(events.lines).toHaveLength(3);
    expect(events.stdout).not.toMatch(steering);
    const listed = lightcone("sessions", "--data-dir", dir);
    expect(listed.lines).toHaveLength(3);
    expect(listed.stdout).not.toMatch(steering);
    expect(new Set(listed.lines.map((line) => line.indexOf(join(dir, "sessions")))).size).toBe(1);
    expect(new Set(listed.lines.map((line) => line.indexOf(" events  "))).size).toBe(1);
    const asJson = lightcone("sessions", "--data-dir", dir, "--json");
    expect(asJson.stdout).not.toMatch(steering);
    const names = asJson.lines.map((line) => (JSON.parse(line) as { name: string }).name);
    expect(names).toContain(`a\nb ${nasty}`);
  });

  it("says of a copy that was made while it was recorded that its end may be missing", () => {
    const live = session("live", "Now", 10);
    const copy = join(dir, "copy.lightcone");
    copyFileSync(live.path, copy);
    expect(lightcone("events", copy).stderr).toMatch(
      /^copy\.lightcone: It was copied while it was recorded: the end may be missing\. Export it/,
    );
    expect(lightcone("check", copy, "--model", "kv").stderr).toMatch(/copied while it was recorded/);
    // Only another process sees the lock of this one.
    expect(startedAnew(["sessions", "--data-dir", dir]).stdout).toMatch(
      /Now .* ! It is still being recorded/,
    );
    live.close();
  });
});
