/** The exports of real servers say what has happened, and claim no more than the lab knows. */
import { describe, expect, it } from "vitest";
import { checkModel } from "../../../../shared/checks/check-model.ts";
import { writers } from "../../../../shared/formats/export/writers.ts";
import { noLimits } from "../../checks/histories.ts";
import { read } from "../../checks/history-files.ts";
import { lostWrites, staleRead, SystemRun } from "../../pictures/story/system-run.ts";
import { exported, partOf, type Session, sessionOf } from "./sessions.ts";
import { lettersOf } from "./reader.ts";

const sessionIn = ({ events }: SystemRun) => sessionOf(events, "run");

function written(format: keyof typeof writers, session: Session, warnings: string[] = []): string {
  const pieces = writers[format]({ ...session, warn: (sentence) => warnings.push(sentence) });
  return Array.from<string | Uint8Array, string>(pieces, (piece) => Buffer.from(piece).toString()).join("");
}

/** A is cut off with a write whose bytes are lost with their connection. Then B is promoted. */
function failover(): Session {
  const run = new SystemRun();
  run.isolate("A");
  run.call("A", "add", 7);
  run.call("B", "promote", null);
  run.role("B", "leader");
  run.local("B", "log", { process: "server", text: "took over", note: "took over" });
  run.lab("heal", {});
  run.breakConnections();
  run.send("B", "C", "SYNC");
  run.call("B", "read", []);
  return sessionIn(run);
}

it("ShiViz has sentences for the lab's acts, no restart at the start, and says what its clocks mean", () => {
  const warnings: string[] = [];
  const lines = written("shiviz", failover(), warnings).split("\n");
  expect(lines).toEqual(
    expect.arrayContaining(["starts", "The lab healed the network", "is delivered “SYNC” from B"]),
  );
  expect(lines.filter((line) => /^(restarted|partition|receives)/.test(line))).toEqual([]);
  expect([lines[2], ...warnings]).toEqual(Array(2).fill(expect.stringContaining("“could have known”")));
});

it.each(["perfetto", "chrome", "otel"] as const)(
  "%s names operations, roles, notes and held bytes",
  (format) => {
    const text = written(format, failover());
    const names = [
      "request promote",
      "reply add 7: ok",
      "role: leader",
      "log: took over",
      "send APPEND to B (held)",
    ];
    expect([...names, "could have known"].filter((name) => !text.includes(name))).toEqual([]);
    expect(text).not.toMatch(/request put|"name":"put"/);
  },
);

it("CSV has the driver's name of an operation, at its request and its reply", () => {
  const rows = written("csv", failover()).matchAll(/,local,(\w+),(?:request|reply),/g);
  expect(Array.from(rows, ([, operation]) => operation).join()).toBe("add,add,promote,promote,read,read");
});

it("PlantUML and TikZ name held bytes, and do not call lost ones under way", () => {
  const [plantuml, tikz] = [exported("plantuml", failover()), exported("tikz", failover())];
  expect(plantuml).toMatch(/sends.*APPEND.*\(held\)/);
  expect(plantuml).toMatch(/\(lost: its/);
  expect(lettersOf("tikz", tikz)).toMatch(/isisolated,held150B.*APPENDtoB:lost/);
  expect(plantuml + tikz).not.toMatch(/under way|in flight|pending/);
});

describe("a Jepsen history", () => {
  it("of a set has bare elements, and gets the verdict of the run", () => {
    const text = written("edn", sessionIn(lostWrites(1).run));
    expect(text).toContain(":f :add, :value 1,");
    expect(checkModel("set-full", read(text, "h.edn"), noLimits).summary).toMatch(/lost/);
  });

  it("has objects as maps, and warns when it leaves out the set", () => {
    const [{ run }, warnings] = [staleRead(), [] as string[]];
    run.call("B", "put", { a: [1, null] });
    run.call("B", "add", 1);
    expect(written("edn", sessionIn(run), warnings)).toContain(':value ["k" {"a" [1 nil]}]');
    expect(warnings).toEqual([expect.stringMatching(/leaves out add and read/)]);
  });

  it("is refused with the reason, and with what to do", async () => {
    const run = new SystemRun();
    const refusal =
      (format: "edn" | "knossos", session = sessionIn(run)) =>
      () =>
        written(format, session);
    expect(refusal("edn")).toThrow(/^run: the recording has no client request .*: .*jsonl/);
    run.call("A", "promote", null);
    expect(refusal("edn")).toThrow(/no client request that reads or writes data/);
    run.call("A", "add", 1);
    expect(refusal("knossos")).toThrow(/only a set: export it as edn/);
    expect(refusal("edn", await partOf(sessionIn(run), { node: "C" }))).toThrow(
      /the chosen part has no client request/,
    );
  });
});
