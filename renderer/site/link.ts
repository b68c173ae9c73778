/** The links of the site. They stand behind the `#` of its address, so no host sees them. */
import type { ScenarioInfo } from "../../shared/contract/studio.ts";
import type { WhatIf } from "../../shared/scenario/schema/what-if.ts";
import { kindPlaces, kinds } from "../base/kind-views.ts";
import { type PlaceName, placesWith } from "../base/places.ts";
import type { Path } from "../slides/store.ts";
import { whatIfsField, whatIfsIn } from "../slides/what-if/address.ts";

export type Link =
  | { readonly kind: "place"; readonly place: PlaceName }
  /** `slide` counts from 0 here, and from 1 in the address. */
  | {
      readonly kind: "lesson";
      readonly lesson: string;
      readonly slide: number;
      readonly path: Path | null;
      /** Null when this part of the link is damaged. */
      readonly whatIfs?: readonly WhatIf[] | null;
    }
  /** See sketch-link.ts. */
  | { readonly kind: "sketch"; readonly packed: string }
  /** In a kind's place: the name of an example, or the name of a file whose text is packed like that of a sketch. */
  | {
      readonly kind: "code";
      readonly place: PlaceName;
      readonly name: string;
      readonly packed: string | null;
    }
  /** A recording that only this tab has. */
  | { readonly kind: "recording"; readonly session: string };

type Scenarios = readonly Pick<ScenarioInfo, "id" | "lesson">[];

export const home: Link = { kind: "place", place: "lessons" };

/** A lesson is named by its id or by its number. Of several files with one number, the shortest id is the lesson. */
function lessonNamed(name: string, scenarios: Scenarios): string | undefined {
  const fitting = scenarios.filter(({ id, lesson }) => id === name || lesson === Number(name));
  return fitting.map(({ id }) => id).toSorted((a, b) => a.length - b.length)[0];
}

function shortName(id: string, scenarios: Scenarios): string {
  const number = String(scenarios.find((each) => each.id === id)?.lesson);
  return lessonNamed(number, scenarios) === id ? number : id;
}

export function fragmentOf(link: Link, scenarios: Scenarios): string {
  if (link.kind === "place") return `#${link.place}`;
  if (link.kind === "sketch") return `#sketch=${link.packed}`;
  if (link.kind === "code")
    return `#${link.place}=${encodeURIComponent(link.name)}${link.packed === null ? "" : `&code=${link.packed}`}`;
  if (link.kind === "recording") return `#recording=${link.session}`;
  const { lesson, slide, path, whatIfs } = link;
  // The name of a lesson's file may give its answer away.
  const fields = new URLSearchParams({ lesson: shortName(lesson, scenarios) });
  if (slide > 0) fields.set("slide", String(slide + 1));
  if (path !== null) fields.set("path", path.lessons.map((id) => shortName(id, scenarios)).join("."));
  if (path?.title != null) fields.set("title", path.title);
  return `#${fields}${whatIfsField(whatIfs ?? [])}`;
}

const titleLengthMax = 100;

function lessonIn(fields: URLSearchParams, scenarios: Scenarios): Link | null {
  const lesson = lessonNamed(fields.get("lesson")!, scenarios);
  if (lesson === undefined) return null;
  const lessons = (fields.get("path") ?? "").split(".").flatMap((name) => lessonNamed(name, scenarios) ?? []);
  const title = fields.get("title")?.slice(0, titleLengthMax) ?? null;
  const slide = Math.max(0, Math.trunc(Number(fields.get("slide"))) - 1) || 0;
  return {
    kind: "lesson",
    lesson,
    slide,
    path: lessons.includes(lesson) ? { title, lessons } : null,
    ...(fields.has("whatif") && { whatIfs: whatIfsIn(fields) }),
  };
}

function codeIn(fields: URLSearchParams, place: PlaceName): Link | null {
  const [name, packed] = [fields.get(place)!, fields.get("code")];
  const pattern = packed === null ? /^[\w-]{1,100}$/ : /^[^/\\]{1,200}\.m?[jt]s$/;
  return pattern.test(name) ? { kind: "code", place, name, packed } : null;
}

/** Returns null when the fragment names nothing that the site has. */
export function linkIn(fragment: string, scenarios: Scenarios): Link | null {
  const text = fragment.replace(/^#/, "");
  if (text === "") return home;
  const place = placesWith(kinds).find(({ name, needsInstall }) => name === text && !needsInstall)?.name;
  if (place !== undefined) return { kind: "place", place };
  const fields = new URLSearchParams(text);
  if (fields.has("lesson")) return lessonIn(fields, scenarios);
  const own = kindPlaces().find(({ name }) => fields.has(name));
  if (own !== undefined) return codeIn(fields, own.name);
  if (fields.has("sketch")) return { kind: "sketch", packed: fields.get("sketch")! };
  return fields.has("recording") ? { kind: "recording", session: fields.get("recording")! } : null;
}
