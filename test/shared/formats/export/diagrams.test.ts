/** What exported diagrams say. Their order is the matter of order.test.ts. */
import { describe, expect, it } from "vitest";
import { diagramOf } from "../../../../shared/formats/export/sequence/diagram.ts";
import { figureOf } from "../../../../shared/formats/export/sequence/figure.ts";
import { crosses } from "../../../../shared/pictures/story/picture/labels.ts";
import { overlaps } from "../../../../shared/pictures/story/picture/shapes.ts";
import { importedMessage } from "../../../../shared/trace/imported.ts";
import { TraceBuilder } from "../../trace/events.ts";
import { lettersOf, read, unspaced } from "./reader.ts";
import { diagramFormats, exported, lesson, partOf, sample, type Session, sessionOf } from "./sessions.ts";

const [lunch, oddKeys] = [lesson("02-reply-before-question"), sample("odd-keys.yaml")];
const siblings = lesson("07-siblings-and-their-repair");

function built(build: (trace: TraceBuilder) => void): Session {
  const trace = new TraceBuilder();
  build(trace);
  return sessionOf(trace.events);
}

const long = built((trace) => {
  for (let count = 0; count < 3_000; count++) trace.local("A", "a step of some length");
});

describe.each([...diagramFormats, "shiviz"] as const)("%s", (format) => {
  const lettersIn = (session: Session) => {
    const text = exported(format, session);
    return format === "shiviz" ? unspaced(text) : lettersOf(read(format, text));
  };

  it("has the texts of broadcasts", () => {
    expect(lettersIn(lunch)).toContain(unspaced("broadcast Lunch at noon?"));
    expect(lettersIn(lunch)).toContain(unspaced("deliver Yes!"));
  });

  it("has the value and the outcome of a request", async () => {
    expect(lettersIn(await partOf(oddKeys, { key: "=1+1" }))).toContain(
      unspaced("write =1+1 = -5: timed out"),
    );
    expect(lettersIn(sample("write-then-read.yaml"))).toContain(unspaced("read k: red"));
  });

  it("has the words of a log as they were written, and once", () => {
    const letters = lettersIn(sample("own-words.log"));
    for (const words of ["Sending order to storefront-2", "Received order from storefront-1"])
      expect(letters.split(unspaced(words))).toHaveLength(2);
    expect(letters).not.toMatch(/(storefront-\d)(to|from)\1|sends|receives/);
  });

  it("has the same words for a part that was exported and imported again", () => {
    const { all } = sample("write-then-read.yaml").history;
    expect(lettersIn(sessionOf(all.filter(({ key }) => key === "k")))).toContain(
      unspaced("write k = red: ok"),
    );
  });

  it("tells a belief as the window does", () => {
    const session = built((trace) => {
      trace.lab("note", { text: "It begins." });
      trace.local("A", "member", {
        op: "membership",
        detail: { about: "B", status: "dead", incarnation: 1 },
      });
    });
    expect(lettersIn(session)).toMatch(/B\w*dead/);
    expect(lettersIn(session)).not.toContain("member");
  });
});

describe.each(diagramFormats)("a diagram for %s", (format) => {
  const lettersIn = (session: Session) => lettersOf(read(format, exported(format, session)));

  it("has the captions and faults of a lesson, and names the cluster's start instead of drawing it", () => {
    const letters = lettersIn(lunch);
    for (const words of [
      "Step 2: B replies to everybody.",
      "rule: hold BROADCAST from A to C",
      "s start and upkeep (50 events)",
    ])
      expect(letters).toContain(unspaced(words));
    expect(letters).not.toMatch(/move|handover/i);
  });

  it("tells the outcome of a write below its storing, also when both are one step", () => {
    expect(lettersIn(siblings)).toContain(unspaced("write cart = milk stores milk write cart = milk: ok"));
  });

  it("marks the restart of a host in a log", () => {
    expect(lettersIn(sample("restarted-host.log"))).toContain(
      unspaced("(after a restart) Initialization Complete"),
    );
  });

  it("says which part it shows", async () => {
    expect(lettersIn(await partOf(oddKeys, { key: "=1+1" }))).toContain(
      unspaced("Only a part of the session is shown: key =1+1."),
    );
  });

  it("says in the picture and to the person who exports how much was cut off", () => {
    const warnings: string[] = [];
    const text = exported(format, long, warnings);
    const letters = lettersOf(read(format, text));
    const missing = (3_001 - letters.split("astepofsomelength").length).toLocaleString("en");
    expect(letters).toContain(unspaced(`The diagram is cut here: ${missing} more events do not fit.`));
    expect(warnings[0]).toContain(`${missing} more events do not fit`);
    if (format === "mermaid") expect(text.length).toBeLessThanOrEqual(50_000);
  });
});

