/** A drawn change of a suspicion has its cause. The truth is the input of the node's step, and its table of members. */
import { expect, it } from "vitest";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { episodesIn } from "../../../../shared/explain/episodes/episodes.ts";
import { asKey } from "../../../../shared/ids.ts";
import { Replica } from "../../../../shared/kinds/store/replica/replica.ts";
import { diagramOf } from "../../../../shared/pictures/handouts/diagram/diagram.ts";
import { episodeSource } from "../../../../shared/pictures/part/episode.ts";
import { storyOfPart } from "../../../../shared/pictures/part/story.ts";
import { choose } from "../../../../shared/pictures/story/choose.ts";
import type { Scope } from "../../../../shared/pictures/story/chosen.ts";
import { withEventClock } from "../../../../shared/pictures/story/counted.ts";
import { scopeOf } from "../../../../shared/pictures/story/scope.ts";
import { storyOf } from "../../../../shared/pictures/story/story.ts";
import type { Story } from "../../../../shared/pictures/story/types.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { Causality } from "../../../../shared/trace/order/causality.ts";
import { noSubject } from "../../../../shared/trace/search/subject.ts";
import { sweepSeeds } from "../../../sweep.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { wordsOf } from "../episodes/check.ts";
import { measure } from "../labels/measure.ts";
import { historyOf, picturesOf } from "../picture.ts";
import { improvise } from "../session.ts";

interface Change {
  /** The message that the step has handled. */
  readonly message: string | undefined;
  readonly incarnation: number | undefined;
}

/** By the clock of their events: a recorded event has the very clock object that its node emitted. */
type Changes = ReadonlyMap<RecordedEvent["clock"], Change>;

async function withChanges<Result>(play: () => Promise<Result>): Promise<[Result, Changes]> {
  // oxlint-disable-next-line typescript/unbound-method -- It is called with its object, and then put back.
  const { step } = Replica.prototype;
  const changes = new Map<RecordedEvent["clock"], Change>();
  Replica.prototype.step = function (input, now) {
    const output = step.call(this, input, now);
    const message = input.kind === "message" ? input.envelope.id : undefined;
    const tableHas = (about: unknown) => this.members().find(({ node }) => node === about)?.incarnation;
    for (const { name, clock, detail } of output.events)
      if (name === "refute") changes.set(clock, { message, incarnation: this.incarnation });
      else if (name === "member") changes.set(clock, { message, incarnation: tableHas(detail!["about"]) });
    return output;
  };
  try {
    return [await play(), changes];
  } finally {
    Replica.prototype.step = step;
  }
}

function* flawsOf({ marks, arrows }: Story, changes: Changes): Generator<string> {
  for (const { to, gossip } of arrows)
    if ((to.events[0]!.op === "membership") !== (gossip !== undefined)) yield `style: event ${to.lead.id}`;
  for (const mark of marks) {
    const { lead, label, note = "" } = mark;
    const change = changes.get(lead.clock);
    if (change === undefined || !/suspected|dead|alive again|says it is alive/.test(label ?? "")) continue;
    const arrow = arrows.find(({ to }) => to === mark);
    const isSent = arrow?.from.events.some(
      ({ type, message }) => type === "send" && message === change.message,
    );
    if (change.message !== undefined && isSent !== true) yield `no arrow: event ${lead.id}`;
    const isOwn = change.message === undefined || arrow?.gossip === "indirect probe failed";
    if (lead.detail!["previous"] !== null && isOwn !== /^no (response|refutation)/.test(note))
      yield `reason: event ${lead.id}, "${note}"`;
    if (!note.endsWith(`incarnation ${change.incarnation}`)) yield `incarnation: event ${lead.id}, "${note}"`;
  }
}

function shownStory(eventLog: EventLog, scope: Partial<Scope> = {}): Story {
  const chosen = choose(eventLog, { ...scopeOf(eventLog, noSubject), ...scope });
  return storyOf(eventLog, { ...withEventClock(eventLog, chosen, "diagram"), clocks: "versions" });
}

