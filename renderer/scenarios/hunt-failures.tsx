import { Play, X } from "lucide-react";
import type { HuntFailure, HuntState } from "../../shared/contract/studio.ts";
import { shrunkCount } from "../../shared/text/phrases.ts";
import { Button } from "../base/ui/button.tsx";
import { groupedCount, plural } from "../base/format.ts";
import { showProof } from "../base/shown-proof.ts";
import { labStore } from "../base/store.ts";
import { openSession, pointAt } from "./open.ts";
import styles from "./hunt.module.css";
import { ScrollPart } from "../base/ui/scroll-part.tsx";
import { showFirstFailure } from "../base/kind-views.ts";
import panel from "./panel.module.css";
import { startRun, useStudio } from "./studio.ts";

/** Most failures in the list. When most seeds fail, a longer list is not more useful. */
const shownMax = 100;

/** The seeds that failed, as they are found. A minimised failure opens at the event that proves it. */
export function HuntFailures({ hunt }: { readonly hunt: HuntState | null }) {
  const failures = hunt?.failures ?? [];
  return (
    <ScrollPart className={panel["part"]} label="Failures">
      <h3 className={panel["title"]}>{failures.length === 0 ? "Failures" : countText(hunt!)}</h3>
      {hunt?.opened !== undefined && (
        <p className={panel["note"]}>
          {failures.length === 0
            ? "No seed that was run has failed."
            : "The failures of a group break the same expectation, and are explained in the same words. That suggests one cause, but does not prove it."}
        </p>
      )}
      {failures.length === 0 && hunt?.opened === undefined && (
        <p className={panel["text"]}>
          A seed that violates an expectation appears here. Its run is first minimised to fewer nodes, faults
          and operations that still fail. Click the seed to open the run at its proof.
        </p>
      )}
      <ul className={styles["failures"]} aria-label="Seeds that failed">
        {failures.slice(0, shownMax).map((failure) => (
          <li key={failure.seed}>
            <Failure failure={failure} hunt={hunt!} />
          </li>
        ))}
      </ul>
      {(hunt?.opened?.groups ?? failures.length) > shownMax && (
        <p className={panel["text"]}>The first {shownMax} are shown.</p>
      )}
    </ScrollPart>
  );
}

const countText = ({ failures, opened }: HuntState) =>
  opened === undefined
    ? plural(failures.length, "failure")
    : `${plural(opened.failures, "failure")} in ${plural(opened.groups, "group")}`;

/** The run of an opened hunt becomes a recording of the lab only when somebody looks at it. */
async function openAtProof({ session, recording, proof }: HuntFailure): Promise<void> {
  const id =
    session ?? (await labStore.getState().run("session.import", { path: recording!, reuse: true }))?.id;
  if (id === undefined) return;
  await openSession(id, () => {
    if (!showFirstFailure() && proof !== null) pointAt([proof], proof);
    showProof();
  });
}

function Failure({ failure, hunt }: { readonly failure: HuntFailure; readonly hunt: HuntState }) {
  const { minimised } = failure;
  if (minimised === null && failure.recording === undefined) {
    return (
      <div className={styles["failure"]}>
        <FailureSummary failure={failure} />
        {hunt.status === "running" ? (
          <span className={styles["small"]}>It is being minimised; then it can be opened.</span>
        ) : (
          <Whole failure={failure} hunt={hunt} />
        )}
      </div>
    );
  }
  const open = () => void openAtProof(failure);
  return (
    <button type="button" className={styles["failure"]} title="Open it at its proof" onClick={open}>
      <FailureSummary failure={failure} />
      <span className={styles["small"]}>
        {minimised === null
          ? "Recorded on real processes, and not minimised."
          : `Minimised: ${shrunkCount(minimised.nodes, "node")}, ${shrunkCount(minimised.faults, "fault")}, ${shrunkCount(minimised.operations, "operation")}`}
      </span>
    </button>
  );
}

function FailureSummary({
  failure: { seed, words, found, group, isUnjudged },
}: {
  readonly failure: HuntFailure;
}) {
  const others = group?.seeds.filter((each) => each !== seed) ?? [];
  return (
    <>
      <span className={styles["seed"]}>
        <X className={styles["icon"]} aria-hidden />
        Seed {seed}
        {others.length > 0 && `, and ${groupedCount(group!.count - 1)} more like it`}
      </span>
      <span>{isUnjudged === true ? `Could not be judged: ${words}` : words}</span>
      <span className={styles["found"]}>{found}</span>
      {others.length > 0 && (
        <span className={styles["small"]}>
          Like it: {others.join(", ")}
          {others.length < group!.count - 1 && ", …"}
        </span>
      )}
    </>
  );
}

/** Only the first few failures are minimised. The others can be replayed as they were. */
function Whole({ failure, hunt }: { readonly failure: HuntFailure; readonly hunt: HuntState }) {
  const byName = useStudio(
    (state) => state.scenarios?.find(({ name }) => name === hunt.scenario)?.id ?? null,
  );
  const scenario = hunt.opened === undefined ? byName : hunt.opened.scenario;
  if (scenario === null) return <span className={styles["small"]}>It was not minimised.</span>;
  return (
    <span className={styles["small"]}>
      It was not minimised.{" "}
      <Button icon={Play} onClick={() => void startRun(scenario, "simulated", failure.seed)}>
        Play the whole run
      </Button>
    </span>
  );
}
