/** Tests what the product blames by running again: without a true cause, its result is gone. */
import { type Account, accountsOf, stepAt } from "./blame.ts";
import type { Incident } from "./incidents.ts";
import { type Cause, play, type Played, type PlayedIncident } from "./play.ts";

/** A result as the nodes and clients show it. */
interface Result {
  readonly facts: readonly string[];
  /** The place of the step, in its incident, by which it had come about. */
  readonly place: number;
}

/** Null if the nodes and clients do not show what the account tells. */
function resultOf({ fact, event }: Account, incident: PlayedIncident): Result | null {
  for (const [place, step] of incident.steps.entries()) {
    const facts = [...step.facts].filter((each) => each.startsWith(fact));
    if (step.last >= event && facts.length > 0) return { facts, place };
  }
  // A request may show its result before its last event.
  const place = incident.steps.findLastIndex((step) =>
    step.facts.values().some((each) => each.startsWith(fact)),
  );
  if (place === -1) return null;
  return { facts: [...incident.steps[place]!.facts].filter((each) => each.startsWith(fact)), place };
}

const causesOf = ({ incident, steps }: PlayedIncident): Cause[] =>
  steps.flatMap(({ fault }) => (fault === undefined ? [] : { incident, fault }));

const nameOf = (causes: readonly Cause[]): string =>
  causes.map(({ incident, fault }) => `"${fault}" of ${incident.key}`).join(" and ");

/**
 * Each entry is what must be left out to test one blame. That is one fault or choice, or all of an earlier incident
 * if the account cites another of its acts, such as a heal.
 */
export function blamedBy({ acts, messages }: Account, { incidents }: Played): Cause[][] {
  const blamed = incidents.flatMap((played) => {
    const steps = [
      ...acts.flatMap(({ id }) => stepAt(played, id) ?? []),
      ...played.steps.filter(({ message, fault }) => fault !== undefined && messages.includes(message!)),
    ];
    const isEarlier = played !== incidents.at(-1);
    return steps.flatMap(({ fault }) => {
      if (fault !== undefined) return [[{ incident: played.incident, fault }]];
      return isEarlier ? [causesOf(played)] : [];
    });
  });
  return [...new Map(blamed.map((causes) => [nameOf(causes), causes])).values()];
}

/** The runs of some incidents in which faults are left out. Each is played once. */
class Reruns {
  readonly #sequence: readonly Incident[];
  readonly #runs = new Map<string, PlayedIncident>();

  constructor(sequence: readonly Incident[]) {
    this.#sequence = sequence;
  }

  async isGone({ facts, place }: Result, without: readonly Cause[]): Promise<boolean> {
    const name = nameOf(without);
    if (!this.#runs.has(name))
      this.#runs.set(name, (await play(this.#sequence, { without })).incidents.at(-1)!);
    const run = this.#runs.get(name)!;
    // What came about before the first missing step is the same in both runs, and is another result.
    const first = run.steps.findIndex(({ isLeftOut }) => isLeftOut);
    const steps = run.steps.slice(first > place ? 0 : Math.max(0, first), place + 1);
    return !facts.every((fact) => steps.some((step) => step.facts.has(fact)));
  }
}

export interface Judgement {
  readonly findings: string[];
  /** How many blames were tested by a run without them. */
  readonly blames: number;
}

/**
 * Judges the accounts of the last incident. Of one that follows another, only the blames on the earlier one are tested,
 * because its own are tested when it is played alone.
 */
export async function judgeCauses(played: Played, accounts = accountsOf(played)): Promise<Judgement> {
  const own = played.incidents.at(-1)!;
  const isAlone = played.incidents.length === 1;
  const reruns = new Reruns(played.incidents.map(({ incident }) => incident));
  const findings: string[] = [];
  let blames = 0;
  for (const account of accounts) {
    const result = resultOf(account, own);
    const blamed = blamedBy(account, played);
    const tested = blamed.filter(([cause]) => isAlone || cause?.incident !== own.incident);
    const found = account.refuted.map((text) => `refuted: ${text}`);
    const chosen = played.incidents.flatMap(({ steps }) => steps.map(({ message }) => message));
    if (account.messages.some((message) => !chosen.includes(message)))
      found.push("blames a message that nobody chose");
    if (result === null) {
      if (tested.length > 0 && account.fact !== "no result") found.push("the nodes do not show this result");
      else if (tested.some(([cause]) => cause?.incident !== own.incident))
        found.push("cites an earlier incident");
    } else {
      blames += tested.length;
      for (const causes of tested) found.push(...(await judgeBlame(account, result, causes, reruns)));
      if (
        isAlone &&
        account.kind !== null &&
        blamed.length === 0 &&
        (await reruns.isGone(result, causesOf(own)))
      )
        found.push("names no cause, although the result is gone without the faults");
    }
    findings.push(...found.map((text) => `${text} (${account.words})`));
  }
  if (isAlone)
    for (const kind of own.incident.shows)
      if (!accounts.some((account) => account.kind === kind && resultOf(account, own) !== null))
        findings.push(`shows no ${kind}`);
  return { findings, blames };
}

async function judgeBlame(
  { kind }: Account,
  result: Result,
  causes: readonly Cause[],
  reruns: Reruns,
): Promise<string[]> {
  const isGone = await reruns.isGone(result, causes);
  const [cause] = causes;
  const marked = (kind === null ? undefined : cause?.incident.sufficient?.[kind]) ?? [];
  if (cause === undefined || !marked.includes(cause.fault))
    return isGone ? [] : [`false cause: ${nameOf(causes)}`];
  if (isGone) return [`marked as one of several sufficient causes, but it is needed: ${nameOf(causes)}`];
  const all = marked.map((fault) => ({ incident: cause.incident, fault }));
  const others = all.filter(({ fault }) => fault !== cause.fault);
  const isSufficient = !(await reruns.isGone(result, others)) && (await reruns.isGone(result, all));
  return isSufficient ? [] : [`false cause: ${nameOf(causes)}`];
}
