/** What may happen next, by node: its actions, the messages that wait for it, and its timers. */
import { Power, Timer, TriangleAlert, VenetianMask } from "lucide-react";
import type { HandRun, NodeChoices } from "../../../../shared/contract/by-hand.ts";
import { labelTone } from "../../../../shared/kinds/algorithm/story/labels.ts";
import { formatDuration } from "../../../../shared/text/settings/phrases.ts";
import type { OfferedMessage } from "../../../base/offers.ts";
import { useLab } from "../../../base/store.ts";
import { Chip, Inbox, Inboxes, Quiet, WideOffer } from "../../../waiting/inboxes.tsx";
import { OfferButton } from "../../../waiting/offer-button.tsx";
import styles from "./hand.module.css";
import { NodeActions } from "./node-actions.tsx";
import { digitOf, messagesOf, offerOf } from "./offers.ts";

function Heading({
  node,
  label,
  isUp,
  isTraitor,
  power,
  betray,
  isOver,
}: NodeChoices & { readonly isOver: boolean }) {
  const tone = useLab(({ eventLog }) => labelTone(eventLog, label));
  return (
    <>
      {label !== "" && <Chip tone={tone} text={label} />}
      {(isTraitor || !isUp) && <Chip tone="danger" text={isUp ? "traitor" : "down"} />}
      {!isOver && (
        <span className={styles["faults"]} data-up={isUp}>
          {betray !== null && (
            <OfferButton offer={offerOf(betray)} next={{ node, text: "traitor", isFault: true }}>
              <VenetianMask aria-hidden />
            </OfferButton>
          )}
          <OfferButton offer={offerOf(power)} next={{ node, text: isUp ? "kill" : "restart", isFault: isUp }}>
            <Power aria-hidden /> {isUp ? "Kill" : "Restart"}
          </OfferButton>
        </span>
      )}
    </>
  );
}

const timerItems = (run: HandRun, { node, timers }: NodeChoices) =>
  timers.map(({ timer, afterMs, fire }) => (
    <li key={timer}>
      <WideOffer label={digitOf(run, fire)} offer={offerOf(fire)} next={{ node, text: `timer: ${timer}` }}>
        <Timer aria-hidden /> <b>{timer}</b>{" "}
        <Quiet>{formatDuration(afterMs < 10 ? afterMs : Math.round(afterMs))}</Quiet>{" "}
        {fire.breaks !== null && <TriangleAlert aria-hidden />}
      </WideOffer>
    </li>
  ));

const bodyOf = ({ values }: OfferedMessage) => <Quiet>{values?.join(" ")}</Quiet>;

function NodeCard({ run, choices }: { readonly run: HandRun; readonly choices: NodeChoices }) {
  const { node, actions, inbox, timers } = choices;
  const isOver = run.letRun === null;
  const above = isOver ? (
    <Quiet>The run is over. Go back to take more steps.</Quiet>
  ) : (
    <>
      {actions.length > 0 && <NodeActions {...choices} />}
      {inbox.length + timers.length === 0 && <Quiet>Nothing is pending for {node}.</Quiet>}
    </>
  );
  return (
    <Inbox
      {...{ node, above, bodyOf }}
      isCompact
      heading={<Heading {...choices} isOver={isOver} />}
      messages={messagesOf(run).filter(({ to }) => to === node)}
      below={isOver ? [] : timerItems(run, choices)}
    />
  );
}

export function NodeCards({ run }: { readonly run: HandRun }) {
  return (
    <div className={styles["cards"]}>
      <Inboxes>
        {run.nodes.map((choices) => (
          <NodeCard key={choices.node} {...{ run, choices }} />
        ))}
      </Inboxes>
    </div>
  );
}
