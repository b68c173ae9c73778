/**
 * The steps of real servers, for the list of a proof: statements with their answers, other messages, lost answers to
 * clients, and changes of roles. Heartbeats have none.
 */
import { isWrite } from "../../../checks/evidence/touches.ts";
import {
  arrowOf,
  type Candidate,
  isEverything,
  isServing,
  type Scope,
  type StepSource,
  type Topic,
} from "../../../explain/steps/source.ts";
import { topicMatcher } from "../../../explain/steps/words.ts";
import { messageOfLine } from "../../../text/log-line.ts";
import { counted } from "../../../text/phrases.ts";
import { duration } from "../../../text/time.ts";
import { type EventLog, lowerBound } from "../../../trace/event-log.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { isLostAnswer } from "../../../trace/faults/hits.ts";
import { isHeartbeat, isHeld } from "../../../trace/outside.ts";
import { sentenceOf } from "../../../trace/words/sentences.ts";
import { detailOf, isLocal } from "../../../events/typed.ts";
import { findGreetings, type Greeting } from "./greetings.ts";
import { describeMissingAnswer } from "./missing-answers.ts";
import { isPreparation } from "./plain-names.ts";
import { leadersAt, roleOf, roleSpans } from "./roles.ts";
import { isNote } from "./session.ts";
import { hasStatements, readStatements, type Statement } from "./statements.ts";
import { findUnfinished, type Unfinished } from "./unfinished.ts";
import { callerText, sentText } from "./words.ts";

/** A row mentions a delay of this length. */
const notableDelayMs = 200;
/** A statement that gets such an answer again and again is waiting for something, such as a lock. */
const emptyAnswer = /^(?:0|0 rows|nil|nothing)$/u;
const readsOnly = /^(?:SELECT|GET) /iu;
const writesInSql = /\b(?:INSERT|UPDATE|DELETE|MERGE|CALL) /iu;
const warning = /^WARNING: /u;
/** These replace the data of all keys, or change the node that has it. */
const concernsAllKeys = /^(?:FLUSHALL|FLUSHDB|TRUNCATE|REPLICAOF|SLAVEOF|RDB|MSG_SNAP)\b/iu;

export const systemSteps: StepSource = (eventLog, scope) => {
  const statements = statementSteps(eventLog, scope);
  return [
    ...statements,
    ...earlierLosses(eventLog, scope),
    ...messageSteps(eventLog, scope, statements),
    ...roleSteps(eventLog, scope),
    ...scope.events.filter(isNote).map(noteStep),
    ...scope.events.filter(isLostAnswer).flatMap((event) => lostAnswerStep(event, scope) ?? []),
  ];
};

const isWord = (name: unknown): boolean => Number.isNaN(Number(name));

/** Like `topicMatcher`, but not for numbers: in an answer or a message they are mostly counts, sizes and terms. */
function wordMatcher({ keys, elements }: Topic): (text: string) => boolean {
  const words = { keys: keys.filter(isWord), elements: elements.filter(isWord) };
  return isEverything(words) ? () => false : topicMatcher(words);
}

const isDelivered = (eventLog: EventLog, send: RecordedEvent | undefined): boolean =>
  send?.message !== undefined && eventLog.receives(send.message).length > 0;

/** When the bytes of `send` arrived, if they were held or that was long after `since`. */
function describeDelay(eventLog: EventLog, send: RecordedEvent, since = send): string | null {
  const [delivery] = eventLog.receives(send.message!);
  if (delivery === undefined) {
    if (!isHeld(send)) return null;
    const isClosed = detailOf(eventLog.lost(send.message!), "lost").reason === "unreachable";
    return `is held, and never reaches ${send.peer}${isClosed ? ": the socket closes first" : ""}`;
  }
  const ms = delivery.at - since.at;
  const arrival = `reaches ${send.peer} ${duration(ms)} ${hasStatements(send) ? "after the statement was sent" : "later"}`;
  if (isHeld(send)) return `is held, and ${arrival}`;
  return ms < notableDelayMs ? null : arrival;
}

/**
 * The group of each `unit`. A statement or a transaction that got no answer belongs with the next one that its node
 * sends with the same text, which may be its retry.
 */
