/** What may happen next, by node: its actions, the messages that wait for it, and its timers. */
import { Copy, Power, Timer, TriangleAlert, VenetianMask, X } from "lucide-react";
import { type ReactNode, useLayoutEffect, useRef } from "react";
import type { Choice, HandRun, MessageChoices, NodeChoices } from "../../../../shared/contract/by-hand.ts";
import type { NodeId } from "../../../../shared/ids.ts";
import { labelTone } from "../../../../shared/kinds/algorithm/story/labels.ts";
import { formatDuration } from "../../../../shared/scenario/phrases.ts";
import { valueText } from "../../../../shared/trace/words.ts";
import { colourOf, useNodeColours } from "../../../base/colours.ts";
import { useLab } from "../../../base/store.ts";
import { ChoiceButton } from "./choice-button.tsx";
import { focusChoice } from "./commands.ts";
import styles from "./hand.module.css";
import { NodeActions } from "./node-actions.tsx";
import { keyedChoices, readyChoices } from "./store.ts";

/** A flood would make the page slow, and nobody chooses among so many. */
const listedMax = 100;

type KeyOf = (choice: Choice) => ReactNode;

function Message(props: { readonly node: NodeId; readonly message: MessageChoices; readonly keyOf: KeyOf }) {
  const { id, message, from, body, deliver, drop, duplicate } = props.message;
  const next = { node: props.node, message: id, text: message };
  const sender = useNodeColours()(from);
  const fields = Object.entries(body).map(([name, value]) => `${name}=${valueText(value)}`);
  return (
    <li data-message>
      <ChoiceButton data-choice choice={deliver} next={next} aria-description={fields.join(" ")}>
        {props.keyOf(deliver)}
        <span>
          <b>{message}</b>{" "}
          <span className={styles["sender"]}>
            from <b style={{ color: sender.strong }}>{from}</b>
          </span>{" "}
          <span className={styles["body"]}>{fields.join(" ")}</span>
        </span>
      </ChoiceButton>
      <ChoiceButton data-verb="duplicate" choice={duplicate} next={{ ...next, text: `duplicate ${message}` }}>
        <Copy aria-hidden />
      </ChoiceButton>
      <ChoiceButton data-verb="drop" choice={drop} next={{ ...next, text: `drop ${message}`, isFault: true }}>
        <X aria-hidden />
      </ChoiceButton>
    </li>
  );
}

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
  const { strong, soft } = colourOf(tone);
  return (
    <header>
      <h3 style={{ color: useNodeColours()(node).strong }}>{node}</h3>
      {label !== "" && (
        <span className={styles["label"]} title={label} style={{ color: strong, background: soft }}>
          {label}
        </span>
      )}
      {(isTraitor || !isUp) && <span className={styles["fault"]}>{isUp ? "traitor" : "down"}</span>}
      {!isOver && (
        <span className={styles["faults"]}>
          {betray !== null && (
            <ChoiceButton choice={betray} next={{ node, text: "traitor", isFault: true }}>
              <VenetianMask aria-hidden />
            </ChoiceButton>
          )}
          <ChoiceButton choice={power} next={{ node, text: isUp ? "kill" : "restart", isFault: isUp }}>
            <Power aria-hidden /> {isUp ? "Kill" : "Restart"}
          </ChoiceButton>
        </span>
      )}
    </header>
  );
}

function Waiting({ node, inbox, timers, keyOf }: NodeChoices & { readonly keyOf: KeyOf }) {
  if (inbox.length + timers.length === 0) return <p className={styles["quiet"]}>Nothing waits for {node}.</p>;
  return (
    <ul className={styles["waiting"]}>
      {inbox.slice(0, listedMax).map((message) => (
        <Message key={`${message.id} ${message.deliver.words}`} {...{ node, message, keyOf }} />
      ))}
      {inbox.length > listedMax && (
        <li className={styles["quiet"]}>and {inbox.length - listedMax} later messages</li>
      )}
      {timers.map(({ timer, afterMs, fire }) => (
        <li key={timer}>
          <ChoiceButton data-choice choice={fire} next={{ node, text: `timer: ${timer}` }}>
            {keyOf(fire)}
            <span>
              <Timer aria-hidden /> <b>{timer}</b>{" "}
              <span className={styles["body"]}>
                {formatDuration(afterMs < 10 ? afterMs : Math.round(afterMs))}
              </span>
            </span>
            {fire.breaks !== null && <TriangleAlert aria-hidden />}
          </ChoiceButton>
        </li>
      ))}
    </ul>
  );
}

export function NodeCards({ run }: { readonly run: HandRun }) {
  const ready = readyChoices(run).slice(0, keyedChoices);
  const keyOf: KeyOf = (choice) => (
    <kbd aria-hidden>{ready.includes(choice) && ready.indexOf(choice) + 1}</kbd>
  );
  const isOver = run.letRun === null;
  const focused = useRef<Element | null>(null);
  // A step removes its own button, and the keyboard must not start from the top of the page then.
  useLayoutEffect(() => {
    if (focused.current?.isConnected === false && document.activeElement === document.body) focusChoice(1);
  });
  return (
    <div
      className={styles["cards"]}
      onFocus={({ target }) => (focused.current = target.matches(":focus-visible") ? target : null)}
    >
      {run.nodes.map((choices) => (
        <section
          key={choices.node}
          className={styles["card"]}
          aria-label={choices.node}
          data-up={choices.isUp}
        >
          <Heading {...choices} isOver={isOver} />
          {!isOver && choices.actions.length > 0 && <NodeActions {...choices} />}
          {isOver ? (
            <p className={styles["quiet"]}>The run is over. Go back to take more steps.</p>
          ) : (
            <Waiting {...choices} keyOf={keyOf} />
          )}
        </section>
      ))}
    </div>
  );
}
