import type { HuntState, OpenedHunt } from "../../shared/contract/studio.ts";
import { describeChecks } from "../../shared/text/hunt-checks.ts";
import { groupedCount, plural } from "../base/format.ts";
import { TableHead } from "../base/ui/table-head.tsx";
import { ScrollPart } from "../base/ui/scroll-part.tsx";
import { Bar } from "./bar.tsx";
import styles from "./hunt.module.css";
import panel from "./panel.module.css";
import { describeHunt, rarestFirst, shareText } from "./describe.ts";

/** The progress of a hunt, and the rare paths of the protocol that its runs have taken. */
export function HuntProgress({ hunt }: { readonly hunt: HuntState }) {
  return (
    <ScrollPart className={panel["part"]} label="Progress of the hunt">
      <header className={panel["head"]}>
        <h3 className={panel["title"]}>{hunt.scenario}</h3>
        <span className={panel["note"]}>
          seeds {hunt.from} to {hunt.to}
        </span>
      </header>
      <Bar label="Seeds tried" value={hunt.done} max={hunt.to - hunt.from + 1} />
      <p className={styles["numbers"]}>{describeHunt(hunt)}</p>
      <output className={hunt.status === "failed" ? panel["error"] : panel["text"]}>
        {describeStatus(hunt)}
      </output>
      {hunt.opened !== undefined && (
        <>
          <p className={panel["path"]}>{hunt.opened.folder}</p>
          <HuntGaps opened={hunt.opened} />
        </>
      )}
      {hunt.status !== "running" && <Checked hunt={hunt} />}
      <RarePaths hunt={hunt} />
    </ScrollPart>
  );
}

/** The status for screen readers. They read it again with each change, so it must not change with every seed. */
function describeStatus({ status, error, failures, opened }: HuntState): string {
  const count = opened?.failures ?? failures.length;
  const found = count === 0 ? "No failure" : plural(count, "failure");
  if (opened !== undefined)
    return opened.gaps.length === 0
      ? `Every seed was run. ${found}.`
      : `The hunt is not complete. ${found} so far.`;
  switch (status) {
    case "running":
      return `${found} so far.`;
    case "over":
      return `The hunt is over. ${found}.`;
    case "cancelled":
      return `The hunt was cancelled. ${found} until then.`;
    case "failed":
      return error ?? "The hunt failed.";
    default:
      return status satisfies never;
  }
}

/** What the runs have done, and what they were checked for. */
function Checked({ hunt: { checked, failures, done } }: { readonly hunt: HuntState }) {
  if (checked === undefined)
    return done > 0 && <p className={panel["note"]}>This hunt has not recorded what it checked.</p>;
  return (
    <section className={styles["checked"]} aria-label="What was checked">
      <h4>What was checked</h4>
      <p className={panel["text"]}>{describeChecks(checked).join(" ")}</p>
      {checked.expectations.length > 0 && (
        <>
          <p className={panel["text"]}>
            {failures.length === 0
              ? "In each run, these expectations held:"
              : "Each run was checked against:"}
          </p>
          <ul className={panel["text"]}>
            {checked.expectations.map((words) => (
              <li key={words}>{words}</li>
            ))}
          </ul>
        </>
      )}
      {failures.length === 0 && <p className={panel["note"]}>Other seeds may still fail.</p>}
    </section>
  );
}

function RarePaths({ hunt }: { readonly hunt: HuntState }) {
  const rows = rarestFirst(hunt);
  if (rows.length === 0) return null;
  return (
    <table className={styles["paths"]}>
      <caption>{plural(rows.length, "rare path")} reached, the rarest first</caption>
      <TableHead titles={["Path", "Runs", "Share"]} />
      <tbody>
        {rows.map(({ path, runs, share }) => (
          <tr key={path}>
            <th scope="row">{path}</th>
            <td>{groupedCount(runs)}</td>
            <td>{shareText(share)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** The seeds that no shard has run, each with the command that runs them. */
function HuntGaps({ opened }: { readonly opened: OpenedHunt }) {
  const { gaps, shardsWithGaps, version } = opened;
  if (gaps.length === 0) return null;
  return (
    <>
      <ul className={styles["failures"]} aria-label="Gaps">
        {gaps.map(({ shard, missing, seeds, command }) => (
          <li key={shard.index} className={styles["gap"]}>
            <b>
              Shard {shard.index}/{shard.of} lacks {plural(missing, "seed")}
            </b>
            <span className={styles["found"]}>{seeds}</span>
            <code>{command}</code>
          </li>
        ))}
      </ul>
      <p className={panel["note"]}>
        {shardsWithGaps > gaps.length && `The first ${gaps.length} of ${shardsWithGaps} gaps are shown. `}
        Run these commands with Lightcone {version}, and merge again.
      </p>
    </>
  );
}