function groupWithRetries(eventLog: EventLog, statements: readonly Statement[]): Map<string, string> {
  const groups = new Map<string, string>();
  const unanswered = new Map<string, { group: string; at: number }[]>();
  for (const [unit, members] of Map.groupBy(statements, (each) => each.unit)) {
    const { node, at } = members[0]!.send;
    const last = members.at(-1)!;
    const whole = [node, ...members.map(({ text }) => text)].join("\n");
    const earlier = unanswered.get(whole) ?? [];
    const index = earlier.findLastIndex((each) => each.at < at);
    const group = index < 0 ? unit : earlier.splice(index, 1)[0]!.group;
    groups.set(unit, group);
    if (!last.awaitsAnswer || isDelivered(eventLog, last.answers.at(-1)?.send)) continue;
    for (const text of new Set([whole, `${node}\n${last.text}`]))
      unanswered.set(text, [...(unanswered.get(text) ?? []), { group, at: last.send.at }]);
  }
  return groups;
}

/**
 * A statement touches the topic if it or its answer names it. So does one that gets a warning while its node serves a
 * write of the topic, because no client hears of a warning. These and the retry of a write are folded last.
 */
function statementSteps(eventLog: EventLog, { topic, from, to, operations }: Scope): Candidate[] {
  const all = readStatements(eventLog);
  const isInScope = ({ send, answers }: Statement) =>
    send.at <= to && (answers.at(-1)?.send ?? send).at >= from;
  const greetings = findGreetings(all);
  const earlier = lastSettings(greetings, from);
  const units = new Set([...all.filter(isInScope), ...earlier].map(({ unit }) => unit));
  const names = topicMatcher(topic);
  const namesInWords = wordMatcher(topic);
  const groups = groupWithRetries(eventLog, all);
  const isOnTopic = ({ send, text, answers }: Statement) =>
    concernsAllKeys.test(text) ||
    (!isPreparation(send) && (names(text) || answers.some((answer) => namesInWords(answer.text))));
  const statements = all.filter(({ unit }) => units.has(unit));
  const groupsOnTopic = new Set(statements.filter(isOnTopic).map(({ unit }) => groups.get(unit)));
  const writes = operations.filter(({ operation }) => isWrite(operation));
  const unfinished = findUnfinished(eventLog, statements);
  const steps = statements.map((statement): Candidate => {
    const { send, text, answers, unit, isInTransaction } = statement;
    const greeting = greetings.get(statement);
    if (greeting !== undefined) return greetingStep(describeStatement(eventLog, statement), greeting);
    const touches = isOnTopic(statement);
    const isWarned =
      answers.some((answer) => warning.test(answer.text)) && isServing(writes, send.node, send.at);
    // A retry is a guess, so a warning must not bring the transaction of another key with it.
    const group = isWarned && !groupsOnTopic.has(groups.get(unit)) ? unit : groups.get(unit)!;
    const isRetry = group !== unit && !readsOnly.test(text) && (touches || !isInTransaction);
    return {
      ...describeStatement(eventLog, statement),
      group,
      touches: touches || isWarned,
      isNotable: isRetry || isWarned,
      isWrite: touches && writesInSql.test(text),
    };
  });
  return [
    ...newConnections(steps.filter((_, index) => greetings.has(statements[index]!))),
    ...joinQueued(markUnfinished(steps, unfinished)),
  ];
}

/** Maximum number of the settings from before the scope that are listed. */
const settingsMax = 10;

/** What each node had last chosen in its greetings before a time, such as its database or a channel. */
function lastSettings(greetings: ReadonlyMap<Statement, Greeting>, before: number): Statement[] {
  const last = new Map<string, Statement>();
  const settings = [...greetings.keys()].filter((each) => greetings.get(each) === "decisive");
  for (const statement of settings.sort((a, b) => a.send.at - b.send.at)) {
    const { send, text } = statement;
    if (send.at < before) last.set([send.node, send.peer, text].join("\n"), statement);
  }
  return [...last.values()].sort((a, b) => a.send.at - b.send.at).slice(-settingsMax);
}

/** A harmless greeting folds, unless it or its answer was lost or late. A decisive one concerns all keys. */
function greetingStep(step: Omit<Candidate, "touches">, greeting: Greeting): Candidate {
  if (greeting === "decisive")
    return { ...step, touches: true, isNotable: true, likeness: `${step.text} ${step.answer}` };
  return { ...step, touches: false, isSetup: !step.arrow?.lost && step.effects === undefined };
}

