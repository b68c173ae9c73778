/**
 * Imitates the oldest supported browsers: it takes from Chromium each built-in and each part of the DOM that one of them
 * lacks. The list comes from MDN, so it shares no mistake with the build's choice of polyfills. CSS and syntax stay.
 */
import { createRequire } from "node:module";
import type { BrowserName, CompatData, Identifier } from "@mdn/browser-compat-data";
import { oldestBrowsers } from "../../../main/browsers/supported.ts";

const numberOf = (version: unknown) => Number.parseFloat(String(version).replace("≤", ""));

const isLacking = ({ __compat: facts }: Identifier): boolean =>
  facts !== undefined &&
  Object.entries(oldestBrowsers).some(
    ([name, version]) =>
      ![facts.support[(name === "ios" ? "safari_ios" : name) as BrowserName] ?? []]
        .flat()
        .some(
          (way) =>
            (way.flags ?? way.prefix ?? way.alternative_name) === undefined &&
            numberOf(way.version_added) <= numberOf(version) &&
            !(numberOf(way.version_removed) <= numberOf(version)),
        ),
  );

/** Paths from the global object. Members come before their owner. */
function lackingPaths(): string[] {
  const { api, javascript } = createRequire(import.meta.url)("@mdn/browser-compat-data") as CompatData;
  const owners = Object.entries({ ...api, ...javascript["builtins"] }) as [string, Identifier][];
  return owners.flatMap(([owner, feature]) => {
    const members = Object.keys(feature).filter((name) => isLacking(feature[name]!));
    const paths = members.flatMap((name) =>
      owner === "Window"
        ? [name]
        : [`${owner}.${name.replace(/_static$/, "")}`, `${owner}.prototype.${name}`],
    );
    return isLacking(feature) ? [...paths, owner] : paths;
  });
}

/** MDN says this only in notes: iterators had no global, and an iPhone has no full screen. */
const morePaths = [
  "Iterator.prototype.constructor",
  "Iterator",
  "Element.prototype.requestFullscreen",
  ...["exitFullscreen", "fullscreenElement", "fullscreenEnabled"].map((name) => `Document.prototype.${name}`),
];

/** A script to run before those of a page. It also runs in the page's workers, and sets `isOldBrowser`. */
export const oldBrowserScript = (): string => `(function imitate() {
  for (const path of ${JSON.stringify([...lackingPaths(), ...morePaths])}) {
    const names = path.split("."), last = names.pop();
    delete names.reduce((owner, name) => owner?.[name], self)?.[last];
  }
  // A reviver did not get the source of a value.
  const { parse } = JSON;
  JSON.parse = (text, revive) => parse(text, revive && function (key, value) { return revive.call(this, key, value); });
  self.Worker = class extends Worker {
    constructor(address, options) {
      const code = "(" + imitate + ")(); importScripts(" + JSON.stringify(address) + ");";
      super(URL.createObjectURL(new Blob([code], { type: "text/javascript" })), options);
    }
  };
  self.isOldBrowser = !([].values().some || Map.groupBy || URL.parse);
})();`;
