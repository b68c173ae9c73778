/** Steps through the messages of one comparison, with a sentence for each and the cost so far. */
import { LocateFixed, Pause, Play, SkipBack, SkipForward, StepBack, StepForward } from "lucide-react";
import { useEffect, useEffectEvent, useState } from "react";
import type { MerkleExchange } from "../../../../shared/kinds/store/trace/exchange.ts";
import { runCommand } from "../../../base/commands.ts";
import { labStore } from "../../../base/store.ts";
import { IconButton } from "../../../base/ui/button.tsx";
import { describeCost, describeMessage } from "./describe.ts";
import styles from "./merkle.module.css";

const playEveryMs = 1_100;

export function ExchangeSteps(props: {
  readonly exchange: MerkleExchange;
  /** The number of messages that are shown; null follows the newest. */
  readonly chosen: number | null;
  readonly onChoose: (count: number | null) => void;
}) {
  const { exchange, chosen, onChoose } = props;
  const { messages, asker, peer, ended } = exchange;
  const [isPlaying, setPlaying] = useState(false);
  const count = Math.min(chosen ?? messages.length, messages.length);
  const isLast = count >= messages.length;
  const show = (to: number) => onChoose(to >= messages.length ? null : Math.max(1, to));
  const goOn = useEffectEvent(() => (isLast ? setPlaying(false) : show(count + 1)));
  useEffect(() => {
    if (!isPlaying) return undefined;
    const timer = setInterval(goOn, playEveryMs);
    return () => clearInterval(timer);
  }, [isPlaying]);
  const go = (to: number) => {
    setPlaying(false);
    show(to);
  };
  const message = messages[count - 1];
  const bytes = messages.slice(0, count).reduce((sum, each) => sum + each.bytes, 0);
  return (
    <section className={styles["steps"]} aria-label={`Comparison of ${asker} with ${peer}`}>
      <IconButton icon={SkipBack} label="First message" disabled={count <= 1} onClick={() => go(1)} />
      <IconButton
        icon={StepBack}
        label="Previous message"
        disabled={count <= 1}
        onClick={() => go(count - 1)}
      />
      <IconButton
        icon={isPlaying ? Pause : Play}
        label={isPlaying ? "Stop" : "Play the messages"}
        disabled={messages.length === 0}
        onClick={() => {
          if (!isPlaying && isLast) show(1);
          setPlaying(!isPlaying);
        }}
      />
      <IconButton icon={StepForward} label="Next message" disabled={isLast} onClick={() => go(count + 1)} />
      <IconButton
        icon={SkipForward}
        label="Last message"
        disabled={isLast}
        onClick={() => go(messages.length)}
      />
      {message !== undefined && (
        <IconButton
          icon={LocateFixed}
          label="Show this message on the timeline"
          onClick={() => pointAt(message.send.id)}
        />
      )}
      <output className={styles["said"]}>
        {message === undefined
          ? "No message has been sent yet."
          : `${count} of ${messages.length}: ${describeMessage(exchange, message)}`}
      </output>
      <span className={styles["hint"]}>
        {describeCost(bytes, isLast && ended?.outcome !== "given up" ? (ended?.everything ?? 0) : 0)}
      </span>
    </section>
  );
}

function pointAt(id: number): void {
  const { select, mark } = labStore.getState();
  mark([id]);
  select({ kind: "event", id });
  runCommand("timeline.centre");
}