/** One row stands for the folded greeting of each connection, so that a reconnection shows. */
function newConnections(greetings: readonly Candidate[]): Candidate[] {
  const folded = greetings.filter(({ isSetup, answer }) => isSetup && answer !== undefined);
  return [...Map.groupBy(folded, ({ connection }) => connection).values()].map((all) => {
    const { events, lane, arrow } = all[0]!;
    return {
      kind: "message",
      events: events.slice(0, 1),
      lane,
      arrow: arrow!,
      text: "opens a connection",
      fields: `with a greeting of ${counted(all.length, "statement")}`,
      details: [["greeting", all.map(({ text, answer }) => `${text} ⇒ ${answer}`).join("\n")]],
      touches: false,
    };
  });
}

/** The first statement of an unfinished transaction says so, and never folds as a repeat. */
function markUnfinished(
  steps: readonly Candidate[],
  unfinished: ReadonlyMap<string, Unfinished>,
): Candidate[] {
  const begun = new Set<Unfinished>();
  return steps.map((step) => {
    const found = unfinished.get(step.transaction ?? "");
    if (found === undefined) return step;
    const marked = { ...step, openUntil: found.until };
    if (begun.has(found)) return marked;
    begun.add(found);
    const effects = [...(step.effects ?? []), found.words];
    return { ...marked, effects, isNotable: true, likeness: step.transaction! };
  });
}

/**
 * A transaction of Redis that is sent in one piece is one step, with the answer of its EXEC. A command that was refused
 * keeps its row, and so do those of a stream of replication, which have no answers.
 */
function joinQueued(steps: readonly Candidate[]): Candidate[] {
  const pieces = Map.groupBy(
    steps,
    ({ events, transaction }) => transaction && `${events[0]} ${transaction}`,
  );
  const joined = new Map<Candidate, Candidate[]>();
  for (const [name, piece] of pieces) {
    const [first, last] = [piece[0]!, piece.at(-1)!];
    if (name === undefined || !/^MULTI$/iu.test(first.text) || !/^EXEC$/iu.test(last.text)) continue;
    if (!piece.slice(1, -1).every(({ answer }) => answer === "QUEUED") || last.answer === undefined) continue;
    for (const step of piece) joined.set(step, []);
    const { likeness: _likeness, ...rest } = last;
    joined.get(last)!.push({
      ...rest,
      text: piece.map(({ text }) => text).join("; "),
      touches: piece.some(({ touches }) => touches),
      isNotable: piece.some(({ isNotable }) => isNotable),
    });
  }
  return steps.flatMap((step) => joined.get(step) ?? step);
}

function describeStatement(eventLog: EventLog, statement: Statement): Omit<Candidate, "touches"> {
  const { send, connection, text, answers, awaitsAnswer, unit, isInTransaction } = statement;
  const reply = answers.at(-1)?.send;
  const isAnswerLost = reply !== undefined && eventLog.lost(reply.message!) !== undefined;
  const answer = answers.map((each) => each.text).join("; ");
  const [delivery] = eventLog.receives(send.message!);
  const replyDelay =
    reply && describeDelay(eventLog, reply, delivery) && describeDelay(eventLog, reply, send);
  const delays = [describeDelay(eventLog, send), replyDelay && `the answer ${replyDelay}`].filter(Boolean);
  return {
    kind: "statement",
    events: reply === undefined ? [send.id] : [send.id, reply.id],
    ...(delivery && { arrival: delivery.id }),
    ...(reply && { reply: reply.id }),
    connection: `${send.node} ${connection}`,
    lane: send.node,
    text,
    arrow: { ...arrowOf(eventLog, send), ...(isAnswerLost && { lost: "answer" }) },
    details: [
      ["connection", `${connection}, to ${send.peer}`],
      ["delivered", delivery === undefined ? "never" : `after ${duration(delivery.at - send.at)}`],
    ],
    // PostgreSQL confirms a BEGIN or a COMMIT with the same word.
    ...(awaitsAnswer && {
      answer:
        answer === text.toUpperCase()
          ? "ok"
          : answer || describeMissingAnswer(eventLog, send, statement.number),
    }),
    ...(delays.length > 0 && { effects: [delays.join("; ")] }),
    ...(isInTransaction && { transaction: unit }),
    isSetup: isPreparation(send) && answer === "OK" && delays.length === 0,
    ...(emptyAnswer.test(answer) && { likeness: text }),
  };
}

/**
 * The lab cannot read most replication. So a message also touches the topic if it is the first on its link after its node
 * got a write of the topic, or the first that comes back after it.
 */
