/** Rules about the key: its bands, the roles in its Raft group, and its requests with their outcomes and numbers. */
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import type { Value, ValueBand } from "../../../../shared/pictures/story/types.ts";
import type { Subject } from "../../../../shared/trace/search/subject.ts";
import {
  abbreviates,
  covers,
  isInSight,
  isInSpan,
  probesOf,
  type Rule,
  shapesOf,
  spanOf,
  wordsOf,
} from "./probes.ts";
import { turnMs, endOf, fields, isUpTo, type Truth, type Moment } from "./truth.ts";

interface Copy {
  readonly event: RecordedEvent;
  readonly node: string;
  readonly ids: readonly string[];
  /** A handover does not say which versions it left. They are some of `ids`. */
  readonly isSome: boolean;
}

/** Each change of a copy of the key, and the text of each version. */
function pastOf({ locals, byRequest }: Truth, { key, isStrong }: Subject) {
  const [copies, texts] = [[] as Copy[], new Map<string, string>()];
  const writtenBy = (request: string) =>
    (fields(byRequest.get(request)![0]!)["value"] as string | undefined) ?? "deleted";
  for (const event of key === null ? [] : locals) {
    const [{ name }, detail] = [event, fields(event)];
    const node = detail.node ?? event.node;
    const hold = (ids: readonly string[], isSome = false) => copies.push({ event, node, ids, isSome });
    const isOfKey = event.key === key || (Array.isArray(detail.keys) && detail.keys.includes(key!));
    if (name === "wipe") hold([]);
    else if (isStrong) {
      if (name === "raft-log" && detail["reason"] !== "compacted")
        hold([...texts.keys()].filter((index) => Number(index) <= detail.commit).slice(-1));
      if (name !== "raft-apply" || !isOfKey) continue;
      texts.set(String(detail.index), writtenBy(String(detail["request"])));
      hold([String(detail.index)]);
    } else if (name === "recovered") hold(detail.held.find(([held]) => held === key)?.slice(1) ?? []);
    else if (isOfKey && (name === "reaped" || name === "cleaned-up")) hold([]);
    else if (isOfKey && name === "handover")
      hold(
        copies.filter((copy) => [node, detail.from].includes(copy.node)).flatMap(({ ids }) => ids),
        true,
      );
    else if (isOfKey && /^(stored|conflict|overtaken)$/.test(name)) {
      hold(detail.dots);
      const dot = String(detail["dot"]);
      if (event.request !== undefined && !texts.has(dot)) texts.set(dot, writtenBy(event.request));
    }
  }
  return { copies: Map.groupBy(copies, ({ node }) => node), texts };
}

/** What a band says of a Raft log has a test of its own. */
const appliedIn = ({ values }: ValueBand): Value[] =>
  values.flatMap((value) => (value.applied === undefined ? value : (value.applied ?? [])));

const bands: Rule = function* (drawn, truth) {
  const { story, row } = drawn;
  const { copies, texts } = pastOf(truth, row.subject);
  const probes = probesOf(drawn);
  for (const node of story.nodes)
    for (const probe of probes) {
      const held = copies.get(node)?.findLast(({ event }) => isUpTo(event, probe));
      const ids = new Set(held === undefined || truth.isDown(node, probe) ? [] : held.ids);
      const shown = story.bands.filter((band) => band.node === node && covers(band, probe.x));
      const told = new Set(shown.flatMap(appliedIn).map(({ id }) => id));
      if (!told.isSubsetOf(ids) || told.size < (held?.isSome === true ? Math.min(1, ids.size) : ids.size))
        yield `band: ${node} shows [${[...told].join()}] and holds [${[...ids].join()}]`;
    }
  for (const { id, text } of new Set(story.bands.flatMap(appliedIn)))
    if (!abbreviates(text, texts.get(id) ?? "")) yield `band's words: "${text}" for "${texts.get(id)}"`;
  for (const { value, asked, answered, request } of story.bars) {
    if (value === null || asked.lead.op !== "get") continue;
    const reply = answered!.events.find((event) => event.name === "reply" && event.request === request)!;
    if (fields(reply).values.join() !== texts.get(value.id)) yield `colour: a read has that of ${value.id}`;
  }
};

