import { describe, expect, it } from "vitest";
import { faultFlag, faultSentence } from "../../../shared/faults/table.ts";
import type { TraceEvent } from "../../../shared/events/event.ts";
import { eventOf } from "../../renderer/fake-lab.ts";

const lab = (name: string, detail: NonNullable<TraceEvent["detail"]>) =>
  eventOf(1, { op: "lab", name, detail: { node: "node-1", ...detail } });

describe("the lab's acts on a disk in words", () => {
  it.each([
    ["disk", { full: true }, "The lab broke the disk of node-1: the disk is full."],
    [
      "disk",
      { fail: { operation: "sync", nth: 2, lasts: "always" } },
      "The lab broke the disk of node-1: every flush from the 2nd on fails.",
    ],
    ["disk", { "power-cut": true }, "The lab cut the power of node-1: unflushed data is lost."],
    ["disk", { heal: true }, "The lab healed the disk of node-1."],
    [
      "damage",
      { kind: "flip-bit", file: "log/1.log", offset: 9, bit: 3 },
      "The lab broke log/1.log of node-1: bit 3 of byte 9 is flipped.",
    ],
    [
      "damage",
      { kind: "zero", file: "log/1.log", offset: 9, bytes: 100 },
      "The lab broke log/1.log of node-1: 100 bytes from byte 9 on are zero.",
    ],
    ["disk-copy", { label: "a" }, "The lab keeps a copy of the data directory of node-1 as “a”."],
    ["old-disk", { of: "a" }, "The lab restored an old copy of the data directory of node-1: “a”."],
    ["wipe", {}, "The lab wiped the disk of node-1."],
  ])("%s %j", (name, detail, sentence) => {
    expect(faultSentence(lab(name, detail))).toBe(sentence);
    expect(faultFlag(lab(name, detail))).not.toBeNull();
  });

  it("is nothing of another act, and no nonsense of a strange one", () => {
    expect([faultSentence(lab("note", {})), faultFlag(lab("note", {}))]).toEqual([null, null]);
    expect(faultSentence(lab("damage", { kind: 7, file: "x" }))).toBe(
      "The lab broke x of node-1: some of its bytes were changed.",
    );
    expect(faultFlag(lab("disk", { fail: { operation: "sync" } }))).toBe("fail sync node-1");
    expect(faultFlag(lab("disk", { fail: 3 }))).toBe("break disk node-1");
  });
});