function messageSteps(eventLog: EventLog, scope: Scope, statements: readonly Candidate[]): Candidate[] {
  const sends = scope.events.filter(
    (event) => event.type === "send" && !isHeartbeat(event) && !hasStatements(event),
  );
  const links = Map.groupBy(
    sends.filter((send) => !isPreparation(send)),
    ({ node, peer }) => `${node}>${peer}`,
  );
  const firstAfter = (link: string, at: number) => {
    const onLink = links.get(link) ?? [];
    return onLink[lowerBound(onLink, (send) => send.at < at)];
  };
  const following = new Set<RecordedEvent | undefined>();
  for (const { node, at } of findWrites(eventLog, scope, statements)) {
    for (const peer of eventLog.lanes) {
      const send = firstAfter(`${node}>${peer}`, at);
      const delivery = send && eventLog.receives(send.message!)[0];
      following.add(send).add(delivery && firstAfter(`${peer}>${node}`, delivery.at));
    }
  }
  const names = wordMatcher(scope.topic);
  return sends.map((send) => {
    const text = sentText(send);
    const delay = describeDelay(eventLog, send);
    return {
      kind: "message",
      events: [send.id],
      lane: send.node,
      text: `sends ${text}`,
      ...(send.name === "DATA" && { fields: "not decoded", isUndecoded: true }),
      arrow: arrowOf(eventLog, send),
      isSetup: isPreparation(send) && delay === null && isDelivered(eventLog, send),
      touches: following.has(send) || names(text) || concernsAllKeys.test(text),
      ...(delay !== null && { effects: [delay] }),
    };
  });
}

/** When which node got a write of the topic: from a client, or as SQL. Redis replicates commands, which name their keys. */
function findWrites(
  eventLog: EventLog,
  { operations }: Scope,
  statements: readonly Candidate[],
): { node: string; at: number }[] {
  const ofClients = operations.filter(({ operation }) => isWrite(operation));
  const inSql = statements.filter((step) => step.isWrite);
  return [
    ...ofClients.map(({ node, request }) => ({ node, at: request.at })),
    ...inSql.flatMap(({ events }) => eventLog.receives(eventLog.event(events[0]!)!.message!)),
  ];
}

/** Also the samples of two nodes that both lead when the scope begins. */
function roleSteps(eventLog: EventLog, { from, events }: Scope): Candidate[] {
  const rivals = leadersAt(eventLog, from).flatMap(({ event, rival }) =>
    rival !== null && rival.at < from ? [event, rival] : [],
  );
  const leading = new Set(roleSpans(eventLog).flatMap(({ event, isLeader }) => (isLeader ? event.id : [])));
  return [...new Set([...rivals, ...events.filter((event) => isLocal(event, "role"))])].map((sample) => {
    const role = roleOf(sample);
    return {
      kind: "local",
      events: [sample.id],
      lane: sample.node,
      text: role === null ? "does not report its role" : `reports the role “${role}”`,
      touches: role !== null,
      isNotable: leading.has(sample.id),
    };
  });
}

/** A log line that the system file has chosen, without its time and its fields. */
function noteStep(event: RecordedEvent): Candidate {
  const { text: line = "" } = detailOf(event, "log");
  return {
    kind: "log",
    events: [event.id],
    lane: event.node,
    text: messageOfLine(line),
    details: [["line", line]],
    isChosen: true,
    touches: true,
  };
}

/** The faults that lose answers in the scope, and began before it. */
function earlierLosses(eventLog: EventLog, { from, events }: Scope): Candidate[] {
  const ids = new Set(events.filter(isLostAnswer).map((event) => detailOf(event, "answer-lost").loss));
  return eventLog.lab
    .filter(
      (event) =>
        event.at < from && event.name === "lose-answers" && ids.has(detailOf(event, "lose-answers").id),
    )
    .map((event) => ({
      kind: "fault",
      events: [event.id],
      lane: null,
      text: sentenceOf(event, eventLog).replace(/\.$/u, ""),
      touches: true,
    }));
}

/** A client's traffic has no arrows. Null for an answer to a node, whose arrow shows the loss. */
function lostAnswerStep(event: RecordedEvent, { operations }: Scope): Candidate | null {
  const { ofClient, caller, request: name } = detailOf(event, "answer-lost");
  if (ofClient !== true) return null;
  return {
    kind: "fault",
    events: [event.id],
    lane: event.node,
    text: `The lab loses the answer of ${event.node} to “${name}” of ${callerText(event)}`,
    touches: operations
      .filter(({ operation }) => isWrite(operation))
      .some(
        ({ request, reply }) => request.node === caller && request.at <= event.at && event.at <= reply.at,
      ),
  };
}
