/**
 * Plays what-ifs of the shipped lessons, and prints their links, their headlines, their reasons and what the checks find.
 *
 *     node test/shared/what-ifs/main.ts --lessons 48,49 --match crash:B --sample 5 --png out/what-ifs
 *
 * `--match` is a regular expression for the link. `--each` draws so many from each lesson, and `--sample` so many from
 * all, both by `--seed`. `--stack` adds a second what-if to each, by a click in its changed run.
 * `--checks` names some checks, or "none". `--list` plays nothing. `--quiet` prints only findings.
 *
 * The table of a what-if must equal the difference of its two runs. ./rows reads every kind of row without the
 * product's readers, where possible from the nodes' own state and messages (./node-steps.ts). A new kind of row needs:
 *
 * 1. Its name in `TopicKind`. Its topic has a sentence for the headline, and a short clause, `instead`, for the
 *    lesson's result. It learns what a replica holds only from shared/kinds/store/trace/replicas.
 * 2. A reader in ./rows, named in ./difference.ts.
 * 3. A what-if that changes it, in ./rows.test.ts. That test falsifies each part of the row, and the reader must
 *    notice.
 *
 * ./reasons.ts checks the reason, and ./extent.ts the diagram. What-ifs have no code for single lessons: fix a poor
 * reason where its kind of node reads the decision.
 *
 * `npm test`, `test:sweeps` and `test:long` play 4, 26 and 175 more lessons of random requests, and 2, 24 and 175 more
 * that are staged to reach hints, repairs, rebalancing, broadcasts, beliefs or transactions. A failing one prints its
 * lesson and what-ifs. Of each shipped lesson, `test:sweeps` plays two what-ifs, and `test:long` all and up to ten
 * pairs.
 */
import { parseArgs } from "node:util";
import { checks } from "./checks.ts";
import { lessonFiles, type Offer, offersOf, play, sampleOf, stackedOn } from "./offers.ts";
import { pictureWriter } from "./pictures.ts";

const text = { type: "string" } as const;
const flag = { type: "boolean" } as const;
const { values } = parseArgs({
  options: {
    lessons: text,
    match: text,
    each: text,
    sample: text,
    seed: text,
    checks: text,
    png: text,
    stack: flag,
    list: flag,
    quiet: flag,
  },
});

const seed = Number(values.seed ?? 1);

function chosenOffers(): Offer[] {
  const numbers = values.lessons?.split(",").map(Number);
  const pattern = new RegExp(values.match ?? "");
  const all = lessonFiles()
    .filter((file) => numbers?.includes(Number.parseInt(file)) ?? true)
    .flatMap((file) => {
      const matching = offersOf(file).filter(({ link }) => pattern.test(link));
      return sampleOf(matching, Number(values.each ?? Infinity), seed);
    });
  const singles = sampleOf(all, Number(values.sample ?? Infinity), seed);
  if (values.stack !== true) return singles;
  return singles.flatMap((offer, index) => stackedOn(offer, seed + index) ?? []);
}

const names = values.checks === "none" ? [] : (values.checks?.split(",") ?? Object.keys(checks));
if (names.some((name) => !(name in checks)))
  throw new Error(`The checks are: ${Object.keys(checks).join(", ")}.`);
const writePictures = values.png === undefined ? undefined : await pictureWriter(values.png);

const kindsOfReason: string[] = [];

async function findingsOf(offer: Offer): Promise<string[]> {
  const tried = play(offer);
  const paths = (await writePictures?.(tried)) ?? [];
  const { caption, instead, text: reason } = tried.deck.slides[0]!;
  const kind = tried.reason?.kind ?? "none";
  kindsOfReason.push(kind);
  const lines = [offer.link, [caption, instead].join(" "), `${kind}: ${reason ?? ""}`, ...paths];
  if (values.quiet !== true) console.log(lines.join("\n  "));
  return names.flatMap((name) => checks[name]!(tried));
}

const offers = chosenOffers();
const findings: { link: string; finding: string }[] = [];
for (const offer of offers) {
  if (values.list === true) console.log(offer.link);
  else
    for (const finding of await findingsOf(offer).catch((error: Error) => [`throws: ${error.stack}`]))
      findings.push({ link: offer.link, finding });
}

for (const [rule, found] of Map.groupBy(findings, ({ finding }) => finding.split(":")[0])) {
  const byLink = Map.groupBy(found, ({ link }) => link);
  console.log(`${rule}: ${found.length} in ${byLink.size} what-ifs`);
  for (const [link, [example]] of [...byLink].slice(0, 8)) console.log(`  ${link} ${example!.finding}`);
}
for (const [kind, all] of Map.groupBy(kindsOfReason, (each) => each))
  console.log(`reason "${kind}": ${all.length} what-ifs`);
const failed = new Set(findings.map(({ link }) => link)).size;
const seconds = Math.round(process.cpuUsage().user / 1e6);
console.log(`${offers.length} what-ifs, ${failed} failed, ${seconds} s of processor time`);
process.exitCode = failed === 0 ? 0 : 1;
