/** The two speeds and By hand, side by side. */
import { isByHand } from "../actions/waiting.ts";
import { findCommand, runCommand } from "../base/commands.ts";
import { useRefusal } from "../base/joined.ts";
import { isSimulated, useLab } from "../base/store.ts";
import { ProblemTip, refusing } from "../base/ui/refusal.tsx";
import { Tooltip } from "../base/ui/tooltip.tsx";
import styles from "./lab-bar.module.css";
import { paceTexts, paceTitles, simulatedPaceTexts } from "./speeds.ts";

const titles = { ...paceTitles, hand: "By hand" };
const shortTitles = { real: "Real", slow: "Slow", hand: titles.hand };
const handText = "The nodes’ timers and the load are frozen. Each message waits until you deliver it.";

function Option({ name, about }: { readonly name: keyof typeof titles; readonly about: string }) {
  const chosen = useLab((state) => (isByHand(state) ? "hand" : state.lab?.pace));
  const refusal = useRefusal("pace.set");
  const problem = name === chosen ? null : refusal;
  const button = (
    <button
      type="button"
      aria-label={titles[name]}
      aria-pressed={name === chosen}
      disabled={chosen === undefined}
      data-pace={name}
      onClick={() => name !== chosen && runCommand(`pace.${name}`)}
      {...(problem !== null && refusing(problem))}
    >
      {shortTitles[name]}
      <span>{titles[name].slice(shortTitles[name].length)}</span>
    </button>
  );
  return problem === null ? (
    <Tooltip text={about} keys={findCommand(`pace.${name}`)?.keys?.[0]}>
      {button}
    </Tooltip>
  ) : (
    <ProblemTip problem={problem} label={titles[name]}>
      {button}
    </ProblemTip>
  );
}

export function PaceChoice() {
  const texts = useLab(isSimulated) ? simulatedPaceTexts : paceTexts;
  const hasHand = useLab(({ lab }) => lab?.byHand !== undefined);
  return (
    <span className={styles["pace"]}>
      <Option name="real" about={texts.real} />
      <Option name="slow" about={texts.slow} />
      {hasHand && <Option name="hand" about={handText} />}
    </span>
  );
}
