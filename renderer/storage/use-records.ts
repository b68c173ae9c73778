/** The visible page of a node's log, and the record that the user or the subject has chosen. */
import { useCallback, useEffect, useState } from "react";
import type { NodeStorage, RecordView } from "../../shared/contract/storage.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { labStore, useLab } from "../base/store.ts";
import { idOf } from "./describe.ts";
import { callLab, untilIndexed } from "./lab-calls.ts";
import { firstShown, RecordPager, type Shown } from "./pager.ts";
import type { FetchRecords } from "./pages.ts";
import { wantedRecord } from "./subject.ts";

export interface Records {
  readonly shown: Shown;
  readonly pager: RecordPager;
  /** Always one of the page. */
  readonly chosen: RecordView | null;
  readonly choose: (record: RecordView | null) => void;
  /** Says why the subject has no record here. */
  readonly absence: string | null;
}

const recordsOf =
  (node: string, file: string): FetchRecords =>
  (after, limit) =>
    callLab("node.records", {
      node,
      file,
      limit,
      ...(after && { after: { offset: after.offset, ordinal: after.ordinal } }),
    });

/** Another node needs a new instance. */
export function useRecords(view: NodeStorage, isReadable: boolean): Records {
  const { node } = view;
  const [shown, setShown] = useState<Shown>(firstShown);
  const [pager] = useState(() => new RecordPager((file) => recordsOf(node, file), setShown));
  const [choice, setChoice] = useState<{ readonly id?: string; readonly absence?: string }>({});
  const [selection, subject] = [useLab((state) => state.selection), useLab((state) => state.subject)];
  const event = selection?.kind === "event" ? selection : null;
  useEffect(() => {
    if (isReadable) void pager.look(view);
  }, [pager, view, isReadable]);

  useEffect(() => {
    const wanted = isReadable
      ? wantedRecord({ ...labStore.getState(), selection: event, subject }, node)
      : null;
    if (wanted === null) return undefined;
    let isWanted = true;
    const find = async () => {
      if (wanted === "elsewhere")
        return { absence: `The timeline does not show ${node} storing the chosen write.` };
      const found = await untilIndexed(
        () => callLab("node.findRecord", wanted),
        () => isWanted,
      );
      if (found?.place == null)
        return {
          absence: `No record of ${wanted.step === undefined ? wanted.key : "the chosen write"} was found in this log.`,
        };
      await pager.around(found.place);
      return { id: idOf(found.place) };
    };
    void find()
      .catch((error: unknown) => ({ absence: messageOf(error) }))
      .then((found) => isWanted && setChoice(found));
    return () => {
      isWanted = false;
      setChoice({});
    };
  }, [node, pager, event, subject, isReadable]);

  // A request that the user sends brings all views back to the present.
  useEffect(
    () =>
      labStore.subscribe(({ frame }, before) => {
        if (frame !== before.frame && frame?.span === null) void pager.toEnd();
      }),
    [pager],
  );

  const choose = useCallback(
    (record: RecordView | null) => {
      pager.stay();
      setChoice(record === null ? {} : { id: idOf(record) });
    },
    [pager],
  );
  const chosen = shown.page.records.find((record) => idOf(record) === choice.id) ?? null;
  return { shown, pager, chosen, choose, absence: choice.absence ?? null };
}
