/**
 * Named losses: gives each `lose-answers` of a kept test the `writes` that it hit in the failed run. A fault that takes
 * any write would hit another one as soon as the application gains it, and the test would pass with its bug.
 */
import { isRecord } from "../../../events/detail.ts";
import type { Json, RecordedEvent } from "../../../events/event.ts";
import { detailOf, isLab, isLocal } from "../../../events/typed.ts";
import { type AnswerLoss, describeAnswerLoss, type RecordedLoss } from "../../../faults/connections.ts";
import type { AimedFaults } from "../../../scenario/dialect.ts";
import type { Action, Scenario } from "../../../scenario/schema.ts";
import { quotedList } from "../../../text/listed.ts";
import { isOfNoOp } from "../../../trace/faults/cases.ts";
import { isLostAnswer, lostRequestOf } from "../../../trace/faults/hits.ts";
import { hasTarget, withoutValues } from "../write-names.ts";

interface PlayedLoss {
  readonly settings: string;
  /** The lost answers that the fault chose, without the later ones of their connections. */
  readonly hits: RecordedEvent[];
}

interface WrittenLoss {
  readonly action: Action;
  readonly loss: AnswerLoss;
  readonly isPlanned: boolean;
  /** False in a step that is repeated, or that others may overtake. */
  readonly isInOrder: boolean;
}

const risk = "so the test may pass with the bug if another write takes the fault";

const settingsOf = (loss: RecordedLoss & { readonly as?: string | undefined }): string =>
  JSON.stringify([
    loss.from,
    loss.to,
    loss.callers,
    loss.after,
    loss.writes,
    loss.share,
    loss.times,
    loss.as,
  ]);

function textsIn(value: Json | undefined): string[] {
  if (typeof value === "string") return [value.toLowerCase()];
  return Array.isArray(value) || isRecord(value) ? Object.values<Json>(value).flatMap(textsIn) : [];
}

/** `values`: the keys, inputs and outputs of the clients' operations. */
function readRun(events: Iterable<RecordedEvent>): { played: PlayedLoss[]; values: Set<string> } {
  const [byId, values] = [new Map<number | undefined, PlayedLoss>(), new Set<string>()];
  for (const event of events)
    if (isLab(event, "lose-answers")) {
      const loss = detailOf(event, "lose-answers");
      byId.set(loss.id, { settings: settingsOf(loss), hits: [] });
    } else if (isLostAnswer(event)) {
      const { loss, isLater } = detailOf(event, "answer-lost");
      if (!isLater) byId.get(loss)?.hits.push(event);
    } else if (isLocal(event, "request") || isLocal(event, "reply"))
      for (const text of textsIn([event.key ?? null, event.detail?.["value"] ?? null])) values.add(text);
  return { played: [...byId.values()], values };
}

const lossBegunBy = (action: Action, isPlanned: boolean, isInOrder: boolean): WrittenLoss[] =>
  action.name === "lose-answers" && action.value.share !== 0
    ? [{ action, loss: action.value, isPlanned, isInOrder }]
    : [];

function writtenLossesOf({ planned, steps }: Scenario): WrittenLoss[] {
  return [
    ...(planned?.faults ?? [])
      .toSorted((a, b) => a.at - b.at)
      .flatMap((each) => lossBegunBy(each.do, true, true)),
    ...steps.flatMap((step) =>
      step.do.flatMap((each) => lossBegunBy(each, false, !step.repeat && !step.background)),
    ),
  ];
}

/** Losses with equal settings are told apart by their order. Where that is not known, each gets the hits of all. */
function hitsOf(
  written: WrittenLoss,
  all: readonly WrittenLoss[],
  played: readonly PlayedLoss[],
): RecordedEvent[] | undefined {
  const settings = settingsOf(written.loss);
  const twins = all.filter(({ loss }) => settingsOf(loss) === settings);
  const begun = played.filter((each) => each.settings === settings);
  if (begun.length === 0) return undefined;
  const isOrdered =
    begun.length === twins.length &&
    twins.every(({ isInOrder, isPlanned }) => isInOrder && isPlanned === written.isPlanned);
  return isOrdered ? begun[twins.indexOf(written)]!.hits : begun.flatMap(({ hits }) => hits);
}

