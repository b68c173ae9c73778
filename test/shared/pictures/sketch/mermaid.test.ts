/** A `sequenceDiagram` of Mermaid is pasted as it is. */
import { describe, expect, it } from "vitest";
import { writers } from "../../../../shared/formats/export/writers.ts";
import { runOf } from "../../../../shared/pictures/slides/sketch/diagram.ts";
import { Causality } from "../../../../shared/trace/order/causality.ts";
import type { EventLog } from "../../../../shared/trace/event-log.ts";
import { played } from "../../explain/causes/played.ts";
import { named, outline, problems, sketchOf, withBreaks } from "./sketches.ts";

const mermaid = (...lines: string[]) => ["sequenceDiagram", ...lines].join("\n    ");

const exported = (eventLog: EventLog): string =>
  [
    ...writers.mermaid({
      name: "",
      eventLog,
      causality: new Causality(eventLog),
      isWanted: ({ op }) => op !== "membership",
      warn: () => {},
    }),
  ].join("");

function breaksOf(text: string) {
  const { lanes, items } = sketchOf(text);
  return [...lanes, ...items].map(({ lines }) => lines);
}

describe("Mermaid", () => {
  it.each(String.raw`-> --> ->> -->> -) --) ->>+ -->>- -|\ --|/ -\\ --// ()->>()`.split(" "))(
    "sends with %s",
    (arrow) => {
      expect(outline(mermaid(`node-1${arrow}B: hi`))).toEqual(["node-1 send hi to B", "B receive hi"]);
    },
  );

  it.each(String.raw`/|- \|-- //- \\--`.split(" "))("sends from right to left with %s", (arrow) => {
    expect(outline(mermaid(`B${arrow}A: hi`))).toEqual(["A send hi to B", "B receive hi"]);
  });

  it.each(["-x", "--x", " -x "])("loses a message with %j", (arrow) => {
    expect(outline(mermaid(`A${arrow}B: hi`))).toEqual(["A send hi to B (lost)"]);
  });

  it("is read with its fence, its settings and everything that only changes the look", () => {
    const body = mermaid(
      "autonumber",
      "accDescr {",
      "  A shop",
      "}",
      "box Purple The shop",
      "actor C as The<br/>customer",
      'participant D@{ "type": "database" } as Orders',
      "end",
      "link D: Dashboard @ https://example.org",
      "rect rgb(0, 0, 255)",
      "C->>+D: buy #35;1#59; now; D->>D: think...",
      "activate D",
      "end",
      "Note right of D: stores it",
      "Note over C,D: All is well",
      "create participant M",
      "D--)M: Loading...",
    );
    const text = [
      "```mermaid",
      "---",
      "title: A shop",
      "config:",
      "  theme: dark",
      "---",
      "%%{init: {",
      '  "wrap": true',
      "}}%%",
      body,
      "```",
    ].join("\n");
    expect(problems(text)).toEqual([]);
    expect(outline(text)).toEqual([
      "The customer send buy #1; now to Orders",
      "Orders receive buy #1; now",
      "Orders think…",
      "Orders stores it",
      "Orders send Loading… to M",
      "M receive Loading…",
    ]);
    expect(sketchOf(text)).toMatchObject({ title: "A shop", captions: [{ text: "All is well" }] });
  });

  it("says at its line what has no meaning here, and draws the messages", () => {
    const text = mermaid(
      "loop Every minute",
      "A->>B: ping",
      "end",
      "alt is sick",
      "B->>A: no",
      "else",
      "B->>A: yes",
      "end",
      "destroy B",
      "A<<->>B: bye",
    );
    expect(problems(text).map((each) => each.split(".")[0])).toEqual([
      '2 warning: "loop" has no meaning here',
      '5 warning: "alt" has no meaning here',
      '10 warning: "destroy" is skipped',
      "11 warning: An arrow with two heads is drawn as two messages, one after the other",
    ]);
    expect(outline(text).filter((each) => each.includes("send"))).toHaveLength(5);
  });

  it("can be continued in the notation of sketches", () => {
    const text = mermaid(
      "participant A as Alice",
      "A->>B: m ...",
      "B: b",
      "... m",
      "ask: Is send m at Alice before b?",
    );
    expect(outline(text)).toEqual(["Alice send m to B", "B b", "B receive m"]);
    expect(sketchOf(text).question?.topic.kind).toBe("order");
  });

  it("brings an exported sketch back with its names", () => {
    const text = "lanes: Zoë; <b>, 节点\n节点: 50% #1\n节点 -> Zoë; <b>: a; b<br>\nZoë; <b> -x 节点: m";
    expect(outline(exported(runOf(sketchOf(text)).eventLog))).toEqual(outline(text));
  });

  it("keeps line breaks through an export, and when the ends get names", () => {
    expect(breaksOf(withBreaks).filter(Boolean)).toHaveLength(6);
    expect(breaksOf(exported(runOf(sketchOf(withBreaks)).eventLog))).toEqual(breaksOf(withBreaks));
    expect(breaksOf(named(withBreaks))).toEqual(breaksOf(withBreaks));
  });

  it("knows a name with a line break by its words", () => {
    const text = mermaid("A->>B: a<br>b ...", "B: c", "... a b", "cut: receive a b");
    expect(outline(text)).toEqual(["A send a b to B", "B c", "B receive a b"]);
  });

  it("brings messages that cross back in their order", () => {
    const text = "P -> Q: red ...\nQ -> P: blue ...\n... red\n... blue";
    expect(outline(exported(runOf(sketchOf(text)).eventLog))).toEqual([
      "Q send (1) blue to P",
      "P send red to Q",
      "Q receive red",
      "P receive (1) blue",
    ]);
  });

  it("reads the export of a lesson, with each of its messages", () => {
    const text = exported(played("12-quorum-not-linearizable").eventLog);
    expect(problems(text).filter((each) => each.includes("error"))).toEqual([]);
    expect(sketchOf(text).items.filter(({ kind }) => kind === "receive")).toHaveLength(
      text.match(/->>/g)!.length,
    );
  });
});
