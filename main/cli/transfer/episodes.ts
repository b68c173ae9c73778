/** The episodes of a session for `lightcone export`: their numbered list, and the choice by these numbers. */
import { InvalidArgumentError } from "commander";
import { badInput } from "../../../shared/contract/errors.ts";
import { describeMoment } from "../../../shared/explain/episodes/account.ts";
import { type Episodes, summaryId } from "../../../shared/explain/episodes/episodes.ts";
import { describeRow } from "../../../shared/explain/episodes/groups.ts";
import { escapeLine } from "../../../shared/text/escape.ts";

export function episodeNumbers(text: string): string[] {
  const numbers = text.split(",").map((number) => number.trim());
  if (numbers.every((number) => /^\d+(\.\d+)?$/.test(number))) return numbers;
  throw new InvalidArgumentError("It takes numbers from --outline, like 4 or 0,4,7.");
}

interface Entry {
  /** A row that is folded into the fourth has a number like "4.12". */
  readonly number: string;
  readonly id: string;
  readonly time: string;
  readonly title: string;
}

function entriesOf({ all, inquiry: { eventLog } }: Episodes, isUnfolded: boolean): Entry[] {
  const entries = all.flatMap(({ id, at, title, rows }, index) => [
    { number: `${index + 1}`, id, time: describeMoment(eventLog, at), title },
    ...(isUnfolded && rows.length > 1 ? rows : []).map((row, place) => ({
      number: `${index + 1}.${place + 1}`,
      id: row.id,
      time: describeMoment(eventLog, row.at),
      title: `  ${describeRow(row)}`,
    })),
  ]);
  return [{ number: "0", id: summaryId, time: "", title: "Summary" }, ...entries];
}

/** Throws LabError for a number that the session does not have. */
export function idsOf(episodes: Episodes, numbers: readonly string[]): string[] {
  const ids = new Map(entriesOf(episodes, true).map(({ number, id }) => [number, id]));
  const unknown = numbers.find((number) => !ids.has(number));
  if (unknown !== undefined)
    throw badInput(
      `There is no episode ${unknown}: choose from 0 to ${episodes.all.length}. --outline lists them.`,
    );
  return numbers.map((number) => ids.get(number)!);
}

export function outlineText(episodes: Episodes, isUnfolded: boolean, ids = episodes.pdfIds): string {
  const entries = entriesOf(episodes, isUnfolded);
  const lines = entries.map(
    ({ number, id, time, title }) =>
      `[${ids.includes(id) ? "x" : " "}] ${number.padEnd(6)} ${time.padStart(8)}  ${escapeLine(title)}\n`,
  );
  const ticked = entries.filter(({ id }) => ids.includes(id)).map(({ number }) => number);
  return `${lines.join("")}\nThe ticked rows are exported: --episodes ${ticked.join()}\n`;
}
