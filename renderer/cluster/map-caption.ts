/** The line below the cluster picture: whose copies it shows, and what is wrong with the network. */
import { capitalised } from "../../shared/text/phrases.ts";
import { plural } from "../base/format.ts";
import type { ShownKey } from "../base/shown-key.ts";
import type { Size } from "../base/ui/use-size.ts";
import { describeSides } from "./cut.ts";
import { fitted, textWidth } from "./labels.ts";
import { wordedLinksMax } from "./place-map-labels.ts";
import type { ShownLink } from "./shown-links.ts";

/** What does not fit is left out, because the picture shows sides and faults too. */
export function mapCaption(
  keys: readonly ShownKey[],
  sides: readonly (readonly string[])[],
  links: readonly ShownLink[],
  { width, em }: Size,
): string {
  const faults = links.filter(({ isLoud }) => isLoud).length;
  const kind = keys.every(({ isStrong }) => isStrong) ? "strong copies" : "copies";
  const isWritten = keys.some(
    ({ copies }) => copies.writes.size + copies.copies.length > 0 || copies.unknownAt?.length,
  );
  const lead = `${isWritten ? capitalised(kind) : `No ${kind}`} of `;
  const names = keys.map(({ key }) => key).join(", ");
  // The estimate is for semibold type, and this line is regular.
  const size = em * 0.94;
  const parts = [
    keys.length > 0 ? lead + fitted(names, width - em - textWidth(lead, size), size) : null,
    describeSides(sides),
    faults > wordedLinksMax ? `${plural(faults, "link")} with faults` : null,
  ].filter((part) => part !== null);
  while (parts.length > 1 && textWidth(parts.join(" · "), size) > width - em) parts.pop();
  return parts.join(" · ");
}
