/** The sentence below the zones of the cluster picture. */
import type { Size } from "../base/ui/use-size.ts";
import styles from "./cluster-map.module.css";

/** Its height in em. That does not depend on its words, so that no fault moves the boxes. */
export const sentenceEms = ({ width, em }: Size): number => (width < 38 * em ? 2.6 : 1.6);

/** `bottom` and `right` are the room that it leaves to other captions, in em. */
export function ZoneSentence(props: {
  readonly text: string;
  readonly whole: Size;
  readonly bottom: number;
  readonly right: number;
}) {
  const { text, whole, bottom, right } = props;
  const style = { bottom: `${bottom}em`, marginRight: `${right}em`, height: `${sentenceEms(whole)}em` };
  return (
    <p className={styles["sentence"]} style={style} data-narrow={whole.width < (24 + right) * whole.em}>
      <span>
        {text
          .split(/(\S+-\S+)/)
          .map((part, index) => (index % 2 === 0 ? part : <span key={`${index} ${part}`}>{part}</span>))}
      </span>
    </p>
  );
}
