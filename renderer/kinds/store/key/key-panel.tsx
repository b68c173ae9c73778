import { KeyRound } from "lucide-react";
import { asKey } from "../../../../shared/ids.ts";
import { copiesAt } from "../../../../shared/trace/keys/copies.ts";
import type { SessionModel } from "../../../../shared/trace/state/model.ts";
import type { KeyCopies } from "../../../../shared/trace/keys/versions.ts";
import { useSubject } from "../../../base/subject.ts";
import { selectEvent, useLab } from "../../../base/store.ts";
import { EmptyState } from "../../../base/ui/empty-state.tsx";
import { agoText } from "../../../base/format.ts";
import { Button } from "../../../base/ui/button.tsx";
import { useKeyPast } from "../../../base/use-key-past.ts";
import { useAtCursor, useSteadyModel } from "../../../base/use-steady-model.ts";
import { openRequest } from "../../../data/requests.ts";
import { WhyConflict } from "./conflict-proof.tsx";
import { CopiesTable } from "./copies-table.tsx";
import styles from "./key.module.css";
import { useOwners } from "../../../base/use-owners.ts";
import { Namesake } from "../../../base/ui/namesake.tsx";
import { StrongCopies } from "./strong-copies.tsx";
import { LossText } from "./conflicts.tsx";
import { DotLabels } from "../../../base/ui/dot-labels.tsx";

/** One key on all its replicas, at the moment of the cursor. */
export function KeyPanel() {
  const model = useSteadyModel(250);
  const { key, isStrong } = useSubject();
  const mayWrite = useLab(({ mode, lecture }) => mode.kind === "live" && lecture === "off");
  if (key === null)
    return (
      <EmptyState
        icon={KeyRound}
        title="The replicas of a key appear here"
        action={mayWrite && <Button onClick={() => openRequest("put")}>Write a value…</Button>}
      >
        Once a key is written or chosen, its versions are shown replica by replica.
      </EmptyState>
    );
  return (
    <div className={styles["panel"]}>
      <KeyTitle keyName={key} />
      <Namesake name={key} isStrong={isStrong} />
      <OneKey model={model} keyName={key} isStrong={isStrong} />
    </div>
  );
}

function KeyTitle({ keyName }: { readonly keyName: string }) {
  const isLive = useLab((state) => state.mode.kind === "live");
  const hasCursor = useLab((state) => state.cursor !== null);
  return (
    <header className={styles["bar"]}>
      <h3>{keyName}</h3>
      <span className={styles["quiet"]}>
        {hasCursor ? "at the time cursor" : isLive ? "now" : "at the end of the recording"}
      </span>
    </header>
  );
}

/** The versions on each replica, calculated from all events of the key. */
function OneKey(props: {
  readonly model: SessionModel;
  readonly keyName: string;
  readonly isStrong: boolean;
}) {
  const { isKnown, problem, retry } = useKeyPast([props.keyName]);
  if (isKnown) return props.isStrong ? <StrongCopies {...props} /> : <Replicas {...props} />;
  if (problem !== null)
    return (
      <p className={styles["hint"]} role="alert">
        The earlier events of {props.keyName} could not be read. {problem}{" "}
        <Button onClick={retry}>Try again</Button>
      </p>
    );
  return <p className={styles["hint"]}>Reading the earlier events of {props.keyName}…</p>;
}

function Replicas({ model, keyName }: { readonly model: SessionModel; readonly keyName: string }) {
  const eventLog = useLab((state) => state.eventLog);
  const cursor = useLab((state) => state.cursor);
  const owners = useOwners(model, keyName);
  const copies = useAtCursor(
    () => copiesAt(eventLog, asKey(keyName), cursor, owners),
    [model, keyName, owners],
  );
  const strategy = strategyOf(model.replication?.conflicts ?? {}, keyName);
  // Only siblings are a conflict, because every other strategy combines all versions into one value.
  const concurrent = strategy === "siblings" ? siblingsOf(copies) : [];
  return (
    <div className={styles["columns"]}>
      <div className={styles["column"]}>
        {strategy !== "siblings" && (
          <p className={styles["hint"]}>
            Concurrent versions of this key are resolved to one: its conflict strategy is{" "}
            {strategy.replaceAll("-", " ")}.
          </p>
        )}
        <CopiesTable model={model} keyName={keyName} copies={copies} owners={owners} strategy={strategy} />
        <Hints model={model} copies={copies} />
      </div>
      {(concurrent.length > 1 || copies.losses.length > 0) && (
        <div className={styles["column"]}>
          {concurrent.length > 1 && (
            <WhyConflict key={`${keyName} ${concurrent.join()}`} keyName={keyName} dots={concurrent} />
          )}
          <Losses copies={copies} />
        </div>
      )}
    </div>
  );
}

/** The strategy of the longest prefix that matches the key. */
function strategyOf(conflicts: Readonly<Record<string, string>>, key: string): string {
  const fitting = Object.keys(conflicts).filter((prefix) => key.startsWith(prefix));
  const longest = fitting.sort((a, b) => b.length - a.length)[0];
  return longest === undefined ? "siblings" : conflicts[longest]!;
}

/** Versions that no other write replaced. They are siblings on a replica, or have not met yet. */
const siblingsOf = ({ newest, writes }: KeyCopies) => newest.filter((dot) => writes.has(dot));

function Hints({ model, copies }: { readonly model: SessionModel; readonly copies: KeyCopies }) {
  if (copies.hints.length === 0) return null;
  return (
    <section aria-label="Pending hints">
      <h3 className={styles["title"]}>Pending hints</h3>
      <ul className={styles["list"]}>
        {copies.hints.map(({ holder, target, dots, since, event }) => (
          <li key={`${holder} ${target}`}>
            <button type="button" className={styles["link"]} onClick={() => selectEvent(event)}>
              {holder} keeps <DotLabels dots={dots} /> for {target}
            </button>{" "}
            <span className={styles["when"]}>for {agoText(model.at - since)}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Losses({ copies }: { readonly copies: KeyCopies }) {
  const { losses, writes } = copies;
  if (losses.length === 0) return null;
  return (
    <section aria-label="Lost to last write wins">
      <h3 className={styles["title"]}>
        Lost to last write wins: {losses.length === 1 ? "1 version" : `${losses.length} versions`}
      </h3>
      <ul className={styles["list"]}>
        {losses.map(({ dot, by, value, event }) => {
          const lost = value ?? writes.get(dot)?.value ?? null;
          return (
            <li key={dot}>
              <button type="button" className={styles["link"]} onClick={() => selectEvent(event)}>
                <LossText dot={dot} by={by} value={lost} />
              </button>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
