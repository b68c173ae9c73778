/** The signature of a decision of the register: the recorded values that say what was decided, and why. */
import type { RecordedEvent } from "../../../events/event.ts";
import type { Version } from "../register.ts";
import type { Decided } from "./names.ts";

const versionOf = ({ counter, writer, value }: Version): unknown[] => [counter, writer, value];

function factsOf(decided: Decided, isRead: boolean): unknown[] {
  const respondents = "answers" in decided ? decided.answers.map(({ node }) => node).sort() : [];
  switch (decided.kind) {
    case "tag-chosen":
      return [versionOf(decided.chosen), respondents];
    case "written-back":
    case "read-returned":
      return [versionOf(decided.highest), respondents];
    case "value-kept":
    case "value-ignored": {
      const { had, got } = decided;
      // Any tag is higher than none.
      if (had.counter === 0 || got.counter === 0)
        return [had, got].map(({ counter, value }) => counter > 0 && value);
      return [had.counter, had.writer, versionOf(got)];
    }
    case "majority-reached":
      return [isRead, decided.version.counter > 0, decided.version.value, decided.answered.toSorted()];
    case "majority-missed":
      return [isRead, decided.answered.toSorted()];
    case "round-repeated":
      return [decided.round, decided.silent.toSorted()];
  }
}

export const signatureOf = (decided: Decided, { node, key, op }: RecordedEvent): string =>
  JSON.stringify([decided.kind, node, key, ...factsOf(decided, op === "get")]);
