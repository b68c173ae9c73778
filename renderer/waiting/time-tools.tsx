/** Deliver all and Let time pass, and the line that says what the nodes' time does. */
import { ChevronDown } from "lucide-react";
import { passMsUsual } from "../../shared/contract/hand.ts";
import { formatDuration } from "../../shared/text/settings/phrases.ts";
import { duration } from "../../shared/text/time.ts";
import { detailOf } from "../../shared/events/typed.ts";
import { handOf } from "../actions/waiting.ts";
import { commandItem, findCommand, isEnabled, runCommand } from "../base/commands.ts";
import { labStore, type LabStore, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Menu } from "../base/ui/menu.tsx";
import { Tooltip } from "../base/ui/tooltip.tsx";
import { passLimits } from "./commands.ts";
import styles from "./panel.module.css";

const endings = {
  message: ", until a new message was queued.",
  request: ", until a request ended.",
  limit: ", and nothing new waits.",
  cancel: ", until you cancelled.",
};

const latestAct = ({ eventLog }: LabStore) => eventLog.lab.findLast(({ name }) => name.startsWith("hand-"));

function statusOf(state: LabStore): string {
  if (state.step !== null || state.mode.kind !== "live") return "";
  const busy = handOf(state)?.busy;
  if (busy != null) return busy === "passTime" ? "Time passes…" : "Delivering…";
  if (state.cursor !== null) return "These messages are waiting now. The next choice follows the last step.";
  const { ms = 0, until } = detailOf(latestAct(state), "hand-passed");
  return until === undefined ? "The nodes’ timers are frozen." : `${duration(ms)} passed${endings[until]}`;
}

export function TimeStatus() {
  const hand = useLab(handOf);
  const status = useLab(statusOf);
  const limit = useLab((state) => detailOf(latestAct(state), "hand-pass").ms);
  return (
    <>
      <output title={status}>{status}</output>
      {hand?.busy === "passTime" && limit !== undefined && (
        <>
          <progress
            className={styles["progress"]}
            aria-label="Time passed"
            value={hand.passedMs}
            max={limit}
          />
          {(hand.passedMs / 1_000).toFixed(1)} s of {formatDuration(limit)}
        </>
      )}
    </>
  );
}

function CommandButton(props: { readonly id: string; readonly label: string; readonly about: string }) {
  const command = findCommand(props.id)!;
  const isPossible = useLab((state) => isEnabled(command, state));
  const problem = useLab((state) => command.refusal?.(state) ?? null);
  if (problem !== null) return <Button problem={problem}>{props.label}</Button>;
  return (
    <Tooltip text={props.about} keys={command.keys?.[0]}>
      <Button disabled={!isPossible} onClick={() => runCommand(props.id)}>
        {props.label}
      </Button>
    </Tooltip>
  );
}

export function TimeTools() {
  const isBusy = useLab((state) => handOf(state)?.busy != null);
  const [isLive, isPage] = [useLab(({ mode }) => mode.kind === "live"), useLab((state) => state.isPage)];
  if (!isLive)
    return (
      !isPage && (
        <CommandButton
          id="waiting.continue"
          label="Continue by hand"
          about="Repeat the steps up to here on a new cluster, which replaces the live one"
        />
      )
    );
  return (
    <span className={styles["time"]}>
      {/* It comes first, so that no button moves under the pointer. */}
      {isBusy && <CommandButton id="waiting.cancel" label="Cancel" about="Stop here" />}
      <CommandButton
        id="waiting.all"
        label="Deliver all"
        about="Deliver the oldest message until none is left. A message whose receiver is down or cut off is lost"
      />
      <CommandButton
        id="waiting.pass"
        label="Let time pass"
        about={`Run the timers until a new message waits or a request ends, for at most ${formatDuration(passMsUsual)}`}
      />
      <Menu entries={() => passLimits.map((ms) => commandItem(`waiting.pass.${ms}`, labStore.getState()))}>
        <Button
          variant="quiet"
          icon={ChevronDown}
          title="Longest time to pass"
          aria-label="Longest time to pass"
        />
      </Menu>
    </span>
  );
}
