/** Says that the picture is behind the lab, since when, and why. */
import { asOfText, whyBehind } from "./as-of.ts";
import styles from "./as-of-note.module.css";
import { useLab } from "./store.ts";

/** `isFloating`: it lies over the corner of a picture. */
export function AsOfNote({ isFloating = false }: { readonly isFloating?: boolean }) {
  const [text, why] = [useLab(asOfText), useLab(whyBehind)];
  if (text === null || text === why) return null;
  return (
    <p className={styles["note"]} data-floating={isFloating}>
      {text} · <span>{why}</span>
    </p>
  );
}
