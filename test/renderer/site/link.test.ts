import { describe, expect, it } from "vitest";
import { fragmentOf, home, type Link, linkIn } from "../../../renderer/site/link.ts";
import type { NodeId } from "../../../shared/ids.ts";
import { packSketch, unpackSketch } from "../../../renderer/site/sketch-link.ts";

const scenarios = [
  { id: "01-order", lesson: 1 },
  { id: "12-quorum-cured", lesson: 12 },
  { id: "12-quorum", lesson: 12 },
  { id: "storm", lesson: null },
];
const read = (fragment: string) => linkIn(fragment, scenarios);

describe("a link", () => {
  const path = { title: "Cause & effect #1", lessons: ["01-order", "12-quorum-cured", "storm"] };

  it.each<[Link, string]>([
    [{ kind: "place", place: "lab" }, "#lab"],
    [{ kind: "lesson", lesson: "12-quorum", slide: 0, path: null }, "#lesson=12"],
    [
      { kind: "lesson", lesson: "storm", slide: 2, path },
      "#lesson=storm&slide=3&path=1.12-quorum-cured.storm&title=Cause+%26+effect+%231",
    ],
    [{ kind: "sketch", packed: "1.a-b_c" }, "#sketch=1.a-b_c"],
  ])("is written and read back: %j", (link, fragment) => {
    expect(fragmentOf(link, scenarios)).toBe(fragment);
    expect(read(fragment)).toEqual(link);
  });

  it("may name a lesson by its file, as older links do", () => {
    expect(read("#lesson=12-quorum")).toMatchObject({ lesson: "12-quorum" });
  });

  it("keeps what-ifs, and notices wherever they are cut short", () => {
    const [from, to] = ["node-1", "B.2"] as [NodeId, NodeId];
    const message = { message: "VOTE", from, to, nth: 12 };
    const whatIfs = [
      { drop: message },
      { delay: { ...message, by: 1_500 } },
      { crash: { node: to, at: 82.543 } },
    ];
    const link: Link = { kind: "lesson", lesson: "12-quorum", slide: 2, path: null, whatIfs };
    const fragment = fragmentOf(link, scenarios);
    expect(read(fragment)).toEqual(link);
    for (let end = fragment.indexOf("whatif") + 6; end < fragment.length; end++)
      expect(read(fragment.slice(0, end))).toEqual({ ...link, whatIfs: null });
    for (const text of ["drop:VOTE:A:B:0,end", "crash:A:soon,end", "eat:A,end"])
      expect(read(`#lesson=12&whatif=${text}`)).toMatchObject({ whatIfs: null });
  });

  it("may name a lesson by its number, and begins at the first slide when its slide makes no sense", () => {
    for (const slide of ["", "0", "-3", "two"])
      expect(read(`#lesson=12&slide=${slide}`)).toMatchObject({ lesson: "12-quorum", slide: 0 });
  });

  it("names the lessons when it is empty, and nothing when the site lacks what it names", () => {
    expect(read("")).toEqual(home);
    for (const fragment of ["#hunts", "#lesson=", "#lesson=12-quo", "#less", "#%E0%A4%A"])
      expect(read(fragment)).toBeNull();
  });
});

describe("a sketch in a link", () => {
  const text = "P: <b>a</b>\nP -> Q: 你好 🙂\nQ: größer\n";

  it("comes back as it was, also from a link of format 1", async () => {
    expect(await packSketch(text)).toMatch(/^1\.[\w-]+$/);
    expect(await unpackSketch(await packSketch(text))).toEqual({ text });
    expect(await unpackSketch("1.eJwLUNC1Uwi0Usg1BAAMDAJF")).toEqual({ text: "P -> Q: m1" });
  });

  it("is refused wherever the link was cut", async () => {
    const link = await packSketch(text);
    for (let length = 0; length < link.length; length++)
      expect(await unpackSketch(link.slice(0, length))).toEqual({
        problem: expect.stringMatching(/cut short.* line \d/),
      });
  });

  it("is refused when a character was changed, when it is huge, and when its format is newer", async () => {
    const link = await packSketch(text);
    const changed = `${link.slice(0, 20)}${link[20] === "A" ? "B" : "A"}${link.slice(21)}`;
    expect(await unpackSketch(changed)).toEqual({ problem: expect.stringContaining("changed") });
    const huge = await packSketch("P: a\n".repeat(1e6));
    expect(await unpackSketch(huge)).toEqual({ problem: expect.stringContaining("larger than 1 MB") });
    expect(await unpackSketch(`2${link.slice(1)}`)).toEqual({ problem: expect.stringContaining("newer") });
  });
});
