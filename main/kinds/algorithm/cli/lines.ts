/** What the commands print about an algorithm: its assumptions and its `console.log`. */
import type { Printed } from "../../../../shared/guard/types.ts";
import { assumptionsOf } from "../../../../shared/kinds/algorithm/scenario/default.ts";
import { plural } from "../../../../shared/text/phrases.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { shellWord } from "../../../files/path.ts";
import type { NamedScenario } from "../../../cli/kind-playing.ts";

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
    ["maxDelay", maxDelay === null ? "none: messages and nodes may be arbitrarily slow" : `${maxDelay} ms`],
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
