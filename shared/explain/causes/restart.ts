/** Explains how a node recovered, in stages: its log and its clock, and then those that its kind adds. */
import type { VectorClock } from "../../clock/vector-clock.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { type DetailOf, detailOf, isLab } from "../../events/typed.ts";
import { explainerOf } from "../../kinds/questions.ts";
import { listed } from "../../text/listed.ts";
import { counted, withCommas } from "../../text/phrases.ts";
import { duration } from "../../text/time.ts";
import type { Compared } from "../../trace/decisions/decision.ts";
import { clockWords } from "../../trace/diagram/names.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { hasDiagramClock } from "../../trace/diagram/clocks.ts";
import { exitOf } from "../../trace/faults/processes.ts";
import {
  hasRepairedClock,
  meetsNewProcess,
  type Restart,
  restartOf,
  type UnfinishedStart,
} from "../../trace/faults/restarts.ts";
import { remark, type Sentence } from "../claims/sentence.ts";
import { type Draft, type DraftStage, type Inquiry, reporting } from "../explanation.ts";
import { diskFaultAt, eventOf } from "./acts.ts";
import type { Question, RestartParts } from "./question.ts";

type Recovered = DetailOf<"recovered">;

export function restartQuestions(inquiry: Inquiry, event: RecordedEvent): Question<Draft>[] {
  const restart = restartOf(inquiry.eventLog, event, inquiry.until);
  if (restart === null) return unrecordedStartQuestions(inquiry, event);
  const explain = () =>
    restart.start ? explainRestart(inquiry, restart) : explainUnfinished(inquiry, restart);
  return [{ kind: "recovery", event, explain }];
}

/** The lab connects to a node of a joined cluster after its start, and so has no event of that. */
function unrecordedStartQuestions(inquiry: Inquiry, event: RecordedEvent): Question<Draft>[] {
  if (!meetsNewProcess(inquiry.eventLog, event)) return [];
  const { node = "the node" } = detailOf(event, "connected");
  const words = `${node} had started before the lab connected to it, so the recording lacks its log replay and the clock that it loaded.`;
  const explain = (): Draft => ({
    question: `How did ${node} recover?`,
    answer: [reporting(words, event)],
    sentences: [inquiry.tell(event)],
  });
  return [{ kind: "recovery", event, explain }];
}

function causesOf(eventLog: EventLog, { ended, harms, order }: Restart | UnfinishedStart): RecordedEvent[] {
  return [(ended && eventOf(eventLog, ended.event)) ?? [], harms, order ?? []].flat();
}

function explainUnfinished(inquiry: Inquiry, attempt: UnfinishedStart): Draft {
  const [{ eventLog }, { node, order, exit, failure }] = [inquiry, attempt];
  const events = causesOf(eventLog, attempt);
  const progress =
    (eventLog.wholeTo ?? Infinity) < inquiry.until
      ? `The start of ${node} is in events that are not loaded.`
      : `${node} is starting, and has not reported what it found on its disk yet.`;
  if (exit === undefined)
    return {
      question: `How does ${node} recover?`,
      answer: [reporting(progress, order)],
      sentences: inquiry.inTime(events.map((event) => inquiry.tell(event))),
    };
  const hasFailed = exitOf(exit)?.status === "failed";
  const reason = failure === undefined ? [] : [reporting(`The error: ${failure}`, exit)];
  const full = diskFaultAt(eventLog, node, exit, ["full"]);
  const harms = [...describeHarms(attempt), ...(full ? [reporting("Its disk was full.", full)] : [])];
  return {
    question: `Why did ${node} not start?`,
    answer: hasFailed
      ? [
          reporting(`The new process of ${node} ended with an error before it was ready.`, exit),
          ...harms,
          ...reason,
        ]
      : [reporting(`The new process of ${node} was ended before it was ready.`, exit)],
    sentences: inquiry.inTime([...events, full ?? [], exit].flat().map((event) => inquiry.tell(event))),
  };
}

function explainRestart(inquiry: Inquiry, restart: Restart): Draft {
  const { eventLog } = inquiry;
  const own: RestartParts = explainerOf(eventLog).explainRestart?.(inquiry, restart) ?? {
    clock: [],
    stages: [],
    events: [],
  };
  const [disk, clock] = [
    diskStage(restart, describeRestored(restart, own.keyNoun)),
    clockStage(eventLog, restart),
  ];
  const events = [...causesOf(eventLog, restart), restart.start, ...own.events];
  return {
    question: `How did ${restart.node} recover?`,
    answer: [],
    stages: [
      disk,
      {
        ...clock,
        sentences: [...clock.sentences, ...own.clock],
        ...(own.clockLesson && { lesson: own.clockLesson }),
      },
      ...own.stages,
    ],
    sentences: inquiry.inTime(events.map((event) => inquiry.tell(event))),
  };
}