describe("a sequence diagram", () => {
  it("has one plain arrow for a message that arrives at once", () => {
    const session = built((trace) => {
      trace.send("A", "B", `${importedMessage}1`, { name: "m1" });
      trace.receive("B", `${importedMessage}1`);
    });
    expect(exported("mermaid", session)).toMatch(/as B\n {2}n0->>n1: m1\n$/);
  });

  it("marks the send of a message that crosses another", () => {
    expect(exported("mermaid", sample("crossing-writes.jsonl"))).toContain(
      [
        "Note over n1: (1) sends to ann:<br/>WRITE blue",
        "n0->>n1: WRITE red",
        "n1-->>n0: (1) WRITE blue",
      ].join("\n  "),
    );
  });

  it("has a lost message once, where it was sent", () => {
    const session = built((trace) => {
      trace.send("A", "B", "m1", { name: "m1" });
      trace.local("A", "e1");
      trace.lost("m1", "loss");
      trace.local("B", "e2");
    });
    expect(exported("mermaid", session)).toMatch(
      /as B\n {2}n0-xn1: m1 \(lost: the link drops a share<br\/>of its messages\)\n {2}Note over n0: e1\n {2}Note over n1: e2\n$/,
    );
  });

  it("ends the bar of a span behind its answer", () => {
    expect(exported("mermaid", sample("two-spans.otlp.json"))).toMatch(
      /n1->>n0: answer\n {2}deactivate n1\n/,
    );
  });

  it("has pages when it is longer than PlantUML's picture", () => {
    const warnings: string[] = [];
    expect(exported("plantuml", long, warnings)).toMatch(
      /== continued on page 2 ==\n {2}newpage .*page 2 of \d/,
    );
    expect(warnings[1]).toMatch(/The diagram has \d pages/);
  });
});

describe("a figure in TikZ", () => {
  it("prints Latin letters, and warns of those that pdfLaTeX lacks", () => {
    const warnings: string[] = [];
    expect(exported("tikz", oddKeys, warnings)).toContain(String.raw`\L{}\'{o}d\'{z}`);
    expect(warnings.at(-1)).toContain("pdfLaTeX lacks some of the letters");
  });

  it("tells long names apart that begin alike", () => {
    const names = ["x2x4z", "q8r5t"].map((end) => `checkoutservice7d9f8b6c5canary${end}`);
    const reading = read(
      "tikz",
      exported(
        "tikz",
        built((trace) => names.map((name) => trace.local(name, "Start"))),
      ),
    );
    expect(new Set(reading.lanes).size).toBe(2);
    for (const name of names) expect(lettersOf(reading)).toContain(name);
  });

  it.each([
    ["a lesson", lunch],
    ["long keys", oddKeys],
  ])("has no label on an arrow or on another label, with %s", (_, session) => {
    const { placed } = figureOf(diagramOf({ ...session, warn: () => {} }, 300));
    const boxes = placed.flatMap(({ label }) => label?.box ?? []);
    const arrows = placed.flatMap(({ from, at }) => (from === null ? [] : [[from, at] as const]));
    expect(Math.min(boxes.length, arrows.length)).toBeGreaterThan(3);
    expect(boxes.filter((box) => arrows.some((arrow) => crosses(arrow, box)))).toEqual([]);
    expect(boxes.filter((box) => boxes.some((other) => other !== box && overlaps(box, other)))).toEqual([]);
  });
});

it("names a message in ShiViz by the value that it carries", () => {
  const log = exported("shiviz", sample("write-then-read.yaml"));
  expect(log).toMatch(/^sends “replicate red” to B$/m);
  expect(log).toMatch(/^receives “has red” from \w$/m);
});

it("writes markup as text in PlantUML and TikZ", () => {
  const session = built((trace) => trace.local("A", "\\input{x} %date() <b>**50%\n!include y"));
  expect(
    / : (.*)\n@enduml/.exec(exported("plantuml", session))![1]!.replaceAll(/<U\+\w{4}>|\\n|\s/g, ""),
  ).toBe("inputxdate()b50includey");
  expect(exported("tikz", session)).toContain(String.raw`{$\backslash$input$\{$x$\}$ \%date()`);
});
