/** A button that takes a step. Pointing at it marks the step in the picture. */
import type { ComponentProps } from "react";
import type { Choice } from "../../../../shared/contract/by-hand.ts";
import type { NextStep } from "../../../../shared/pictures/story/picture/sheet.ts";
import { capitalised } from "../../../../shared/text/phrases.ts";
import { pointAtNext } from "../../../base/pointed.ts";
import { refusing } from "../../../base/ui/refusal.tsx";
import { choose } from "./stepping.ts";

interface Props extends ComponentProps<"button"> {
  readonly choice: Choice;
  readonly next: NextStep;
}

export function ChoiceButton({ choice, next, ...rest }: Props) {
  const { words, obstacle, breaks } = choice;
  const name = capitalised(words);
  return (
    <button
      type="button"
      aria-label={name}
      title={obstacle ?? (breaks === null ? name : `${name}. This breaks an assumption. ${breaks}`)}
      data-breaks={breaks !== null}
      // After a step, another choice may stand under a pointer that has not moved.
      onPointerMove={() => pointAtNext(next)}
      onPointerLeave={() => pointAtNext(null)}
      onFocus={({ currentTarget }) => currentTarget.matches(":focus-visible") && pointAtNext(next)}
      onBlur={() => pointAtNext(null)}
      onClick={() => choose(choice)}
      {...rest}
      {...(obstacle !== null && refusing(obstacle))}
    />
  );
}
