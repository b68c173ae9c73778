/** The notation on one sheet. docs/sketch.md has all of it. */
import styles from "./notation.module.css";

const forms = [
  ["P: a", "an event a on the lane P"],
  ["P -> Q: m1", "a message"],
  ["P -> Q: m2 ...", "it stays in flight"],
  ["... m2", "and arrives here"],
  ["P -x Q: m3", "a lost message"],
  ["P -> Q, R: m4", "a broadcast"],
  ["P sends to Q as p1", "a send with a name"],
  ["Q receives p1 as q2", "and its receive"],
  ["Q crashes", "its lane has a gap"],
  ["Q restarts", "until this line"],
  ["cut: a, send m1", "a cut after these events"],
  ["title: Gossip", "the headline"],
  ["caption: P asks", "a headline for one step"],
  ["ask: Is a before b?", "a question for the class"],
] as const;

export function Notation() {
  return (
    <dl className={styles["notation"]}>
      {forms.map(([form, meaning]) => (
        <div key={form}>
          <dt>{form}</dt>
          <dd>{meaning}</dd>
        </div>
      ))}
    </dl>
  );
}
