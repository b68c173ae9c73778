import { afterEach, expect, it, vi } from "vitest";

const draftOf = (text: string) => ({ file: "paxos.ts", text, isAgreed: true });

function storageOf(isFull = false) {
  const values = new Map<string, string>();
  return {
    getItem: (key: string) => values.get(key) ?? null,
    setItem(key: string, value: string) {
      if (isFull) throw new Error("The quota has been exceeded.");
      values.set(key, value);
    },
  };
}

async function openTab(localStorage: ReturnType<typeof storageOf>) {
  vi.stubGlobal("window", { localStorage });
  vi.resetModules();
  const { useToasts } = await import("../../../../../renderer/base/toasts.ts");
  return { ...(await import("../../../../../renderer/kinds/algorithm/place/drafts.ts")), useToasts };
}

afterEach(() => vi.unstubAllGlobals());

it("keeps the draft of another tab among the earlier ones before it writes over it", async () => {
  const storage = storageOf();
  const [first, second] = [await openTab(storage), await openTab(storage)];
  for (const tab of [first, second]) expect(tab.draftIn("paxos")).toBeNull();
  first.keepDraft("paxos", draftOf("// one"));
  second.keepDraft("paxos", draftOf("// t"));
  second.keepDraft("paxos", draftOf("// two"));
  const reloaded = await openTab(storage);
  expect([reloaded.draftIn("paxos"), reloaded.earlierDrafts()]).toEqual([
    draftOf("// two"),
    [draftOf("// one")],
  ]);
});

it("keeps drafts in the tab when the browser refuses, and says so once", async () => {
  const tab = await openTab(storageOf(true));
  tab.keepDraft("paxos", draftOf("// new"));
  tab.keepAsEarlier(draftOf("// old"));
  expect([tab.draftIn("paxos"), tab.earlierDrafts()]).toEqual([draftOf("// new"), [draftOf("// old")]]);
  expect(tab.useToasts.getState().toasts).toMatchObject([
    { text: expect.stringContaining("Save it as a file") },
  ]);
});

it("does not make code from elsewhere trusted by keeping it", async () => {
  const storage = storageOf();
  (await openTab(storage)).keepAsEarlier({ ...draftOf("// linked"), isAgreed: false });
  expect((await openTab(storage)).earlierDrafts()).toMatchObject([{ isAgreed: false }]);
});
