import { afterEach, describe, expect, it, vi } from "vitest";

/** A browser's storage with room for this many characters in a value. */
function storageOf(room = Infinity) {
  const values = new Map<string, string>();
  return {
    getItem: (key: string) => values.get(key) ?? null,
    setItem(key: string, value: string) {
      if (value.length > room) throw new Error("The quota has been exceeded.");
      values.set(key, value);
    },
  };
}

async function openTab(localStorage: ReturnType<typeof storageOf>) {
  vi.stubGlobal("window", { localStorage });
  vi.resetModules();
  const store = await import("../../../renderer/sketch/store.ts");
  const { useToasts } = await import("../../../renderer/base/toasts.ts");
  return {
    ...store,
    earlier: () => store.useSketch.getState().earlier.map(({ text }) => text),
    toasts: () => useToasts.getState().toasts.map(({ text }) => text),
  };
}

afterEach(() => vi.unstubAllGlobals());

describe("the text of the sketch", () => {
  it("is put aside once when a link replaces it, however often the link is opened", async () => {
    const storage = storageOf();
    (await openTab(storage)).editSketchText("P: mine");
    (await openTab(storage)).setSketchText("P: linked\r\n");
    const reloaded = await openTab(storage);
    reloaded.setSketchText("P: linked\r\n");
    expect([reloaded.sketchText(), reloaded.earlier()]).toEqual(["P: linked\n", ["P: mine"]]);
  });

  it("is not lost when another tab writes over it", async () => {
    const storage = storageOf();
    const [first, second] = [await openTab(storage), await openTab(storage)];
    first.editSketchText("P: first");
    second.editSketchText("P: s");
    second.editSketchText("P: second");
    const third = await openTab(storage);
    expect([third.sketchText(), third.earlier()]).toEqual(["P: second", ["P: first"]]);
  });

  it("can still be edited when the storage is full, and the person is told", async () => {
    const tab = await openTab(storageOf(0));
    tab.editSketchText("P: a");
    tab.setSketchText("Q: b");
    expect([tab.sketchText(), tab.earlier()]).toEqual(["Q: b", ["P: a"]]);
    expect(tab.toasts()[0]).toContain("Save it as a file");
  });

  it("begins empty when the storage is damaged", async () => {
    const storage = storageOf();
    storage.setItem("lightcone.sketch.1", '{"text":');
    expect((await openTab(storage)).sketchText()).toBe("");
  });
});
