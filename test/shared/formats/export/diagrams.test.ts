/** What exported diagrams say. Their order is the matter of order.test.ts. */
import { describe, expect, it } from "vitest";
import { importedMessage } from "../../../../shared/trace/imported/imported.ts";
import { readDiagram, tikzPages } from "../../pictures/handouts/reader.ts";
import { TraceBuilder } from "../../trace/events.ts";
import { lettersOf, unspaced } from "./reader.ts";
import {
  diagramFormats,
  exported,
  lesson,
  partOf,
  sample,
  sequenceFormats,
  type Session,
  sessionOf,
} from "./sessions.ts";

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
    return format === "shiviz" ? unspaced(text) : lettersOf(format, text);
  };

  it("has the texts of broadcasts", () => {
    expect(lettersIn(lunch)).toContain(unspaced("broadcast Lunch at noon?"));
    expect(lettersIn(lunch)).toContain(unspaced("deliver Yes!"));
  });

  it("has the value and the outcome of a request", async () => {
    // A picture of one key names that key in its legend.
    const [write, read] = format === "tikz" ? ["write", "read"] : ["write =1+1 =", "read k"];
    expect(lettersIn(await partOf(oddKeys, { key: "=1+1" }))).toContain(unspaced(`${write} -5: timed out`));
    expect(lettersIn(sample("write-then-read.yaml"))).toContain(unspaced(`${read}: red`));
  });

  it("has the words of a log as they were written, and once", () => {
    const letters = lettersIn(sample("own-words.log"));
    for (const words of ["Sending order to storefront-2", "Received order from storefront-1"])
      expect(letters.split(unspaced(words))).toHaveLength(2);
    expect(letters).not.toMatch(/(storefront-\d)(to|from)\1|sends|receives/);
  });

  it("has the same words for a part that was exported and imported again", () => {
    const { all } = sample("write-then-read.yaml").eventLog;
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
  const lettersIn = (session: Session) => lettersOf(format, exported(format, session));

  it("has the captions and faults of a lesson, and names the cluster's start instead of drawing it", () => {
    const letters = lettersIn(lunch);
    for (const words of [
      `${format === "tikz" ? "(b)" : "Step 2:"} B replies to everybody.`,
      "rule: hold every BROADCAST from A to C",
      "s start and maintenance (50 events)",
    ])
      expect(letters).toContain(unspaced(words));
    expect(letters).not.toMatch(/move|handover/i);
  });

  it("marks the restart of a host in a log", () => {
    expect(lettersIn(sample("restarted-host.log"))).toContain(
      unspaced(format === "tikz" ? "after a restart" : "(after a restart) Initialization Complete"),
    );
  });

  it("says which part it shows", async () => {
    expect(lettersIn(await partOf(oddKeys, { key: "=1+1" }))).toContain(
      unspaced("Only a part of the recording is shown: key =1+1."),
    );
  });

  it("says in the picture and to the person who exports how much was cut off", () => {
    const warnings: string[] = [];
    const text = exported(format, long, warnings);
    const letters = lettersOf(format, text);
    const missing = (3_001 - letters.split("astepofsomelength").length).toLocaleString("en");
    expect(letters).toContain(unspaced(`The diagram is truncated here: ${missing} more events do not fit.`));
    expect(warnings[0]).toContain(`${missing} more events do not fit`);
    if (format === "mermaid") expect(text.length).toBeLessThanOrEqual(50_000);
  });
});

describe("a sequence diagram", () => {
  it.each(sequenceFormats)(
    "in %s has the outcome of a write below its storing, also in one step",
    (format) => {
      expect(lettersOf(format, exported(format, siblings))).toContain(
        unspaced("write cart = milk stores milk write cart = milk: ok"),
      );
    },
  );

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
  it("warns when a row with long footnotes is scaled down to a page", () => {
    const trace = new TraceBuilder();
    for (let index = 0; index < 12; index++)
      trace.local(`node-${index}`, "A long line of a log. ".repeat(27));
    const warnings: string[] = [];
    expect(exported("tikz", sessionOf(trace.events), warnings)).toMatch(
      /pictureWidth\{(\d\.|10\.|11\.[0-8])/,
    );
    expect(warnings).toContainEqual(expect.stringContaining("A row is higher than a page"));
  });

  it("prints Latin letters, and warns of those that pdfLaTeX lacks", () => {
    const warnings: string[] = [];
    expect(exported("tikz", oddKeys, warnings)).toContain(String.raw`\L{}\'{o}d\'{z}`);
    expect(warnings.at(-1)).toContain("pdfLaTeX lacks some of the letters");
  });

  it("does not ask for a bold font that a plain LaTeX cannot make", () => {
    const session = built((trace) => trace.local("A", "Đorđe"));
    expect(exported("tikz", session)).toContain(String.raw`{\fontencoding{T1}\mdseries\selectfont\DJ}`);
  });

  it("tells long names apart that begin alike", () => {
    const names = ["x2x4z", "q8r5t"].map((end) => `checkoutservice7d9f8b6c5canary${end}`);
    const session = built((trace) => names.map((name) => trace.local(name, "Start")));
    for (const name of names) expect(lettersOf("tikz", exported("tikz", session))).toContain(name);
  });

  it("says what the nodes store of the keys that the lanes do not show", () => {
    expect(lettersOf("tikz", exported("tikz", oddKeys))).toContain(unspaced("A: stores =1+1 = -5"));
  });

  it("has all the words of a log, also where they are too many for a label", () => {
    const line = "The order was refused, because the warehouse has not answered within three seconds";
    const session = built((trace) => trace.local("A", line));
    expect(lettersOf("tikz", exported("tikz", session))).toContain(unspaced(`(a) A: ${line}`));
  });

  it("has 300 steps at most", () => {
    expect(lettersOf("tikz", exported("tikz", long)).match(/astepofsomelength/g)).toHaveLength(300);
  });

  it("does not take the vote of an algorithm for an election of Raft", () => {
    expect(exported("tikz", lesson("35-two-phase-commit"))).not.toContain("}asks for votes}");
  });

  it.each([
    ["a lesson", lunch],
    ["long keys", oddKeys],
  ])("has no label on a sign or on another label, with %s", (_, session) => {
    const { messages, flaws } = readDiagram(tikzPages(exported("tikz", session)), session.eventLog.lanes);
    expect(messages.length).toBeGreaterThan(3);
    expect(flaws).toEqual([]);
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
  expect(exported("tikz", session)).toContain(String.raw`}$\backslash$input$\{$x$\}$ \%date()`);
});
