/**
 * Some things are done in one place only, because doing them elsewhere is how they go wrong: a text that is read
 * without looking at how it is saved is garbled in silence, and one that is printed as it is steers the terminal.
 */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";

const root = join(import.meta.dirname, "..", "..");
const sources = globSync(["main/**/*.ts", "renderer/**/*.{ts,tsx}", "shared/**/*.ts"], { cwd: root }).map(
  (file) => file.replaceAll("\\", "/"),
);

interface Way {
  readonly what: string;
  readonly pattern: RegExp;
  readonly instead: string;
  /** Where it may stand, and why there. */
  readonly except: Readonly<Record<string, string>>;
}

/** The usual names of texts for people. A text under another name is not noticed. */
const prose = String.raw`\b(message|messageOf\(\w+\)|error|summary|title|label|sentence|reason|found|headline|note)`;
const matchesProse = [
  String.raw`${prose}[?!]?\.(startsWith|endsWith|includes)\(("[^"]*|\x60[^\x60]*)[a-z] `,
  String.raw`(\w|[a-z]{2}[^/\n]*/[a-z]*)\.(test|exec)\(([\w?]+\.)*${prose}\)`,
  String.raw`\b(summary|title|label|sentence|headline) [!=]== "[A-Z]`,
  // A placeholder; one text at the start of another, unless it is only cut off; a text that is split at a word.
  String.raw`[!=]== "an? [a-z]+"`,
  String.raw`\b(found|sentence|headline|summary)\.startsWith\((?![^]{0,200}\.slice\()`,
  String.raw`\b(text|found|sentence|headline|summary|message)[?!]?\.split\(" [a-z]`,
];

const ways: readonly Way[] = [
  {
    what: "decides by the words of a message, title or label",
    pattern: new RegExp(matchesProse.join("|")),
    instead: "a typed field, which is set where the words are chosen",
    except: {
      "shared/trace/upgrade.ts": "the place for recordings of earlier releases",
      "shared/explain/failure.ts": "a report without the index of its result has only its text",
      "shared/checks/own/invariants.ts": "messages of a user's check",
      "shared/guard/guard.ts": "errors of the JavaScript engine",
      "shared/text/settings/document.ts": "errors of the YAML parser",
      "shared/text/settings/shape.ts": "zod passes on nothing but a schema's message",
      "main/scenario/failure/masks.ts":
        "it compares the sentences of failures that have no `way` with each other",
    },
  },
  {
    what: "writes to the terminal",
    pattern: /\b(stdout|stderr)\.write\(|\bconsole\.\w+\(/,
    instead: "main/terminal",
    except: {
      "main/terminal/": "the place for it",
      "main/electron/command.ts": "it shares no module with the other programs",
      "main/library/test/lab-process.ts": "it runs in a test runner, which shows the console with its test",
    },
  },
  {
    what: "reads a file as UTF-8 without looking",
    pattern:
      /readFile(Sync)?\([^;]*["']utf-?8["']|createReadStream\([^;]*["']utf-?8["']|new TextDecoder\(|readFile(Sync)?\([^;]*\)\.toString\(/,
    instead: "main/files/text.ts or shared/text/decode.ts",
    except: {
      "shared/text/decode.ts": "the place for it",
      "main/scenario/run-files.ts": "a file that the product wrote",
      "main/hunt/hunt-folder.ts": "a file that the product wrote",
      "main/storage/log-directory.ts": "a file that the product wrote",
      "main/electron/licences.ts": "files of the project",
      "main/manual/chapter.ts": "files of the project",
      "main/transfer/viewer.ts": "files of the build",
      "main/electron/locate.ts": "files of the package electron",
      "main/lab/processes/process-host.ts": "a file of the system",
      "main/licences/list.ts": "files of the project and of its packages",
      "main/site/plugins.ts": "a file of the project",
      "renderer/site/packing.ts": "texts that the product packed",
    },
  },
  {
    what: "makes a file's name out of a text",
    pattern: /\.replace(All)?\(\/\[\^[^\n]*["'][_-]["']|\.name\}\.\w/,
    instead: "fileNameOf of shared/text/escape.ts",
    except: { "shared/text/escape.ts": "the place for it" },
  },
  {
    what: "puts text into the page as HTML",
    pattern: /dangerouslySetInnerHTML|\.(inner|outer)HTML\b|insertAdjacentHTML|document\.write\(/,
    instead: "React, which puts text there as text",
    except: {},
  },
];

describe.each(ways)("whoever $what", ({ pattern, instead, except }) => {
  it(`uses ${instead}`, () => {
    const found = sources
      .filter((file) => !Object.keys(except).some((place) => file.startsWith(place)))
      .filter((file) => pattern.test(readFileSync(join(root, file), "utf8")));
    expect(found).toEqual([]);
  });

  it("has no exception that is not needed", () => {
    for (const place of Object.keys(except)) {
      const files = sources.filter((file) => file.startsWith(place));
      const needs = files.some((file) => pattern.test(readFileSync(join(root, file), "utf8")));
      expect(needs, place).toBe(true);
    }
  });
});
