/** The slide of a restart: how the node recovered. */
import type { AddedSlide } from "../../../../contract/added-slides.ts";
import { isLocal } from "../../../../events/typed.ts";
import { questionsAbout } from "../../../../explain/causes/questions.ts";
import { Inquiry } from "../../../../explain/explanation.ts";
import { EventLog } from "../../../../trace/event-log.ts";
import { holderOf } from "../../../../trace/keys/holdings.ts";
import { causalityOf } from "../../../../trace/order/causality.ts";
import { outlineOf } from "../../../../trace/outline/outline.ts";
import type { Figure } from "../../types.ts";
import { describeClockRows } from "../clock-rows.ts";
import type { AddedPicture, Detach } from "../picture.ts";
import { accountOf, accountSchema, isStart, type RestartAccount } from "./account.ts";
import { drawAccount } from "./draw.ts";
import { describeLane } from "./lane.ts";

/** The restart is the selected event, or else that of the row, or the next one of the node that went down. */
function accountAt(
  eventLog: EventLog,
  { at, row, subject, events = {}, marked = [] }: AddedSlide,
): RestartAccount | string {
  const isCut = !eventLog.isPart && at < eventLog.last;
  const past = isCut ? EventLog.of(eventLog.all.filter((event) => event.at <= at)) : eventLog;
  const inquiry = new Inquiry(past, causalityOf(past), at);
  const ofRow = past.isPart ? [] : (outlineOf(past).rows.find(({ id }) => id === row)?.events ?? []);
  const down = past.event(events["downtime"] ?? 0);
  const next =
    down && past.lane(holderOf(down)).find((event) => event.at >= down.at && isLocal(event, "start"));
  const event = [events["selected"], ...ofRow, ...marked, next?.id]
    .flatMap((id) => past.event(id ?? 0) ?? [])
    .find((each) => each.at <= at && isStart(each));
  const question = event && questionsAbout(inquiry, event).find(({ kind }) => kind === "recovery");
  return question === undefined
    ? "The recording has no restart at this moment."
    : accountOf(question.explain(), past, event!, { at, subject });
}

const describe = ({ question, lane, stages }: RestartAccount): string =>
  [
    question,
    ...(lane ? [describeLane(lane)] : []),
    ...stages.map(
      ({ title, text, clocks }) =>
        `${title}. ${text}${clocks ? ` Its clock ${describeClockRows(clocks)}.` : ""}`,
    ),
  ].join(" ");

export const detachRestart: Detach = (eventLog, slide) => {
  const account = slide.details ?? accountAt(eventLog, slide);
  return typeof account === "string" ? {} : { details: { ...account } };
};

export const restartPicture: AddedPicture = (eventLog, slide) => {
  const account =
    slide.details === undefined
      ? accountAt(eventLog, slide)
      : (accountSchema.safeParse(slide.details).data ??
        "The account of this restart cannot be read. Add the slide again.");
  if (typeof account === "string") return account;
  const figure: Figure = {
    isWide: true,
    description: describe(account),
    draw(canvas) {
      const { shapes, missing } = drawAccount(account, eventLog.lanes, canvas);
      return { layers: [shapes], missing };
    },
  };
  return [{ heading: null, figure, isChanged: false }];
};
