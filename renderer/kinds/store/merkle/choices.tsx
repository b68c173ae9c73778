/** The choices of the large tree: the pair, the keys that differ, and the comparisons so far. */
import { ChevronDown } from "lucide-react";
import { type PropsWithChildren, useState } from "react";
import type { Focus } from "../../../../shared/kinds/store/trace/divergence/focus.ts";
import type { Pair } from "../../../../shared/kinds/store/trace/divergence/placement.ts";
import type { TimeMs } from "../../../../shared/ids.ts";
import { type MerkleExchange, exchangesAt } from "../../../../shared/kinds/store/trace/exchange.ts";
import { openKey } from "../../../base/chosen-key.ts";
import { labStore, useLab } from "../../../base/store.ts";
import { Button } from "../../../base/ui/button.tsx";
import { cx } from "../../../base/ui/cx.ts";
import { Select } from "../../../base/ui/field.tsx";
import { Toggle } from "../../../base/ui/toggle.tsx";
import { agoText, groupedCount } from "../../../base/format.ts";
import { useRefusal } from "../../../base/joined.ts";
import { chooseKey } from "../../../base/subject.ts";
import { Menu } from "../../../base/ui/menu.tsx";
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
      <Keys focus={props.focus} />
      <Exchanges {...props} />
    </div>
  );
}

const options = (names: readonly string[]) => names.map((node) => [node, node] as const);

export function PairForm({ focus, choice, onChoose, children }: PropsWithChildren<Omit<Props, "now">>) {
  const isLive = useLab((state) => state.mode.kind === "live");
  const [from, to] = choice.pair ?? focus.diff.pair;
  const nodes = [...new Set([...focus.placement.nodes, from, to])];
  const refusal = useRefusal("merkle.compare", from);
  const choose = (pair: Pair) => onChoose({ ...noChoice, pair });
  const compare = async () => {
    const answer = await labStore.getState().run("merkle.compare", { from, to });
    if (answer !== undefined) onChoose({ ...noChoice, pair: choice.pair, exchange: answer.exchange });
  };
  return (
    <section aria-label="The two replicas" className={styles["pair"]} data-control>
      <Select
        aria-label="Replica"
        value={from}
        onValue={(node) => choose([node, node === to ? from : to])}
        options={options(nodes)}
      />
      <Select
        aria-label="Other replica"
        value={to}
        onValue={(node) => choose([from, node])}
        options={options(nodes.filter((node) => node !== from))}
      />
      {isLive && (
        <Button problem={refusal} onClick={() => void compare()}>
          Compare now
        </Button>
      )}
      <Toggle
        label="Follow the differences"
        checked={choice.pair === null && choice.exchange === null && choice.opened === null}
        onChange={(isOn) => (isOn ? onChoose(noChoice) : choose([from, to]))}
      />
      {children}
    </section>
  );
}

function Keys({ focus }: Pick<Props, "focus">) {
  const { key, exchange, repair, others } = focus;
  const before = exchange === null && repair === null ? [] : (repair ?? focus).diff.differing;
  const repaired = before.map((place) => place.key).filter((each) => each !== key && !others.includes(each));
  const title = key === null ? "Keys that" : "Other keys that";
  return (
    <>
      {key !== null && (
        <button type="button" className={styles["link"]} onClick={() => openKey(key, false)}>
          Show {key} on all its replicas
        </button>
      )}
      <KeyButtons title={`${title} differ in the cluster`} keys={others} />
      <KeyButtons title={`${title} differed`} keys={repaired} />
    </>
  );
}

function KeyButtons({ title, keys }: { readonly title: string; readonly keys: readonly string[] }) {
  if (keys.length === 0) return null;
  return (
    <section aria-label={title}>
      <p className={styles["title"]}>{title}</p>
      <ul className={styles["keys"]}>
        {keys.slice(0, keysMax).map((key) => (
          <li key={key}>
            <Button onClick={() => chooseKey(key, false)}>{key}</Button>
          </li>
        ))}
        {keys.length > keysMax && <li className={styles["hint"]}>{moreThanListed(keys)}</li>}
      </ul>
    </section>
  );
}

const moreThanListed = (keys: readonly string[]) => `and ${groupedCount(keys.length - keysMax)} more`;

/** The sentence about the whole cluster. Where there is no room for the lists, it opens the keys that differ. */
export function ClusterVerdict({
  text,
  others,
}: {
  readonly text: string;
  readonly others: readonly string[];
}) {
  if (others.length === 0) return <p className={styles["cluster"]}>{text}</p>;
  const entries = [
    { heading: "Show another key that differs" },
    ...others.slice(0, keysMax).map((key) => ({ label: key, run: () => chooseKey(key, false) })),
    ...(others.length > keysMax ? [{ heading: moreThanListed(others) }] : []),
  ];
  return (
    <Menu entries={entries}>
      <button type="button" className={cx(styles["link"], styles["cluster"])}>
        {text} <ChevronDown size="1em" aria-hidden />
      </button>
    </Menu>
  );
}

const isEqual = ({ ended }: MerkleExchange) => ended?.outcome === "equal";

function Exchanges({ focus, now, onChoose }: Props) {
  const eventLog = useLab((state) => state.eventLog);
  const [onlyFound, setOnlyFound] = useState(false);
  const recent = exchangesAt(eventLog, now, onlyFound ? lookedThrough : exchangesMax);
  const listed = recent.filter((exchange) => !onlyFound || !isEqual(exchange)).slice(0, exchangesMax);
  return (
    <section aria-label="Comparisons">
      <p className={styles["title"]}>Comparisons</p>
      {recent.length > 0 && (
        <Toggle label="Only those that found differences" checked={onlyFound} onChange={setOnlyFound} />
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
                {describeOutcome(eventLog, exchange)}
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
