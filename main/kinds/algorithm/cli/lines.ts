/** What the commands print about an algorithm: its assumptions, its `console.log`, and the story of a failure. */
import { join } from "node:path";
import type { Printed } from "../../../../shared/guard/types.ts";
import type { RunVerdict } from "../../../../shared/scenario/run.types.ts";
import { assumptionsOf } from "../../../../shared/kinds/algorithm/scenario/default.ts";
import { plural } from "../../../../shared/text/phrases.ts";
import { narrate, type Told } from "../../../../shared/kinds/algorithm/story/narration.ts";
import type { RecordedEvent } from "../../../../shared/trace/event.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { readText } from "../../../files/text.ts";
import { shellWord } from "../../../files/path.ts";
import { runFiles } from "../../../scenario/run-files.ts";
import { readRunFolder } from "../../../scenario/run-folder.ts";
import type { NamedScenario } from "../../../cli/kind-playing.ts";
import { timelineLine } from "../../../cli/report.ts";

const linkWords = {
  fifo: "every message arrives once, in the order of sending",
  unordered: "every message arrives once, in any order",
  lossy: "messages may be lost, duplicated or reordered",
} as const;

/** The assumptions of a default scenario. A scenario from a file has its own faults, so it gets no lines. */
export function aboutAlgorithm({ info, variant, scenario }: NamedScenario): string[] {
  if (info === undefined || variant === undefined) return [];
  const { links, maxDelay, crashes, restarts, traitors } = assumptionsOf(info, variant);
  const { nodes } = scenario.cluster;
  const down = `${crashes >= nodes.length ? "all nodes" : plural(crashes, "node")} may be down at a time`;
  const disk = info.hasDisk && variant.disk !== false ? "with its disk" : "with nothing saved";
  const options = { ...info.options, ...variant.options };
  const rows: [name: keyof typeof variant, text: string | false][] = [
    ["links", `${links}: ${linkWords[links]}`],
    ["maxDelay", maxDelay === null ? "none: messages and nodes may be late by any time" : `${maxDelay} ms`],
    ["crashes", crashes === 0 ? "none" : down],
    ["restarts", crashes > 0 && (restarts ? "a crashed node comes back" : "a crashed node stays down")],
    ["disk", crashes > 0 && restarts && `a node restarts ${disk}`],
    ["traitors", (info.hasTraitor || traitors > 0) && `${traitors}`],
    ["options", Object.keys(options).length > 0 && JSON.stringify(options)],
  ];
  const isIdle = variant.disk === false && (crashes === 0 || !restarts);
  return [
    `${info.name} on ${nodes.length > 10 ? `${nodes.length} nodes` : nodes.join(", ")}, with these assumptions:`,
    ...rows.flatMap(([name, text]) =>
      text === false ? [] : `  ${name.padEnd(8)}  ${text}${name in variant ? " (from --settings)" : ""}`,
    ),
    ...(isIdle ? ['"disk": false changes nothing, because no node restarts.'] : []),
    ...(scenario.expect.length === 0
      ? ['It has no property under "always" or "atEnd", so only a mistake in a handler can be found.']
      : []),
  ];
}

const printedMax = 200;

const msText = (ms: number): string => `${ms.toFixed(0).padStart(5)} ms`;

/** `outside` was printed at the top of the file or by a property. */
export function printedLines(
  file: string,
  events: readonly RecordedEvent[],
  outside: readonly Printed[],
  folder: string,
): string[] {
  const prints = events.filter(({ type, name }) => type === "local" && name === "print");
  const lines = prints.slice(0, printedMax).map(({ at, node, detail }) => {
    const { line, text } = detail as unknown as Printed;
    return `${msText(at - events[0]!.at)}  ${node}  ${file}:${line}: ${text}`;
  });
  const more = `… ${prints.length - printedMax} more: lightcone events ${shellWord(folder)} --filter print`;
  return [
    ...lines,
    ...(prints.length > printedMax ? [more] : []),
    ...outside.map(({ line, text }) => `${file}:${line}: ${text}`),
  ];
}

/** Of a story that is too long for a terminal, so many lines are printed from each end. */
const endLines = 150;

/** The story of the failed run in `folder`. Empty when somebody has deleted or damaged that run. */
export function storyLines(folder: string): string[] {
  let verdict: RunVerdict;
  let events: readonly RecordedEvent[];
  try {
    ({ events } = readRunFolder(folder));
    verdict = JSON.parse(readText(join(folder, runFiles.verdict), { bytesMax: 2 ** 24 })) as RunVerdict;
  } catch {
    return [];
  }
  const broken = verdict.results.find((result) => result.verdict === "violated");
  if (broken === undefined) return [];
  const { lines, unrelated } = narrate(
    EventLog.of(events),
    broken.proof,
    !broken.words.endsWith("at the end"),
  );
  const width = lines.reduce((most, { node }) => Math.max(most, node.length), 0);
  const textOf = ({ ms, node, text, isProof }: Told) =>
    `${isProof ? "*" : " "} ${msText(ms)}  ${node.padEnd(width)}  ${text}`;
  const [head, between, tail] = [
    lines.slice(0, endLines),
    lines.slice(endLines, -endLines),
    lines.slice(endLines).slice(-endLines),
  ];
  const marked = between.filter(({ isProof }) => isProof);
  const more = `… ${plural(between.length - marked.length, "more step")} that the failure may need: see the timeline`;
  return [
    `the minimised run${lines.some(({ isProof }) => isProof) ? " (* marks the steps that broke it)" : ""}:`,
    ...head.map(textOf),
    ...(between.length > marked.length ? [more] : []),
    ...[...marked, ...tail].map(textOf),
    ...(unrelated > 0 ? [`Left out: ${plural(unrelated, "step")} that cannot have led to this.`] : []),
    broken.found,
    timelineLine(folder),
  ];
}