const roles: Rule = function* (drawn, truth) {
  const turns = truth.locals.filter(({ name }) => name === "raft-role" || name === "start");
  for (const probe of probesOf(drawn))
    for (const { node, text } of drawn.story.roles.filter((role) => covers(role, probe.x))) {
      const { role, term } = fields(turns.findLast((turn) => turn.node === node && isUpTo(turn, probe))!);
      const [, said, first, last = first] = /^(\w+), terms? (\d+)(?: to (\d+))?$/.exec(text) ?? [];
      const isTrue = said === role && Number(first) <= term && term <= Number(last);
      if (!isTrue || truth.isDown(node, probe)) yield `role: ${node} is not ${text}`;
    }
};

const failures: Readonly<Record<string, string>> = { quorum_not_met: "no quorum" };

function isOutcome(words: string, reply: RecordedEvent): boolean {
  const { ok, error, values } = fields(reply);
  if (ok !== true) return words === (failures[String(error)] ?? String(error).replaceAll("_", " "));
  if (reply.op !== "get") return /^ok\b/.test(words);
  if (values.length === 0 || values.length > 3)
    return words === (values.length === 0 ? "nothing" : `${values.length} values`);
  const parts = words.split(/, | and /);
  return parts.length === values.length && parts.every((part, index) => abbreviates(part, values[index]!));
}

function isCount(words: string, asked: RecordedEvent, reply: RecordedEvent, truth: Truth): boolean {
  const [{ ok, answered }, { consistency, replicas }] = [fields(reply), fields(asked)];
  if (consistency === "strong") return words === "committed" && ok === true && asked.op !== "get";
  const [count, all] = words.match(/\d+/g)!.map(Number);
  const stored = truth.byRequest
    .get(asked.request)!
    .filter((event) => event.name === "stored" && isUpTo(event, reply));
  // Whoever reads "no quorum (1 of 3 copies)" believes that no second node has the write.
  const hidesCopies = ok !== true && words.includes("cop") && stored.length > count!;
  return (
    count === new Set(answered).size &&
    (all === undefined || (all === replicas.length && count <= all)) &&
    !hidesCopies
  );
}

const isFailureOf = (act: RecordedEvent, asked: RecordedEvent): boolean =>
  act.name === "request-failed" &&
  asked.at >= act.at - Number(fields(act)["ms"]) - turnMs &&
  Object.entries({ node: asked.node, key: asked.key, op: asked.op, value: fields(asked)["value"] }).every(
    ([name, value]) => fields(act)[name] === value,
  );

/** Each client that got no answer is drawn, and no other is said to have got none. */
const clients: Rule = function* (drawn, { acts }) {
  const [{ faults, bars }, { key, isStrong }] = [drawn.story, drawn.row.subject];
  const failed = acts
    .filter((act) => act.name === "request-failed" && fields(act)["key"] === key)
    .filter((act) => (fields(act)["consistency"] === "strong") === isStrong);
  const signs = faults.filter(({ text }) => /no response|gives up/.test(text));
  for (const { event, text } of signs)
    if (!failed.some(({ id }) => id === event)) yield `act invented: ${text}`;
  for (const act of failed.filter((each) => isInSpan(drawn, each))) {
    const own = bars.filter(({ asked }) => isFailureOf(act, asked.lead));
    const isTold =
      signs.some(({ event }) => event === act.id) || own.some(({ text }) => text.endsWith("no response"));
    const isDenied =
      fields(act)["op"] === "put" &&
      fields(act)["load"] !== true &&
      own.some(({ outcome }) => outcome !== "failed");
    if (!isTold || isDenied) yield `outcome: the client of event ${act.id} got no answer`;
  }
};

