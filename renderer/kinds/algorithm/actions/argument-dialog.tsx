/** Asks for the argument of an algorithm's action. */
import { useState } from "react";
import { parseJson } from "../../../../shared/text/json.ts";
import { capitalised } from "../../../../shared/text/phrases.ts";
import { send, useTypedAction } from "./actions.ts";
import { closeOverlay } from "../../../base/store.ts";
import { InputField } from "../../../base/ui/field.tsx";
import { FormDialog } from "../../../base/ui/form.tsx";
import styles from "../../../base/ui/dialog-form.module.css";

export function ArgumentDialog() {
  const { action, node } = useTypedAction();
  const [typed, setTyped] = useState("");
  const submit = () => {
    closeOverlay();
    void send(node, { request: { kind: "act", action, value: (parseJson(typed) ?? typed.trim()) as never } });
  };
  return (
    <FormDialog
      title={`${capitalised(action)} at ${node}`}
      className={styles["form"]}
      onClose={closeOverlay}
      submitLabel={capitalised(action)}
      onSubmit={typed.trim() === "" ? null : submit}
    >
      <InputField
        label="Value"
        hint="A text such as milk, a number, or JSON."
        data-focus
        maxLength={10_000}
        value={typed}
        onValue={setTyped}
      />
    </FormDialog>
  );
}
