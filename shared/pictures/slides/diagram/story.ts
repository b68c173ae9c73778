/** Builds the story that a script asks for: the story level's own choice of events, less and more as the script says. */
import { isReply, isRequest, requestOf } from "../../../trace/requests.ts";
import { choose } from "../../story/choose.ts";
import type { Chosen } from "../../story/chosen.ts";
import type { NodeStep } from "../../story/marks.ts";
import { stepOf } from "../../story/steps.ts";
import { storyOf } from "../../story/story.ts";
import { withBeliefs } from "../../../kinds/system/story/values.ts";
import type { Meaning, Story } from "../../story/types.ts";
import { outcomeLabel } from "../../story/labels.ts";
import { carriesDataIn } from "../../../trace/data-messages.ts";
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import { type History, timeOrder } from "../../../trace/history.ts";
import { isDrawnAsFault } from "../../../kinds/algorithm/story/faults.ts";
import type { Script } from "./script.ts";
import { runsSystem } from "../../../kinds/system/trace/session.ts";
import { operationText } from "../../../kinds/system/trace/words.ts";

export function tell(history: History, script: Script): Story {
  const chosen = chosenBy(history, script);
  if (!runsSystem(history))
    return storyOf(history, chosen, (meaning, step) => reworded(meaning, step, script, false));
  const story = storyOf(history, chosen, (meaning, step) =>
    reworded(withAnswer(history, meaning, script), step, script, true),
  );
  return withBeliefs(story);
}

const idsOf = (events: readonly RecordedEvent[]) => new Set(events.map(({ id }) => id));

function chosenBy(history: History, script: Script): Chosen {
  const { keys = [], from, look = [], also = [], said = new Map(), only, hidden = [], lanes } = script;
  const usual = choose(history, { keys });
  const named = [...look, ...[...said.keys()].flatMap((id: number) => history.event(id) ?? [])];
  const ends = (event: RecordedEvent): readonly RecordedEvent[] =>
    event.message === undefined
      ? [event]
      : [history.send(event.message) ?? [], history.receives(event.message)].flat();
  const past = (events: readonly RecordedEvent[]) =>
    events.filter(({ id }) => history.event(id) !== undefined);
  const asked = [...past(named), ...past(also), ...past(only ?? [])]
    .filter((event) => !isLocal(event, "traitor"))
    .flatMap(ends);
  // A step is kept with the message that began it.
  const causes = asked
    .flatMap((event) => stepOf(history, event).slice(0, 1))
    .filter(carriesDataIn(history))
    .flatMap(ends);
  const kept = only && idsOf([...asked, ...causes].flatMap((event) => stepOf(history, event)));
  const [left, wanted] = [idsOf(hidden.flatMap(ends)), idsOf(past(named).flatMap(ends))];
  const isDrawn = (node: string | undefined) =>
    node === undefined || (lanes?.some((lane) => lane.nodes.some((each) => each === node)) ?? true);
  const hides = (event: RecordedEvent): boolean =>
    event.node === labLane
      ? left.has(event.id)
      : (left.has(event.id) && !wanted.has(event.id)) ||
        kept?.has(event.id) === false ||
        !isDrawn(event.node) ||
        (from !== undefined && timeOrder(event, from) < 0);
  const shown = [...usual.events, ...asked].filter((event) => event.node !== labLane && !hides(event));
  // Without its reply, a request would seem to be still under way.
  const open = new Set(script.clients && shown.filter(isRequest).map(requestOf));
  const replies = usual.events.filter((event) => isReply(event) && open.has(requestOf(event)));
  const begin = from?.at ?? usual.from;
  return {
    ...usual,
    events: [...new Set([...shown, ...replies])].sort(timeOrder),
    asked: idsOf(asked),
    bands: usual.bands.filter(({ to }) => (to ?? Infinity) > begin),
    // A slide has its own words for a broken property.
    violations: [],
    countsHeld: false,
    from: begin,
    hides,
    leftOut: left,
    newFrom: from ?? null,
    labelTones: script.labelTones,
  };
}

/** Without bars, the reply of a real server says the whole operation. */
function withAnswer(history: History, meaning: Meaning, { clients }: Script): Meaning {
  if (clients !== undefined || meaning.request === null) return meaning;
  return { ...meaning, label: isReply(meaning.lead) ? operationText(history, meaning.lead) : null };
}

/** A slide has few words: what clients write and are told, what applications do, and what the script says. */
function reworded(
  meaning: Meaning,
  { events }: NodeStep,
  { said, clients }: Script,
  keepsLabel: boolean,
): Meaning {
  const own = events
    .map((event) => (isDrawnAsFault(event) ? undefined : said?.get(event.id)))
    .find((text) => text !== undefined && text.on !== "message");
  const usual =
    keepsLabel || (clients !== undefined && isRequest(meaning.lead))
      ? meaning.label
      : usualLabel(meaning, events, clients);
  const label =
    own?.text === undefined || (clients !== undefined && isRequest(meaning.lead)) ? usual : own.text || null;
  // The author's words replace both usual lines.
  const { note: usualNote, ...rest } = meaning;
  const note = own?.note ?? (own?.text === undefined ? usualNote : undefined);
  return { ...rest, label, ...(note !== undefined && { note }) };
}

function usualLabel(
  { lead, label }: Meaning,
  events: readonly RecordedEvent[],
  clients: Script["clients"],
): string | null {
  const reply = events.find(isReply);
  if (isRequest(lead)) return lead.op === "get" && reply === undefined ? null : label;
  if (reply !== undefined && clients === undefined && outcomeLabel(reply) !== "ok")
    return `${reply.op === "put" ? "write" : reply.op === "get" ? "read" : reply.op}: ${outcomeLabel(reply)}`;
  return lead.op === "membership" && events.some(({ type }) => type !== "local") ? null : label;
}
