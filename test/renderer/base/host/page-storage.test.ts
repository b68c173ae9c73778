import { expect, it } from "vitest";
import { pageStorage } from "../../../../renderer/base/host/page-storage.ts";

it("is null where the browser refuses to hand it out", () => {
  const storage = {} as Storage;
  const page = {
    sessionStorage: storage,
    get localStorage(): Storage {
      throw new DOMException("Access is denied for this document.", "SecurityError");
    },
  };
  expect(pageStorage("localStorage", page)).toBeNull();
  expect(pageStorage("sessionStorage", page)).toBe(storage);
});