/** An algorithm has a state and no keys, so only a kind with a noun for them says that it has none. */
function describeRestored({ start }: Restart, keyNoun: string | undefined): Sentence[] {
  const { keys } = detailOf(start, "start");
  if (keys === undefined || (keys === 0 && keyNoun === undefined)) return [];
  const count = keys === 0 ? `No ${keyNoun}` : counted(keys, keyNoun ?? "key");
  return [reporting(`${count} ${keys > 1 ? "were" : "was"} restored.`, start)];
}

function describeHarm(act: RecordedEvent): string {
  if (isLab(act, "wipe")) return "Its disk had been wiped.";
  if (isLab(act, "old-disk")) return "Its disk had been replaced by an older copy.";
  return detailOf(act, "disk")["power-cut"] ? "It had lost power." : "The lab had damaged its files.";
}

/** What a wipe or an old copy has replaced does not matter any more. */
function describeHarms({ harms }: Restart | UnfinishedStart): Sentence[] {
  const replaced = harms.findLastIndex((act) => isLab(act, "wipe", "old-disk"));
  const effective = harms.slice(Math.max(0, replaced));
  return [...new Map(effective.map((act) => [describeHarm(act), act]))].map(([words, act]) =>
    reporting(words, act),
  );
}

const isWiped = ({ harms }: Restart): boolean =>
  harms.findLast((act) => isLab(act, "wipe", "old-disk"))?.name === "wipe";

function diskStage(restart: Restart, restored: readonly Sentence[]): DraftStage {
  const { start, recovered, isTorn } = restart;
  const facts = detailOf(recovered, "recovered");
  const { replay, damage, lines = [] } = facts;
  const harms = describeHarms(restart);
  const stage = (title: string, isTrouble: boolean, words: readonly string[]): DraftStage => ({
    title,
    isTrouble,
    sentences: [...harms, ...words.map((each) => reporting(each, recovered ?? start)), ...restored],
  });
  if (isWiped(restart)) return stage("Found an empty disk", true, []);
  if (replay?.log === "memory" && replay.snapshot === undefined)
    return stage("Found no log", true, ["Its log is kept in memory, and ended with the process."]);
  const findings = [
    ...describeDamage(facts),
    ...(isTorn ? ["Its last write was torn, and was dropped. It had never been acknowledged."] : []),
  ];
  const isDamaged = damage !== undefined || replay?.isDatabaseDamaged === true;
  if (replay !== undefined) {
    const read = `${describeReplay(replay)} in ${duration(facts.ms ?? 0)}${findings.length === 0 ? ", no damage" : ""}.`;
    return stage(isDamaged ? "Replayed a damaged log" : "Replayed its log", isDamaged, [read, ...findings]);
  }
  // Earlier releases have recorded only sentences. A simulated disk has rows, and no log.
  const words =
    findings.length > 0 ? findings : lines.map((line) => (line.endsWith(".") ? line : `It ${line}.`));
  const isSilent = harms.length + words.length + restored.length === 0;
  return stage(
    isDamaged ? "Read a damaged disk" : "Read its disk",
    isDamaged,
    isSilent ? ["It continues with its stored data."] : words,
  );
}

function describeReplay({ transactions = 0, snapshot }: NonNullable<Recovered["replay"]>): string {
  const replayed = counted(transactions, "transaction");
  if (snapshot === undefined) return replayed;
  return `The snapshot at transaction ${withCommas(snapshot.position ?? 0)} (${counted(snapshot.rows ?? 0, "row")}) and ${replayed} after it,`;
}

const remedies = {
  rebuild:
    "Recovery mode rebuild: it does not serve its intact rows until it has resynced from the other replicas.",
  truncate: "Recovery mode truncate: it kept only what was written before the damage.",
  salvage: "Recovery mode salvage: it kept everything that was intact.",
};

