/** What the forms of a program and of real servers share. */
import { useRef, useState } from "react";
import type { CommandParams } from "../../shared/contract/contract.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { startAgreed } from "../base/allow-code.ts";
import { labStore, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Field, Input } from "../base/ui/field.tsx";
import { failureIn } from "./actions.ts";
import styles from "../base/ui/dialog-form.module.css";

export function rateProblem(rate: string): string | null {
  const isRate = Number(rate) === 0 || (Number(rate) >= 0.1 && Number(rate) <= 1000);
  return isRate ? null : "The load is 0 for none, or a number from 0.1 to 1000.";
}

type Start = (
  params: CommandParams<"cluster.new">,
  system?: CommandParams<"system.describe">,
) => Promise<boolean>;

/** Starts a cluster, and keeps the reason when it cannot start, or when one of its nodes fails at once. */
export function useStart(): readonly [
  failure: string | null,
  start: Start,
  setFailure: (text: string) => void,
] {
  const [failure, setFailure] = useState<string | null>(null);
  const start: Start = async (params, system) => {
    setFailure(null);
    try {
      if (!(await startAgreed("cluster.new", params, system))) return false;
      const found = failureIn(await labStore.getState().connection!.call("lab.state", {}));
      setFailure(found);
      return found === null;
    } catch (error) {
      setFailure(messageOf(error));
      return false;
    }
  };
  return [failure, start, setFailure];
}

/** Only the desktop application learns the path of a chosen file. */
export function PathField(props: {
  readonly label: string;
  readonly hint: string;
  readonly value: string;
  readonly onValue: (text: string) => void;
  readonly textOf?: (path: string) => string;
}) {
  const pathOf = useLab(({ files }) => files?.pathOf);
  const chooser = useRef<HTMLInputElement>(null);
  const take = (file: File | undefined) => {
    const path = file && pathOf?.(file);
    if (path !== undefined) props.onValue(props.textOf?.(path) ?? path);
  };
  // After a double click, nobody knows the folder where the lab was started.
  const paths =
    pathOf === undefined
      ? "Paths are relative to the folder where the lab was started."
      : "Choose the file, or type its whole path.";
  return (
    <Field label={props.label} hint={`${props.hint} ${paths}`}>
      {(control) => (
        <div className={styles["command"]}>
          <Input
            {...control}
            mono
            autoComplete="off"
            value={props.value}
            onChange={({ target }) => props.onValue(target.value)}
          />
          {pathOf !== undefined && (
            <>
              <Button onClick={() => chooser.current?.click()}>Choose…</Button>
              <input ref={chooser} type="file" hidden onChange={({ target }) => take(target.files?.[0])} />
            </>
          )}
        </div>
      )}
    </Field>
  );
}