/** A hunt gives `after` the name of a request. For a known write, `writes` says more, and has no values. */
const isAfterRedundant = ({ loss, isPlanned }: WrittenLoss, hits: readonly RecordedEvent[]): boolean =>
  isPlanned &&
  hits.every(
    (hit) =>
      lostRequestOf(hit) === loss.after && detailOf(hit, "answer-lost").effect === "write" && !isOfNoOp(hit),
  );

function named(
  written: WrittenLoss,
  hits: readonly RecordedEvent[] | undefined,
  values: ReadonlySet<string>,
): { loss?: AnswerLoss; warning?: string } {
  const { after, ...others } = written.loss;
  const fault = `The fault "${describeAnswerLoss(written.loss)}"`;
  const advice = `Name the request with "writes" or "after".`;
  if (hits === undefined) return { warning: `${fault} is not in the run's recording, ${risk}. ${advice}` };
  const details = hits.map((hit) => detailOf(hit, "answer-lost"));
  const unnamed = details.filter(({ writes }) => writes === undefined);
  if (unnamed.some(({ isUnnamed }) => isUnnamed))
    return after === undefined
      ? {
          warning: `${fault} hit a request that the lab cannot read, ${risk}. Give "after" words of that request.`,
        }
      : {};
  // Only `after` can have chosen a read.
  if (hits.length === 0 || unnamed.some(({ effect }) => effect === "none" || effect === "refused")) return {};
  if (unnamed.length > 0)
    return { warning: `${fault} hit a write whose target was not recorded, ${risk}. ${advice}` };
  const writes = [
    ...new Set(details.flatMap((each) => each.writes!.map((name) => withoutValues(name, values)))),
  ];
  const vague = writes.filter((name) => !hasTarget(name));
  const keepsAfter = after !== undefined && !isAfterRedundant(written, hits);
  const isAimed =
    keepsAfter && hits.every((hit) => lostRequestOf(hit)?.toLowerCase() !== after.toLowerCase());
  return {
    loss: { ...(keepsAfter && { after }), writes, ...others },
    ...(vague.length > 0 &&
      !isAimed && {
        warning: `${fault} hit ${quotedList(vague)}, for which the lab can name no table, key prefix or path, ${risk}. Give "after" words that only this request has.`,
      }),
  };
}

export function withNamedLosses(scenario: Scenario, events: Iterable<RecordedEvent>): AimedFaults {
  const { planned, steps, storm } = scenario;
  const all = writtenLossesOf(scenario);
  const { played, values } = readRun(events);
  const results = new Map(
    all
      .filter(({ loss }) => loss.writes === undefined)
      .map((each) => [each.action, named(each, hitsOf(each, all, played), values)]),
  );
  const aimed = (action: Action): Action => {
    const loss = results.get(action)?.loss;
    return loss === undefined ? action : ({ name: "lose-answers", value: loss } as Action);
  };
  const written = new Set(all.map(({ loss }) => settingsOf(loss)));
  const hasDrawnHits =
    storm !== undefined && played.some(({ settings, hits }) => hits.length > 0 && !written.has(settings));
  const warnings = [
    ...results.values().flatMap(({ warning }) => (warning === undefined ? [] : [warning])),
    ...(hasDrawnHits
      ? [
          "A storm loses the responses of any writes, so this test names none. Keep a hunt's smallest plan instead.",
        ]
      : []),
  ];
  return {
    planned: planned && {
      ...planned,
      faults: planned.faults.map((each) => ({ ...each, do: aimed(each.do) })),
    },
    steps: steps.map((step) => ({ ...step, do: step.do.map(aimed) })),
    warnings: [...new Set(warnings)],
  };
}
