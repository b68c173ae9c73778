import { useQuestion } from "../ask.ts";
import { useWorking } from "../working.ts";
import { Button } from "./button.tsx";
import styles from "./work-sign.module.css";

/** A bar along the top of the window while there is work. A command that asks a question is not working. */
export function WorkSign() {
  const { tasks } = useWorking();
  const isAsking = useQuestion(({ question }) => question !== null);
  if (tasks.length === 0 || isAsking) return null;
  const named = tasks.findLast(({ title }) => title !== undefined);
  return (
    <div className={styles["sign"]} data-part="working">
      <div className={styles["bar"]} />
      {named !== undefined && (
        <div className={styles["named"]}>
          <output>{named.title}</output>
          {named.cancel !== undefined && <Button onClick={named.cancel}>Cancel</Button>}
        </div>
      )}
    </div>
  );
}
