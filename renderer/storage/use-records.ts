/** The visible page of a node's log, and the record that the user, the subject or the time cursor has chosen. */
import { useCallback, useEffect, useState } from "react";
import type { CommandParams } from "../../shared/contract/contract.ts";
import type { RowName } from "../../shared/contract/log-contents.ts";
import type { TimeMs } from "../../shared/ids.ts";
import type { NodeStorage, RecordView } from "../../shared/contract/storage.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { labStore, useLab } from "../base/store.ts";
import { idOf } from "./describe.ts";
import { callLab, untilIndexed } from "./lab-calls.ts";
import { firstShown, RecordPager, type Shown } from "./pager.ts";
import type { FetchRecords } from "./pages.ts";
import { wantedRecord } from "./subject.ts";
import { type KeyRecords, useKeyRecords } from "./use-key-records.ts";

export interface Records {
  readonly shown: Shown;
  readonly pager: RecordPager;
  /** While only one key is shown, its records are listed in place of the page. */
  readonly ofKey: KeyRecords | null;
  readonly listed: readonly RecordView[];
  /** One of the listed records, or else of the page. */
  readonly chosen: RecordView | null;
  /** False while the subject, the selection or the time cursor decides. */
  readonly isUsersChoice: boolean;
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

function describeAbsence({ key, step, until }: CommandParams<"node.findRecord">): string {
  if (until !== undefined) return "This log has no data from before that moment.";
  return `No record of ${step === undefined ? key : "the chosen write"} was found in this log.`;
}

/** A search reads the index of the whole log, so it waits until the cursor has rested this long. */
const restMs = 200;

function useRestingCursor(): TimeMs | null {
  const cursor = useLab((state) => state.cursor);
  const [resting, setResting] = useState(cursor);
  useEffect(() => {
    const timer = setTimeout(() => setResting(cursor), restMs);
    return () => clearTimeout(timer);
  }, [cursor]);
  return resting;
}

/** Another node needs a new instance. */
export function useRecords(view: NodeStorage, isReadable: boolean, only: RowName | null): Records {
  const { node } = view;
  const ofKey = useKeyRecords(view, isReadable ? only : null);
  const [shown, setShown] = useState<Shown>(firstShown);
  const [pager] = useState(() => new RecordPager((file) => recordsOf(node, file), setShown));
  const [choice, setChoice] = useState<{
    readonly id?: string;
    readonly absence?: string;
    readonly isUsers?: true;
  }>({});
  const [selection, subject] = [useLab((state) => state.selection), useLab((state) => state.subject)];
  const event = selection?.kind === "event" ? selection : null;
  const cursor = useRestingCursor();
  useEffect(() => {
    if (isReadable) void pager.look(view);
  }, [pager, view, isReadable]);

  useEffect(() => {
    const wanted = isReadable
      ? wantedRecord({ ...labStore.getState(), selection: event, subject, cursor }, node)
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
      if (found?.place == null) return { absence: describeAbsence(wanted) };
      await pager.around(found.place);
      return { id: idOf(found.place) };
    };
    void find()
      .catch((error: unknown) => ({ absence: messageOf(error) }))
      .then((found) => isWanted && setChoice(found));
    return () => {
      isWanted = false;
      setChoice({});
      if (wanted !== "elsewhere" && wanted.until !== undefined && labStore.getState().cursor === null)
        void pager.toEnd();
    };
  }, [node, pager, event, subject, cursor, isReadable]);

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
      // The other parts of the view describe the page, and it is listed again when all keys are.
      if (record !== null && only !== null) void pager.around(record);
      setChoice({ isUsers: true, ...(record !== null && { id: idOf(record) }) });
    },
    [pager, only],
  );
  const listed = ofKey?.records ?? shown.page.records;
  const isChosen = (record: RecordView) => idOf(record) === choice.id;
  const chosen = listed.find(isChosen) ?? shown.page.records.find(isChosen) ?? null;
  return {
    ofKey,
    listed,
    shown,
    pager,
    chosen,
    isUsersChoice: choice.isUsers === true,
    choose,
    absence: choice.absence ?? null,
  };
}