function describeDamage({ replay, damage }: Recovered): string[] {
  const { mode, lost, discarded = 0, values } = damage ?? {};
  const ranges = (lost ?? []).map(({ first = 0, last = null }) =>
    last === null ? `from ${withCommas(first)} on` : [...new Set([first, last])].map(withCommas).join(" to "),
  );
  const isOne = lost?.length === 1 && lost[0]!.first === lost[0]!.last;
  const { damagedSnapshots = 0, isDatabaseDamaged } = replay ?? {};
  return [
    isDatabaseDamaged && "node.db was damaged, and was replaced by a copy of its readable data.",
    damagedSnapshots > 0 && `It skipped ${counted(damagedSnapshots, "damaged snapshot")}.`,
    values !== undefined && `It found ${counted(values, "damaged value")}.`,
    lost?.length === 0 && "No transaction was lost to the damage.",
    ranges.length > 0 && `${isOne ? "Transaction" : "Transactions"} ${listed(ranges)} could not be read.`,
    mode !== undefined && lost?.length !== 0 && remedies[mode],
    discarded > 0 && `It discarded ${counted(discarded, "intact transaction")} after the damage.`,
  ].filter((words) => typeof words === "string");
}

const clockStores: Readonly<Record<string, string>> = { sqlite: "SQLite", file: "its clock file" };
const repairs = {
  damaged: "The stored clock was damaged, so it took the newest clock that it could find, and skipped ahead.",
  outdated: "The stored clock was older than its other files, so it took the newer one.",
  moved: "It loaded its clock from its previous clock store.",
};
const untilRaised = "until a message with a higher entry arrives";

function clockStage(eventLog: EventLog, restart: Restart): DraftStage {
  const { node, start, recovered, clocks } = restart;
  const { loaded, highest } = clocks;
  const table = clockTable(eventLog, restart);
  if (loaded === null) {
    const isInMemory = detailOf(start, "start").clockStore === "memory";
    const why = isInMemory
      ? "Its clock store is in memory"
      : isWiped(restart)
        ? "Its clock was on the wiped disk"
        : "Its clock store had no clock";
    const reuse =
      highest > 0
        ? [remark(`It had reached ${withCommas(highest)}, so it reuses timestamps ${untilRaised}.`)]
        : [];
    const sentences = [reporting(`${why}, so its own entry starts again at 1.`, start), ...reuse];
    if (hasDiagramClock(eventLog)) sentences.push(remark("The diagram clock counts on."));
    return { title: "Lost its vector clock", isTrouble: true, sentences, table };
  }
  const { clockRepair } = detailOf(recovered, "recovered");
  const own = loaded[node] ?? 0;
  const isBehind = own < highest;
  const continues = `Its own entry continues after ${withCommas(own)}`;
  const words = isBehind
    ? `${continues}, but had reached ${withCommas(highest)}. So it reuses timestamps ${untilRaised}.`
    : `${continues}${clocks.before === null ? "" : ", so no timestamp is used twice"}.`;
  const isRepaired = hasRepairedClock(recovered);
  return {
    title: isBehind
      ? "Restored an outdated vector clock"
      : `${isRepaired ? "Repaired" : "Restored"} its vector clock`,
    isTrouble: isBehind || isRepaired,
    sentences: [
      ...(clockRepair ? [reporting(repairs[clockRepair], recovered!)] : []),
      reporting(words, start),
    ],
    table,
  };
}

function clockTable(eventLog: EventLog, { node, start, recovered, ended, clocks }: Restart): Compared {
  const { before, loaded } = clocks;
  const store = clockStores[detailOf(start, "start").clockStore ?? ""] ?? "its clock store";
  const { clockRepair } = detailOf(recovered, "recovered");
  const source = clockRepair === "moved" ? "its former clock store" : store;
  const end =
    ended?.how === "killed" ? "kill" : ended?.how === "failed" ? "crash" : ended ? "stop" : "restart";
  const rows: [string, VectorClock | null][] = [
    ...(before === null ? [] : [[`before the ${end}`, before] as [string, VectorClock]]),
    [hasRepairedClock(recovered) ? "after the repair" : `loaded from ${source}`, loaded],
    ["first new event", start.clock],
  ];
  const nodes = eventLog.lanes.filter((lane) => rows.some(([, clock]) => clock?.[lane] !== undefined));
  return {
    title: clockWords.node.title,
    columns: nodes.map((each) => ({ node: each })),
    rows: rows.map(([role, clock]) => ({
      role,
      cells: nodes.map((each) => ({
        text: clock === null ? "–" : String(clock[each] ?? 0),
        isDecisive: clock !== null && each === node,
      })),
    })),
  };
}
