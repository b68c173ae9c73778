/** Opens a saved demonstration by hand: the lab repeats its steps on a new cluster, which becomes the live one. */
import { Hand } from "lucide-react";
import { useCallback, useEffect, useState } from "react";
import { create } from "zustand";
import type { CommandResults } from "../../shared/contract/contract.ts";
import { LabError } from "../../shared/contract/errors.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { cancelContinuing, continueFrom, type Origin, useContinuation } from "../actions/continuing.ts";
import { currentSteps, goToStep } from "../base/demonstration.ts";
import { labStore, lacksCluster, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import styles from "../base/ui/dialog-form.module.css";
import { SelectField } from "../base/ui/field.tsx";
import { FormDialog, Problem } from "../base/ui/form.tsx";
import { Toggle } from "../base/ui/toggle.tsx";
import { ContinuingProgress } from "./step-bar.tsx";

const useOpening = create<{ readonly from: Origin | null }>()(() => ({ from: null }));
const close = (): void => useOpening.setState({ from: null });

export function OpenByHand({ from }: { readonly from: Origin }) {
  const open = () => {
    useContinuation.setState({ failure: null });
    useOpening.setState({ from });
  };
  return (
    <Button icon={Hand} onClick={open}>
      Open by hand…
    </Button>
  );
}

export function OpenByHandDialog() {
  const { from } = useOpening();
  return from !== null && <Choices from={from} />;
}

/** Null until the lab has answered. */
function useListing(from: Origin): CommandResults["hand.steps"] | null {
  const [listing, setListing] = useState<CommandResults["hand.steps"] | null>(null);
  useEffect(() => {
    labStore
      .getState()
      .connection!.call("hand.steps", { from })
      .then(setListing, (error: unknown) => {
        // Listing the steps would run its code. Opening asks for that, and repeats all of them.
        const needsAgreement = error instanceof LabError && error.code === "needs_agreement";
        setListing({ steps: [], problem: needsAgreement ? null : messageOf(error) });
      });
  }, [from]);
  return listing;
}

function Choices({ from }: { readonly from: Origin }) {
  const listing = useListing(from);
  const { steps = [], problem = null } = listing ?? {};
  const [chosen, setChosen] = useState<number | null>(null);
  const [keepsLater, setKeepsLater] = useState(true);
  const { underWay, failure } = useContinuation();
  const hasCluster = !useLab(lacksCluster);
  const step = chosen ?? steps.length;
  const isEarlier = step < steps.length;
  const submit = async () => {
    if ((await continueFrom(from, isEarlier && !keepsLater ? step : undefined)) === null) return;
    close();
    if (isEarlier && step < currentSteps().length) goToStep(step);
  };
  const cancel = useCallback(() => {
    if (useContinuation.getState().underWay !== null) cancelContinuing();
    close();
  }, []);
  return (
    <FormDialog
      title="Open by hand"
      className={styles["form"]}
      onClose={cancel}
      submitLabel="Open"
      onSubmit={listing === null || problem !== null || underWay !== null ? null : submit}
    >
      <p>
        The lab repeats the steps on a new cluster, and then waits for your choices.
        {hasCluster && " The cluster that runs now ends, and its recording is kept."}
      </p>
      {listing === null && <output>Reading the steps…</output>}
      {steps.length > 0 && problem === null && (
        <SelectField
          label="Begin after step"
          value={step}
          disabled={underWay !== null}
          options={[
            [0, "0: the empty cluster"],
            ...steps.map(({ number, title }) => [number, `${number}: ${title}`] as const),
          ]}
          onValue={(number) => setChosen(Number(number))}
        />
      )}
      {isEarlier && (
        <Toggle label="Keep the later steps, for Forward" checked={keepsLater} onChange={setKeepsLater} />
      )}
      {underWay !== null && <ContinuingProgress />}
      <Problem className={styles["failure"]} text={problem ?? failure} />
    </FormDialog>
  );
}
