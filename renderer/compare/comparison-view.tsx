import { ChevronDown, ChevronUp, X } from "lucide-react";
import { useEffect } from "react";
import { type DifferenceKind, sides, summaryOf } from "../../shared/trace/compare/comparison.ts";
import { sentenceOf } from "../../shared/trace/words/sentences.ts";
import { registerCommands, type WindowCommand } from "../base/commands.ts";
import { Aloud } from "../base/ui/aloud.tsx";
import { Button, IconButton } from "../base/ui/button.tsx";
import { Toggle } from "../base/ui/toggle.tsx";
import { groupedCount } from "../base/format.ts";
import { openSession } from "../scenarios/open.ts";
import { Progress } from "./compare-panel.tsx";
import styles from "./compare.module.css";
import { closeComparison, compare, type Shown, useComparing, walk, walkedOf } from "./comparing.ts";
import { RowTable } from "./row-table.tsx";
import { RunDiagram } from "./run-diagram.tsx";
import { ExportButton, SideBySideView } from "./side-by-side-view.tsx";

const commands: readonly WindowCommand[] = [
  { id: "compare.next", title: "Next difference", group: "Session", keys: ["N"], run: () => walk(1) },
  {
    id: "compare.previous",
    title: "Previous difference",
    group: "Session",
    keys: ["Shift+N"],
    run: () => walk(-1),
  },
  {
    id: "compare.close",
    title: "Close the comparison",
    group: "Session",
    keys: ["Escape"],
    run: closeComparison,
  },
];

const parts = [
  ["table", "What the clients saw"],
  ["differences", "Differences"],
] as const;

/** Two runs side by side. It takes the place of all panels. */
export function ComparisonView({ shown }: { readonly shown: Shown }) {
  const { title, runs, comparison, table, hasBackground } = shown;
  const part = useComparing((state) => state.part);
  const isTable = part === "table" && table !== null;
  useEffect(() => registerCommands(commands), []);
  function open(column: number) {
    closeComparison();
    void openSession(runs[sides[column]!].session, () => {});
  }
  return (
    <main className={styles[isTable ? "sheet" : "view"]} aria-label="Comparison">
      <header className={styles["bar"]}>
        <h1>{title}</h1>
        {table !== null &&
          parts.map(([name, label]) => (
            <Button
              key={name}
              variant={name === part ? "primary" : "plain"}
              aria-pressed={name === part}
              onClick={() => useComparing.setState({ part: name })}
            >
              {label}
            </Button>
          ))}
        <p className={styles["rest"]}>{!isTable && summaryOf(comparison)}</p>
        {isTable ? (
          <ExportButton table={table} name="comparison" />
        ) : (
          <Toggle
            label="Background"
            checked={hasBackground}
            onChange={(on) => void compare(title, runs, on)}
          />
        )}
        <IconButton icon={X} label="Close the comparison" keys="Escape" onClick={closeComparison} />
      </header>
      {isTable ? (
        <SideBySideView
          table={table}
          actionsOf={(column) => [{ label: "Open this run", run: () => open(column) }]}
        />
      ) : (
        <Differences shown={shown} />
      )}
    </main>
  );
}

function Differences({ shown }: { readonly shown: Shown }) {
  const isBusy = useComparing(({ progress }) => progress !== null);
  return (
    <>
      <div className={styles["diagrams"]}>
        {sides.map((side) => (
          <RunDiagram key={side} shown={shown} side={side} />
        ))}
      </div>
      <Walker shown={shown} />
      {isBusy ? <Progress /> : <RowTable shown={shown} />}
    </>
  );
}

function Walker({ shown: { comparison, runs } }: { readonly shown: Shown }) {
  const { row, kind } = useComparing();
  const walked = walkedOf(comparison, kind);
  const place = row === null ? -1 : walked.indexOf(row);
  const choose = (next: DifferenceKind | null) =>
    useComparing.setState({ kind: next, row: walkedOf(comparison, next)[0] ?? null });
  const sentences = sides.map(
    (side) => `${runs[side].title}: ${row?.[side] ? sentenceOf(row[side], runs[side].eventLog) : "nothing."}`,
  );
  return (
    <div className={styles["bar"]}>
      {[[null, comparison.differences.length] as const, ...comparison.counts].map(([name, count]) => (
        <Button
          key={name}
          variant={name === kind ? "primary" : "plain"}
          aria-pressed={name === kind}
          onClick={() => choose(name)}
        >
          {name ?? "all differences"} <b>{groupedCount(count)}</b>
        </Button>
      ))}
      <span className={styles["rest"]} />
      <output>
        {place !== -1 && `Difference ${groupedCount(place + 1)} of ${groupedCount(walked.length)}`}
        {row !== null && (
          <Aloud>
            , {row.how}. {sentences.join(" ")}
          </Aloud>
        )}
      </output>
      <IconButton
        icon={ChevronUp}
        variant="plain"
        label="Previous difference"
        keys="Shift+N"
        onClick={() => walk(-1)}
      />
      <IconButton
        icon={ChevronDown}
        variant="plain"
        label="Next difference"
        keys="N"
        onClick={() => walk(1)}
      />
    </div>
  );
}
