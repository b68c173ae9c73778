import { describe, expect, it } from "vitest";
import { firstPrefs, loadPrefs, prefsOf, samePrefs, savePrefs } from "../../../renderer/base/prefs.ts";

function storage() {
  const kept = new Map<string, string>();
  return {
    kept,
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => void kept.set(key, value),
  };
}

describe("what the window remembers", () => {
  it("comes back as it was", () => {
    const place = storage();
    const prefs = {
      ...firstPrefs,
      theme: "projector" as const,
      hidden: { cluster: true, inspector: false, views: true },
      sizes: { inspector: { second: 30 } },
    };
    savePrefs(place, prefs);
    expect(loadPrefs(place)).toEqual(prefs);
  });

  it("is the first one when nothing, or nonsense, was kept", () => {
    const place = storage();
    expect(loadPrefs(place)).toEqual(firstPrefs);
    savePrefs(place, firstPrefs);
    const [key] = [...place.kept.keys()];
    for (const text of ["{", "null", "[]", '"x"', "7"]) {
      place.kept.set(key!, text);
      expect(loadPrefs(place)).toEqual(firstPrefs);
    }
  });

  it("replaces only the fields that another version left unreadable", () => {
    const place = storage();
    savePrefs(place, { ...firstPrefs, theme: "dark", detail: "messages" });
    const [key] = [...place.kept.keys()];
    place.kept.set(key!, place.kept.get(key!)!.replace('"messages"', '"gone"'));
    expect(loadPrefs(place)).toEqual({ ...firstPrefs, theme: "dark" });
  });

  it("takes what still applies from the settings of version 0.1", () => {
    const old = {
      theme: "dark",
      membershipShown: false,
      causes: "everything",
      axis: 3,
      hidden: { left: true, inspector: true, drawer: true },
      leftTab: "ring",
      drawerTab: "merkle",
      sizes: { "columns:side+centre": { side: 30, centre: 70 } },
      cardsClosed: true,
    };
    expect(loadPrefs({ getItem: () => JSON.stringify(old) })).toMatchObject({
      theme: "dark",
      causes: "everything",
      axis: 3,
      hidden: { cluster: false, views: false, inspector: true },
    });
  });

  it("is only a part of the state", () => {
    const state = { ...firstPrefs, search: "x" };
    expect(prefsOf(state)).toEqual(firstPrefs);
    expect(samePrefs(state, { ...firstPrefs })).toBe(true);
    expect(samePrefs(state, { ...firstPrefs, axis: 2 })).toBe(false);
  });
});
