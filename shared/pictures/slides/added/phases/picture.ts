/** The slide of the view "Requests". */
import { EventLog } from "../../../../trace/event-log.ts";
import { chartOf, outlineOf } from "../../../../trace/outline/outline.ts";
import type { AddedPicture, Detach } from "../picture.ts";
import { drawPhases } from "./draw.ts";
import { type PhasesSummary, summaryOf, summarySchema } from "./summary.ts";

function describe({ finding, phases, rows, note }: PhasesSummary): string {
  const columns = phases.map(({ name, when }, index) => {
    const cells = rows.flatMap(({ label, cells: own }) =>
      own[index]?.text ? `${label}: ${own[index].text}` : [],
    );
    return `Phase “${name}”, ${[when, ...cells].join("; ")}.`;
  });
  return [finding.text, ...columns, note].join(" ").trim();
}

function summaryAt(eventLog: EventLog, at: number, row: string | undefined): PhasesSummary | string {
  if (eventLog.isPart)
    return "This recording is too long to count its requests here. Add the slide from the view Requests.";
  const past = at >= eventLog.last ? eventLog : EventLog.of(eventLog.all.filter((event) => event.at <= at));
  const chart = chartOf(past);
  const chosen = outlineOf(past).rows.find(({ id }) => id === row);
  return (chart && summaryOf(chart, chosen?.at)) ?? "No request had finished by this moment.";
}

export const detachPhases: Detach = (eventLog, { details, at, row }) => {
  const summary = details ?? summaryAt(eventLog, at, row);
  return typeof summary === "string" ? {} : { details: { ...summary } };
};

export const phasesPicture: AddedPicture = (eventLog, { details, at, row }) => {
  const summary =
    details === undefined
      ? summaryAt(eventLog, at, row)
      : (summarySchema.safeParse(details).data ??
        "The measurements of this slide cannot be read. Add it again.");
  if (typeof summary === "string") return summary;
  return [
    {
      heading: null,
      isChanged: false,
      figure: { isWide: true, description: describe(summary), draw: (canvas) => drawPhases(summary, canvas) },
    },
  ];
};
