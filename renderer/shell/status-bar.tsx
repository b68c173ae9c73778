import { Circle, History as Past, Unplug } from "lucide-react";
import type { ReactNode } from "react";
import { behindText } from "../base/past.ts";
import { useLab } from "../base/store.ts";
import { cx } from "../base/ui/cx.ts";
import { Tooltip } from "../base/ui/tooltip.tsx";
import { useSteadyModel } from "../base/use-steady-model.ts";
import styles from "./status-bar.module.css";
import { bytesText, groupedCount, dateText } from "../base/words.ts";

function Item(props: { readonly tip: string; readonly tone?: "bad" | "good"; readonly children: ReactNode }) {
  return (
    <Tooltip text={props.tip} side="top">
      <span className={cx(styles["item"], props.tone !== undefined && styles[props.tone])}>
        {props.children}
      </span>
    </Tooltip>
  );
}

function LiveNumbers() {
  const lab = useLab((state) => state.lab);
  const rates = useLab((state) => state.rates);
  if (lab === null) return null;
  const alive = lab.nodes.filter((node) => node.status === "running").length;
  const all = lab.nodes.length;
  return (
    <>
      <Item tip="Nodes that run, of all nodes of the cluster" tone={alive === all ? "good" : "bad"}>
        nodes alive <b>{`${alive}/${all}`}</b>
      </Item>
      <Item tip="Replies to clients over the last second">
        <b>{rates.operationsPerSecond.toFixed(rates.operationsPerSecond < 10 ? 1 : 0)}</b> ops/s
      </Item>
      <Item tip="Events recorded over the last second">
        <b>{groupedCount(rates.eventsPerSecond)}</b> events/s
      </Item>
    </>
  );
}

/** Conflicts and lost writes at the moment of the cursor. Empty while there are none. */
function Damage() {
  const { conflicts, losses } = useSteadyModel(1_000);
  return (
    <>
      {conflicts.size > 0 && (
        <Item tip="Keys whose replicas hold concurrent versions" tone="bad">
          in conflict <b>{groupedCount(conflicts.size)}</b>
        </Item>
      )}
      {losses.size > 0 && (
        <Item tip="Versions that lost to a concurrent one under last write wins" tone="bad">
          lost writes <b>{groupedCount(losses.size)}</b>
        </Item>
      )}
    </>
  );
}

/**
 * Says which time is shown: the present, how far the view is behind it, the past, or the state before the connection
 * was lost.
 */
function Standing() {
  const mode = useLab((state) => state.mode);
  const connected = useLab((state) => state.connected);
  const behind = useLab(behindText);
  const [Sign, tone, text] =
    mode.kind === "recorded"
      ? [Past, "recorded", "recorded"]
      : connected !== "open"
        ? [Unplug, "lost", "not connected"]
        : behind === null
          ? [Circle, "live", "live"]
          : [Circle, "old", `${behind} behind`];
  return (
    <span className={cx(styles["mode"], styles[tone])}>
      <Sign aria-hidden fill={Sign === Circle ? "currentColor" : "none"} />
      {text}
    </span>
  );
}

export function StatusBar() {
  const lab = useLab((state) => state.lab);
  const mode = useLab((state) => state.mode);
  const session = mode.kind === "recorded" ? mode.session : (lab?.session ?? null);
  const isLive = mode.kind === "live";
  return (
    <footer className={styles["bar"]}>
      <Standing />
      {isLive && <LiveNumbers />}
      <Damage />
      <span className={styles["gap"]} />
      {isLive && session?.recording === false && (
        <Item tip={session.note ?? "What happens now is not recorded."} tone="bad">
          <b>not recording</b>
        </Item>
      )}
      {session !== null && (
        <Item tip={`Begun ${dateText(session.createdAt)}, in ${session.path}`}>
          {session.name} · <b>{bytesText(session.bytes)}</b> · <b>{groupedCount(session.events)}</b> events
        </Item>
      )}
      {lab !== null && <Item tip="Lightcone's version">{lab.version}</Item>}
    </footer>
  );
}
