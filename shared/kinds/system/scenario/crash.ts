/** The crash of a process under test, as the result of its run. It violates the scenario, whatever that expects. */
import { claiming } from "../../../explain/claims/sentence.ts";
import { is } from "../../../explain/explanation.ts";
import { prove } from "../../../explain/steps/proof.ts";
import type { ExpectationResult, RunRecord } from "../../../scenario/run.types.ts";
import { quoted } from "../../../text/log.ts";
import { duration } from "../../../text/time.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { detailOf } from "../../../events/typed.ts";
import { type FaultCase, faultsIn, startOf } from "../../../trace/faults/cases.ts";
import { fatalIn } from "../../../trace/misbehaviour.ts";
import { type ProofStep, resultFieldsOf } from "../../../trace/proof.ts";
import { isCrash, lastWordsOf } from "../trace/crash.ts";

const advice = 'If it relies on a supervisor, give its process "restart: true" in the system file.';

/** Null also when the run had broken down before, which may be the cause of the crash. */
export function crashIn(record: RunRecord): ExpectationResult | null {
  const crash = record.events.find((event) => fatalIn(event) !== null);
  if (crash === undefined || !isCrash(crash)) return null;
  const text = fatalIn(crash)!;
  // Hunts group failures by the headline, and one bug may throw several errors.
  const { headline = text } = detailOf(crash, "misbehaved");
  const faults = faultsBefore(record, crash);
  const proof = prove(record.events, headline, (eventLog) => {
    const { error, stack } = lastWordsOf(eventLog, crash);
    // A recording that is full has no log lines, but the host's sentence quotes some.
    const said =
      error !== undefined
        ? [`Its last error is ${quoted(error)}.`]
        : stack.length > 0
          ? []
          : [text.slice(headline.length).trim()];
    const marks = faults.map(({ event, name }): ProofStep => ({
      event: event.id,
      role: "fault",
      label: name,
    }));
    return {
      sentences: [
        ...said,
        ...(faults.length === 0
          ? ["No fault came before."]
          : faults.map((fault) => describeFault(fault, crash))),
        advice,
      ],
      steps: [...marks, { event: crash.id, role: "wrong", label: "crashes" }],
      nodes: [crash.node],
    };
  });
  return { words: "no process crashes", verdict: "violated", ...resultFieldsOf(proof) };
}

/** Those in force, the last to begin, and the last to end. */
function faultsBefore(record: RunRecord, crash: RecordedEvent): FaultCase[] {
  const at = crash.at - startOf(record);
  const begun = faultsIn(record).filter(({ from }) => from <= at);
  const lastEnd = Math.min(at, Math.max(...begun.map(({ to }) => to)));
  return begun.filter((fault) => fault.to >= lastEnd || fault === begun.at(-1));
}

const describeFault = ({ name, event }: FaultCase, crash: RecordedEvent) =>
  claiming(
    `A fault began ${duration(Math.max(0, crash.at - event.at))} before: ${name}.`,
    is(event, { node: event.node, name: event.name }),
  );