/** A count is that of the owners whose answers have reached a coordinator, with its own copy. */
function isAwaited(words: string, asked: RecordedEvent, end: Moment, truth: Truth): boolean {
  const [, count, letter] = /^waits, (\d+) of ([RW]) = /.exec(words) ?? [];
  if (count === undefined) return words.startsWith("waits");
  const answers = [...truth.byMessage.values()]
    .flat()
    .filter((each) => each.request === asked.request && each.type === "receive" && isUpTo(each, end))
    .filter(
      ({ name, peer }) =>
        name === (letter === "W" ? "REPLICATE_ACK" : "READ_REPLY") && fields(asked).replicas.includes(peer!),
    );
  return Number(count) === 1 + new Set(answers.map(({ peer }) => peer)).size;
}

const requests: Rule = function* (drawn, truth) {
  const [{ story, row }, end] = [drawn, endOf(spanOf(drawn).to)];
  const isOwn = (event: RecordedEvent) =>
    event.key === row.subject.key && (fields(event)["consistency"] === "strong") === row.subject.isStrong;
  for (const { lead } of story.marks)
    if (lead.name === "request" && !isOwn(lead) && !row.events.includes(lead.id))
      yield `other key: ${lead.key}`;
  for (const asked of truth.locals.filter(
    (each) => each.name === "request" && isOwn(each) && isInSpan(drawn, each),
  )) {
    const mark = story.marks.find(({ lead }) => lead.id === asked.id);
    const bar = story.bars.find((each) => each.asked === mark);
    const words = (bar?.text ?? mark?.label)?.split(": ")[1] ?? "";
    const reply = truth.byRequest
      .get(asked.request)!
      .find((event) => event.name === "reply" && isUpTo(event, end));
    const isOver = truth.changes.some(
      ({ event }) => event.id > asked.id && isUpTo(event, end) && truth.isDown(asked.node, event),
    );
    // The rule about clients judges these.
    if (
      /no response|too late/.test(words) &&
      truth.acts.some((act) => isUpTo(act, end) && isFailureOf(act, asked))
    )
      continue;
    const isOpen = truth.isByHand(end) ? isAwaited(words, asked, end, truth) : words === "in flight";
    if (reply === undefined ? !(isOver ? words === "no response" : isOpen) : !isOutcome(words, reply))
      yield `outcome: "${words}" for event ${asked.id}`;
    const count = bar?.quorum ?? null;
    if (count !== null && (reply === undefined || !isCount(count, asked, reply, truth)))
      yield `number: "${count}" for event ${asked.id}`;
    if (mark === undefined || !isInSight(drawn, { from: mark.x, to: mark.x })) continue;
    const shown = wordsOf([mark, bar?.answered ?? mark].flatMap(({ lead }) => shapesOf(drawn, lead.id)));
    if (!shown.includes(words)) yield `outcome without a shape: "${words}" for event ${asked.id}`;
  }
};

const hints: Rule = function* (drawn, { locals }) {
  const { key, isStrong } = drawn.row.subject;
  for (const hint of locals) {
    if (hint.name !== "hint-kept" || hint.key !== key || isStrong || !isInSpan(drawn, hint)) continue;
    const [mark, owner] = [drawn.story.markOf.get(hint.id), String(fields(hint)["target"])];
    const isSeen = mark !== undefined && isInSight(drawn, { from: mark.x, to: mark.x });
    if (mark !== undefined && !isSeen) continue;
    const words = isSeen ? wordsOf(shapesOf(drawn, mark.lead.id)) : "";
    if (!new RegExp(String.raw`hints? for node[-s\d, ]*\b${owner.slice("node-".length)}\b`).test(words))
      yield `hint missing: "${words}" for event ${hint.id}`;
  }
};

const elections: Rule = function* (drawn, { locals }) {
  const turns = locals.filter(({ name }) => name === "raft-role");
  for (const turn of turns.filter(
    (each) => fields(each)["role"] === "candidate" && drawn.story.markOf.has(each.id),
  )) {
    const first = turns.findLast(({ node, id }) => node === turn.node && id < turn.id);
    if (first === undefined || fields(first)["role"] !== "pre-candidate" || !isInSpan(drawn, first)) continue;
    if (drawn.story.markOf.get(first.id)?.label == null) yield `election without a cause: event ${turn.id}`;
  }
};

/** They judge a picture of several keys too, one key at a time. */
export const keyRules = [bands, requests, hints];
export const valueRules = [bands, roles, clients, requests, hints, elections];
