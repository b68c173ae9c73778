/** The licences at the end of exported pages and reports. */
import { join } from "node:path";
import { expect, it } from "vitest";
import { pageOf } from "../../../main/transfer/page-file.ts";
import { tailOf } from "../../../main/transfer/page-frame.ts";
import { writeReportFile } from "../../../main/transfer/report-file.ts";
import { checkModel } from "../../../shared/checks/check-model.ts";
import { historyPage } from "../../../shared/report/history.ts";
import { temporaryDir } from "../lab/temporary.ts";
import { listIn, read, root } from "../licences/contents.ts";
import { rendererDir, stormRecording } from "./recordings.ts";

/** The text of the element, if it holds no markup and ends the page. */
const licencesIn = (page: string): string | undefined =>
  /<template id="licences">\n([^<>]*)<\/template>\n<\/html>\n$/
    .exec(page)?.[1]
    ?.replaceAll(/&#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code)));

const page = (): string => [...pageOf(stormRecording(), {}, rendererDir)].join("");

function report(): string {
  const path = join(temporaryDir(), "report.html");
  const verdict = checkModel("kv", [], { states: 100, isTimeUp: () => false }, {});
  writeReportFile(
    path,
    historyPage({ name: "a", verdict, history: [], faults: [] }, { command: "" }),
    rendererDir,
  );
  return read(path);
}

it.each(Object.entries({ page, report }))(
  "a %s has Lightcone's licence and those of its viewer",
  (_, make) => {
    const licences = licencesIn(make());
    expect(licences).toContain(read(root, "LICENSE"));
    expect(licences).toContain(listIn(rendererDir));
  },
);

it("a licence stays text, letter for letter, whatever markup it has", () => {
  const licences = '<!-- a --> </script></template>\n\t<script type="a"> &amp; &#60; \\n ©\n';
  expect(licencesIn([...tailOf({ parts: [], licences })].join(""))).toBe(licences);
});
