/** An export holds only what was chosen: no format has the strings that are planted everywhere else. */
import { readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import Database from "better-sqlite3";
import { beforeEach, describe, expect, it } from "vitest";
import { disposable } from "../../../main/files/with-file.ts";
import { SessionFile } from "../../../main/sessions/file.ts";
import { Sessions } from "../../../main/sessions/sessions.ts";
import type { AddedSlide } from "../../../shared/contract/added-slides.ts";
import { type Annotations, noAnnotations } from "../../../shared/contract/annotations.ts";
import { allFormats } from "../../../shared/formats/export/formats.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { inProcess } from "../../command/in-process.ts";
import { temporaryDir } from "../lab/temporary.ts";
import { marksIn } from "./marks.ts";

let dir: string;
beforeEach(() => void (dir = temporaryDir()));

const lightcone = (words: string) => inProcess(words.split(" "), { cwd: dir });

/** A PNG is the SVG as pixels, and a run cannot be saved as a scenario. */
const formats = Object.keys(allFormats).filter((format) => format !== "png" && format !== "scenario");

function exported(input: string, format: string, flags = ""): string {
  const output = `out.${allFormats[format as keyof typeof allFormats].extension}`;
  const { status, stderr } = lightcone(`export ${input} --force --output ${output} ${flags}`.trim());
  expect(status, `${format} ${flags}: ${stderr}`).toBe(0);
  return join(dir, output);
}

function annotate(name: string, annotationsOf: (file: SessionFile) => Partial<Annotations>): void {
  using file = disposable(SessionFile.open(join(dir, name), true));
  file.annotate({ ...noAnnotations, ...annotationsOf(file) });
}

describe("a recording of an application, from before exports were redacted", () => {
  beforeEach(() => {
    const packed = readFileSync(join(import.meta.dirname, "old/secrets.lightcone.br"));
    writeFileSync(join(dir, "app.lightcone"), brotliDecompressSync(packed));
    annotate("app.lightcone", (file) => {
      const { at } = file.events([file.last])[0]!;
      return { notes: [{ id: "a", at, text: "It logs in with FILEKEYMARK5." }] };
    });
  });

  it("has secrets in its settings, variables, statements and scenario, and a full path", async () => {
    expect(await marksIn(join(dir, "app.lightcone"))).toEqual([
      "DEFAULTTOKENMARK4",
      "FILEKEYMARK5",
      "HOMEMARK",
      "KEYMARK2",
      "SCENARIOPWMARK6",
      "TOKENMARK3",
    ]);
  });

  // It has no client.
  it.each(formats.filter((format) => !["edn", "knossos"].includes(format)))(
    "has none of them as %s",
    async (format) => {
      expect(await marksIn(exported("app.lightcone", format))).toEqual([]);
      expect(await marksIn(exported("app.lightcone", format, "--node app"))).toEqual([]);
    },
  );

  it("keeps the rest, and a scenario that can be read", () => {
    using file = disposable(SessionFile.open(exported("app.lightcone", "session"), true));
    const texts = file.page(0, file.last).map(({ detail }) => detail?.["text"]);
    expect(texts).toContain("config: api_key=*** Authorization: Bearer *** password=***");
    expect(texts).toContain("HSET ann api_key *** access_token ***");
    expect(texts).toContain("connecting with *** and *** from ./app.mjs");
    expect(parseScenario(file.source!.text, "s.yaml").cluster).toMatchObject({
      kind: "./system.yaml",
      settings: { password: "***" },
    });
    expect([file.isChecksumValid, file.annotations.notes[0]!.text]).toEqual([true, "It logs in with ***."]);
  });

  it("has none of them in a lab's copy, which is also its download", async () => {
    using sessions = disposable(new Sessions(temporaryDir(), "0.0.0"));
    const { id, path } = sessions.import(join(dir, "app.lightcone"));
    expect(await marksIn(path)).not.toEqual([]);
    expect(await marksIn(await sessions.export(id, join(dir, "copy")))).toEqual([]);
  });
});

const twoKeys = `name: Two keys
cluster: { nodes: 3 }
rarePaths: false
steps:
  - do: { put: { node: node-1, key: cart, value: EARLIERMARK } }
  - do:
      - put: { node: node-1, key: KEYMARK, value: SALARYMARK }
      - rule: { name: slow, do: delay, by: 5ms, key: KEYMARK }
      - note: STEPMARK
  - do: [{ kill: node-3 }, { restart: node-3 }]
  - after: 2s
    do:
      - delete: { node: node-1, key: KEYMARK }
      - put: { node: node-1, key: cart, value: MILKMARK }
      - get: { node: node-2, key: cart }
  - after: 1s
    do: { put: { node: node-1, key: cart, value: LATERMARK } }
`;

describe("a recording of two keys", () => {
  const name = "run/session.lightcone";
  const all = [
    "CAPTIONMARK",
    "EARLIERMARK",
    "KEYMARK",
    "LATERMARK",
    "MILKMARK",
    "MOMENTMARK",
    "NOTEMARK",
    "SALARYMARK",
    "STEPMARK",
  ];
  beforeEach(() => {
    writeFileSync(join(dir, "two.yaml"), twoKeys);
    expect(lightcone("simulate two.yaml --out run")).toMatchObject({ status: 0 });
  });

  /** Notes on the other key, and one slide of the second write of cart. */
  function addNotesAndSlide(): void {
    annotate(name, (file) => {
      const events = file.page(0, file.last);
      const other = events.findLast(({ key }) => key === "KEYMARK")!;
      const { at: from } = events.find(({ detail }) => detail?.["value"] === "MILKMARK")!;
      const at = from + 500;
      const slide: AddedSlide = {
        id: "a",
        caption: "CAPTIONMARK",
        view: "cluster",
        at,
        subject: { key: "cart", isStrong: false },
      };
      const notes = [
        { id: "a", at: other.at, event: other.id, text: "NOTEMARK" },
        { id: "b", at: from, text: "MOMENTMARK" },
      ];
      return { notes, deck: { title: "", slides: [slide] } };
    });
  }

  it("has only the chosen key in every format", async () => {
    addNotesAndSlide();
    for (const format of formats) {
      const found = await marksIn(exported(name, format, "--key cart"));
      expect(
        found.filter((mark) => !/^(EARLIER|MILK|LATER|CAPTION)MARK$/.test(mark)),
        format,
      ).toEqual([]);
      if (["html", "session", "jsonl", "pdf", "svg", "edn"].includes(format))
        expect(found, format).toContain("MILKMARK");
    }
  });

  it("has only the chosen time, request or node, also in the lab's steps", async () => {
    for (const format of ["html", "session"]) {
      expect(await marksIn(exported(name, format, "--from 2800ms")), format).toEqual(["LATERMARK"]);
      expect(await marksIn(exported(name, format, "--filter key:cart")), format).toEqual([
        "EARLIERMARK",
        "LATERMARK",
        "MILKMARK",
      ]);
      expect(await marksIn(exported(name, format, "--node node-2")), format).not.toContain("STEPMARK");
    }
  });

  it("as a page has what its slide shows, and the rest on request", async () => {
    addNotesAndSlide();
    for (const flags of ["", "--no-membership"])
      expect(await marksIn(exported(name, "html", flags))).toEqual(["CAPTIONMARK", "MILKMARK"]);
    expect(await marksIn(exported(name, "html", "--whole-recording"))).toEqual(all);
    expect(await marksIn(exported(name, "session"))).toEqual(all);
    const refusalOf = (flags: string) => lightcone(`export ${name} ${flags}`).stderr;
    expect(refusalOf("--episodes 0 --output e.html")).toContain("include it (--whole-recording)");
    expect(refusalOf("--whole-recording --output e.pdf")).toContain("only for a web page");
    expect(refusalOf("--whole-recording --key cart --output e.html")).toContain("--key for a part");
  });

  it("loses the notes that were removed, and is private whole or in part", async () => {
    {
      // As earlier releases removed a note, and kept the text of damaged ones.
      using db = disposable(new Database(join(dir, name)));
      const put = db.prepare("INSERT OR REPLACE INTO meta VALUES (?, ?)");
      put.run("annotations-damaged", "DAMAGEDMARK");
      put.run(
        "annotations",
        JSON.stringify({ notes: [{ id: "a", at: 0, text: "REMOVEDMARK ".repeat(80) }] }),
      );
      put.run("annotations", JSON.stringify(noAnnotations));
      db.pragma("user_version = 0");
    }
    expect(await marksIn(join(dir, name))).toEqual(expect.arrayContaining(["DAMAGEDMARK", "REMOVEDMARK"]));
    for (const flags of ["", "--key cart"]) {
      const path = exported(name, "session", flags);
      expect((await marksIn(path)).join()).not.toMatch(/DAMAGED|REMOVED/);
      if (process.platform !== "win32") expect(statSync(path).mode & 0o777).toBe(0o600);
    }
  });
});
