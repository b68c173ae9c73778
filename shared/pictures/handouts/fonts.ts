/** The fonts that exported slides are set in. They are part of this module, because a page may not be allowed to load files. */
import { create, type Font as FontFile, registerFormat } from "fontkit/core";
import { WOFFFont } from "fontkit/formats/WOFFFont";
import type { Font } from "../drawing/shapes.ts";
import interBold from "./fonts/Inter-Bold.woff?inline";
import interMedium from "./fonts/Inter-Medium.woff?inline";
import interSemiBold from "./fonts/Inter-SemiBold.woff?inline";
import monoBold from "./fonts/JetBrainsMono-Bold.woff?inline";
import monoMedium from "./fonts/JetBrainsMono-Medium.woff?inline";

declare function atob(base64: string): string;

export interface Face {
  readonly family: string;
  readonly weight: number;
  /** The font file as a data: address. */
  readonly address: string;
  readonly file: FontFile;
}

registerFormat(WOFFFont);

function face(family: string, weight: number, address: string): Face {
  const bytes = Uint8Array.from(atob(address.split(",")[1]!), (letter) => letter.charCodeAt(0));
  return { family, weight, address, file: create(bytes) as FontFile };
}

const sans = [
  face("Inter", 500, interMedium),
  face("Inter", 600, interSemiBold),
  face("Inter", 700, interBold),
];
const mono = [face("JetBrains Mono", 500, monoMedium), face("JetBrains Mono", 700, monoBold)];

/** The faces to try, in this order. Each family has signs that the other one lacks. */
export function facesOf({ weight, isMono }: Font): readonly [Face, Face] {
  const nearest = (faces: readonly Face[]) => faces.find((each) => each.weight >= weight) ?? faces.at(-1)!;
  return isMono === true ? [nearest(mono), nearest(sans)] : [nearest(sans), nearest(mono)];
}
