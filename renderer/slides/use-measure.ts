/** Measures text as a slide draws it. */
import { useEffect, useMemo, useState } from "react";
import type { Measure } from "../../shared/pictures/drawing/shapes.ts";
import { measureIn } from "../timeline/story/shapes.tsx";
import { useTokens } from "../timeline/paint/use-tokens.ts";

let areFontsLoaded = false;

/** Null until the fonts are loaded, because the widths of a stand-in would put every label in a wrong place. */
export function useMeasure(): Measure | null {
  const tokens = useTokens();
  const [isReady, setReady] = useState(areFontsLoaded);
  useEffect(() => {
    const fonts = [tokens.font, tokens.mono].map((family) => document.fonts.load(`20px ${family}`));
    void Promise.allSettled(fonts).then(() => setReady((areFontsLoaded = true)));
  }, [tokens]);
  return useMemo(() => (isReady ? measureIn(tokens) : null), [isReady, tokens]);
}
