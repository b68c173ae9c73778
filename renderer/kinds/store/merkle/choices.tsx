/** The lists beside the large tree: the pair, the keys that differ, and the comparisons so far. */
import { useState } from "react";
import type { Focus } from "../../../../shared/kinds/store/trace/divergence/focus.ts";
import type { Pair } from "../../../../shared/kinds/store/trace/divergence/placement.ts";
import type { TimeMs } from "../../../../shared/ids.ts";
import { type MerkleExchange, exchangesAt } from "../../../../shared/kinds/store/trace/exchange.ts";
import { openKey } from "../../../base/chosen-key.ts";
import { labStore, select, useLab } from "../../../base/store.ts";
import { Button } from "../../../base/ui/button.tsx";
import { cx } from "../../../base/ui/cx.ts";
import { Select } from "../../../base/ui/field.tsx";
import { Toggle } from "../../../base/ui/toggle.tsx";
import { agoText, groupedCount } from "../../../base/format.ts";
import { useRefusal } from "../../../base/joined.ts";
import { describeOutcome } from "./describe.ts";
import styles from "./merkle.module.css";
import { type Choice, noChoice } from "./use-scene.ts";

const keysMax = 12;
const lookedThrough = 300;
const exchangesMax = 60;

interface Props {
  readonly focus: Focus;
  readonly now: TimeMs;
  readonly choice: Choice;
  readonly onChoose: (choice: Choice) => void;
}

export function Choices(props: Props) {
  return (
    <div className={styles["choices"]}>
      <PairForm {...props} />
      <Keys focus={props.focus} />
      <Exchanges {...props} />
    </div>
  );
}

const options = (names: readonly string[]) => names.map((node) => [node, node] as const);

function PairForm({ focus, choice, onChoose }: Props) {
  const isLive = useLab((state) => state.mode.kind === "live");
  const [from, to] = choice.pair ?? focus.diff.pair;
  const nodes = [...new Set([...focus.placement.nodes, from, to])];
  const refusal = useRefusal("merkle.compare", from);
  const choose = (pair: Pair) => onChoose({ ...noChoice, pair });
  const compare = async () => {
    const answer = await labStore.getState().run("merkle.compare", { from, to });
    if (answer !== undefined) onChoose({ pair: choice.pair, exchange: answer.exchange, count: null });
  };
  return (
    <section aria-label="The two replicas">
      <div className={styles["pair"]}>
        <Select
          aria-label="Replica"
          value={from}
          onValue={(node) => choose([node, node === to ? from : to])}
          options={options(nodes)}
        />
        <Select
          aria-label="against"
          value={to}
          onValue={(node) => choose([from, node])}
          options={options(nodes.filter((node) => node !== from))}
        />
        {isLive && (
          <Button problem={refusal} onClick={() => void compare()}>
            Compare now
          </Button>
        )}
      </div>
      <Toggle
        label="Follow the differences"
        checked={choice.pair === null && choice.exchange === null}
        onChange={(isOn) => (isOn ? onChoose(noChoice) : choose([from, to]))}
      />
    </section>
  );
}

function Keys({ focus: { diff, lead, exchange, mended } }: Pick<Props, "focus">) {
  if (lead === null) return null;
  const keys = diff.differing.slice(0, keysMax).map(({ key }) => key);
  const more = diff.differing.length - keys.length;
  const title = exchange === null && mended === null ? "Keys that differ" : "Keys that differed";
  return (
    <section aria-label={keys.length > 1 ? title : "The key"}>
      {keys.length > 1 && (
        <>
          <p className={styles["title"]}>{title}</p>
          <ul className={styles["keys"]}>
            {keys.map((key) => (
              <li key={key}>
                <Button aria-pressed={key === lead.key} onClick={() => select({ kind: "key", key })}>
                  {key}
                </Button>
              </li>
            ))}
            {more > 0 && <li className={styles["hint"]}>and {groupedCount(more)} more</li>}
          </ul>
        </>
      )}
      <button type="button" className={styles["link"]} onClick={() => openKey(lead.key)}>
        Show {lead.key} on all its replicas
      </button>
    </section>
  );
}

const isEqual = ({ ended }: MerkleExchange) => ended?.outcome === "equal";

function Exchanges({ focus, now, onChoose }: Props) {
  const history = useLab((state) => state.history);
  const [onlyFound, setOnlyFound] = useState(false);
  const recent = exchangesAt(history, now, onlyFound ? lookedThrough : exchangesMax);
  const listed = recent.filter((exchange) => !onlyFound || !isEqual(exchange)).slice(0, exchangesMax);
  return (
    <section aria-label="Comparisons">
      <p className={styles["title"]}>Comparisons</p>
      {recent.length > 0 && (
        <Toggle label="Only those that found something" checked={onlyFound} onChange={setOnlyFound} />
      )}
      <ul>
        {listed.map((exchange) => (
          <li key={exchange.id}>
            <button
              type="button"
              className={styles["item"]}
              aria-pressed={exchange.id === focus.exchange?.id}
              onClick={() => onChoose({ ...noChoice, exchange: exchange.id })}
            >
              <b>
                {exchange.asker} with {exchange.peer}
              </b>
              <span className={cx(exchange.ended?.outcome === "repaired" && styles["found"])}>
                {describeOutcome(history, exchange)}
              </span>
              <span className={styles["ago"]}>{agoText(now - exchange.began.at)} ago</span>
            </button>
          </li>
        ))}
      </ul>
      {listed.length === 0 && (
        <p className={styles["hint"]}>
          {recent.length === 0
            ? "None so far. Nodes that hold keys compare their trees in turn."
            : `None of the last ${recent.length} had to repair anything.`}
        </p>
      )}
    </section>
  );
}
