/** A button that takes a step. Pointing at it marks the step in the picture. */
import type { ComponentProps } from "react";
import type { NextStep } from "../../shared/pictures/story/picture/sheet.ts";
import { capitalised } from "../../shared/text/phrases.ts";
import { type Offer, pointAtNext } from "../base/offers.ts";
import { refusing } from "../base/ui/refusal.tsx";

interface Props extends ComponentProps<"button"> {
  readonly offer: Offer;
  readonly next: NextStep;
}

export function OfferButton({ offer, next, ...rest }: Props) {
  const { words, obstacle, breaks = null, take } = offer;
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
      onClick={take}
      {...rest}
      {...(obstacle !== null && refusing(obstacle))}
    />
  );
}
