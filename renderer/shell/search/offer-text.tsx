import { Kbd } from "../../base/ui/kbd.tsx";
import type { Offer } from "./offers.ts";
import styles from "./palette.module.css";

/** The title of a command with its key, or with the reason why it cannot work. */
export function OfferText({ command, title, refusal }: Offer) {
  if (refusal != null)
    return (
      <span className={styles["refused"]}>
        {title} <small>{refusal}</small>
      </span>
    );
  return (
    <>
      {title}
      {command.keys?.[0] !== undefined && <Kbd keys={command.keys[0]} />}
    </>
  );
}
