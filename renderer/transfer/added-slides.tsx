/** What the export dialog shows of the added slides: their title, their preview, and the way to get some. */
import { type ReactNode, useEffect, useEffectEvent, useState } from "react";
import { titleLengthMax } from "../../shared/contract/added-slides.ts";
import { commandItem } from "../base/commands.ts";
import { useAnnotations } from "../base/session/annotations.ts";
import { labStore, sessionName } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { EmptyState } from "../base/ui/empty-state.tsx";
import { InputField } from "../base/ui/field.tsx";
import { allSlides, setTitle } from "../slides/added/edits.ts";
import { useMakingSlides } from "../slides/added/making.ts";
import { SlidesPreview } from "./slides-preview.tsx";
import styles from "./transfer.module.css";

interface TitleField {
  readonly field: ReactNode;
  /** Saves what was typed. Resolves to false when that failed. */
  readonly save: () => Promise<boolean>;
}

export function useTitleField(): TitleField {
  const stored = useAnnotations(({ deck }) => deck.title);
  const [typed, type] = useState<string | null>(null);
  const save = () => setTitle(typed ?? stored);
  const field = (
    <InputField
      label="Title"
      hint={`It also names the file. Up to ${titleLengthMax} characters.`}
      maxLength={titleLengthMax}
      placeholder={sessionName()}
      value={typed ?? stored}
      onValue={type}
      onBlur={() => void save()}
    />
  );
  return { field, save };
}

/** What added slides are to a format. They "decide" a web page, which has the whole recording without them. */
export type SlidesRole = "decide" | "included";

/**
 * While slides are being made, the submission of a format that takes them waits. It then uses the choices of that
 * moment. It is dropped if the dialog was closed, or if the slides decide what is exported and none was made.
 */
export function useSubmitAfterSlides(
  submit: (() => void) | null,
  role: SlidesRole | undefined,
): {
  readonly submit: (() => void) | null;
  readonly isWaiting: boolean;
} {
  const making = useMakingSlides();
  const [awaited, setAwaited] = useState<typeof making>();
  const isWaiting = making !== undefined && making === awaited;
  const onEnd = useEffectEvent(() => (role !== "decide" || allSlides().length > 0) && submit?.());
  useEffect(() => {
    if (awaited !== undefined && !isWaiting) onEnd();
  }, [awaited, isWaiting]);
  if (!isWaiting && (making === undefined || role === undefined)) return { submit, isWaiting };
  return { submit: isWaiting ? null : () => setAwaited(making), isWaiting };
}

export function AddedSlides(props: {
  /** What it says while there are none. */
  readonly children: string;
  readonly isWide?: boolean;
  readonly only?: number | undefined;
  /** The user has asked for slides, which come later. The dialog grows now, so that no field moves under the pointer then. */
  readonly onAsk: () => void;
}) {
  const hasSlides = useAnnotations(({ deck }) => deck.slides.length > 0);
  const offers = ["slides.suggest", "slides.steps"]
    .map((id) => commandItem(id, labStore.getState()))
    .filter(({ disabled }) => disabled !== true);
  const making = useMakingSlides();
  if (!hasSlides && making !== undefined)
    return <EmptyState title={making.title} action={<progress aria-label={making.title} />} />;
  if (!hasSlides)
    return (
      <EmptyState
        title="There are no slides yet"
        action={offers.map(({ label, problem, run }) => (
          <Button
            key={label}
            problem={problem}
            onClick={() => {
              props.onAsk();
              run();
            }}
          >
            {label}
          </Button>
        ))}
      >
        {props.children}
      </EmptyState>
    );
  return (
    <div className={styles["picker"]}>
      <SlidesPreview isWide={props.isWide ?? false} only={props.only} />
    </div>
  );
}