/** Clicks on both ends of a few gossip arrows. Each mark must keep the gossip that it has sent and received. */
function* lossesOnClicks(eventLog: EventLog, story: Story, scope: Partial<Scope>): Generator<string> {
  const gossip = story.arrows.filter((arrow) => arrow.gossip?.includes(": "));
  for (const mark of [gossip[0], gossip.at(-1)].flatMap((arrow) => (arrow ? [arrow.from, arrow.to] : []))) {
    // A restart is drawn whatever is selected, and a click on it adds no gossip.
    if (mark.kind === "start" && scope.keys !== undefined) continue;
    const { arrows } = shownStory(eventLog, { ...scope, also: [mark.lead.id] });
    for (const { from, to } of gossip)
      if ([from, to].includes(mark) && !arrows.some((arrow) => arrow.to.lead === to.lead))
        yield `vanished: event ${to.lead.id}, on a click on ${mark.lead.id}`;
  }
}

it.each(sweepSeeds(8, 1))("each drawn change of a suspicion has its cause in session %i", async (seed) => {
  const [session, changes] = await withChanges(() => improvise(seed));
  const eventLog = historyOf(session);
  const episodes = episodesIn({ eventLog, causality: new Causality(eventLog) }, []);
  const whole = shownStory(eventLog);
  const heard = whole.arrows.find(({ gossip }) => gossip?.includes(": "))?.to.lead;
  const ofKey = { keys: [asKey("cart")], around: heard?.at ?? null };
  const selected = shownStory(eventLog, { ...ofKey, also: heard ? [heard.id] : [] });
  const stories = [
    whole,
    selected,
    ...picturesOf(session).map(({ story }) => story),
    ...episodes.all.flatMap((episode) =>
      [120, 12].map(
        (eventsMax) => storyOfPart(episodeSource(episodes.inquiry, episode, eventsMax), { eventsMax }).story,
      ),
    ),
  ];
  expect([...new Set(stories.flatMap((story) => [...flawsOf(story, changes)]))]).toEqual([]);
  expect([...lossesOnClicks(eventLog, whole, {}), ...lossesOnClicks(eventLog, selected, ofKey)]).toEqual([]);
});

it("tells a refutation from the failed probe to the last node that hears of it, also on paper", async () => {
  const lab = new DrivenLab("real");
  const [, changes] = await withChanges(async () => {
    await lab.call("cluster.new", { nodes: 4, preset: "classroom", load: 0 });
    await lab.pass(5_000);
    await lab.call("node.pause", { node: "node-3" });
    const suspicions = () => lab.recorded().filter(({ detail }) => detail?.["status"] === "suspect");
    while (suspicions().length < 3) await lab.pass(100);
    await lab.call("node.resume", { node: "node-3" });
    await lab.pass(5_000);
  });
  const eventLog = EventLog.of(lab.recorded());
  const story = shownStory(eventLog);
  expect([...flawsOf(story, changes)]).toEqual([]);
  const causeOf = (label: string) =>
    story.arrows.flatMap(({ to, gossip }) => (to.label === label ? gossip : []));
  expect(story.marks.find(({ label }) => label !== null)).toMatchObject({
    label: "node-3 suspected",
    note: "no response to a probe\nincarnation 1",
  });
  expect(causeOf("says it is alive")).toEqual(["gossip: suspected"]);
  expect(causeOf("node-3 alive again")).toEqual(Array.from({ length: 3 }, () => "gossip: alive"));
  for (const { lead } of story.marks)
    expect(shownStory(eventLog, { also: [lead.id] }).arrows).toHaveLength(story.arrows.length);

  const source = { eventLog, isWanted: () => true, title: "A refutation" };
  expect([...flawsOf(storyOfPart(source, { eventsMax: 3_000 }).story, changes)]).toEqual([]);
  const paper = diagramOf(source, {}, measure).sheets.map(wordsOf).join(" ");
  expect(paper).toMatch(/incarnation 2.* gossip(?!:)/);
});
