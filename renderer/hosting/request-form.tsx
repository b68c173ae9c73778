/** The frame of a form that sends one request to a node, as a client would, and shows the answer. */
import { type ReactNode, useState } from "react";
import { create } from "zustand";
import { selectedNode } from "../actions/fault-commands.ts";
import type { Request } from "../base/kind-views.ts";
import { labStore, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { SelectField } from "../base/ui/field.tsx";
import { Form } from "../base/ui/form.tsx";
import { type Answer, ask, problemOf } from "./actions.ts";
import styles from "./lab.module.css";

/** It stays while the form is closed. */
const useLastNode = create<{ readonly node: string | null }>()(() => ({ node: null }));

export function RequestForm(props: {
  /** A sentence when the fields do not make a request. */
  readonly request: Request | string;
  readonly nodeLabel: string;
  readonly children: ReactNode;
}) {
  const nodes = (useLab((state) => state.lab)?.nodes ?? []).map(({ id }) => id);
  const [chosen, choose] = useState(
    () => selectedNode(labStore.getState())?.id ?? useLastNode.getState().node,
  );
  const [answer, setAnswer] = useState<Answer | "awaited" | null>(null);
  const node = nodes.find((id) => id === chosen) ?? nodes[0] ?? "";
  const submit = async () => {
    const request = problemOf(node) ?? props.request;
    if (typeof request === "string") return setAnswer({ isOk: false, text: request });
    useLastNode.setState({ node });
    setAnswer("awaited");
    setAnswer(await ask(node, request));
  };
  return (
    <Form className={styles["form"]} onSubmit={() => answer !== "awaited" && submit()}>
      {props.children}
      <SelectField
        label={props.nodeLabel}
        value={node}
        onValue={choose}
        options={nodes.map((id) => [id, id])}
      />
      <Button variant="primary" type="submit" aria-disabled={answer === "awaited"}>
        Send
      </Button>
      <output className={styles["answer"]} data-failed={answer !== "awaited" && answer?.isOk === false}>
        {answer === "awaited" ? `Waiting for ${node}…` : answer?.text}
      </output>
    </Form>
  );
}
