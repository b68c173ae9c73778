import { expect, it } from "vitest";
import { namedApart } from "../../../renderer/inspector/shown-event.ts";

const namesOn = (a: string, b: string) =>
  namedApart({ name: "read", title: `${a}: read` }, { name: "read", title: `${b}: read` }).map(
    ({ name }) => name,
  );

it("two compared events never have the same name", () => {
  expect(namesOn("A", "B")).toEqual(["A: read", "B: read"]);
  expect(namesOn("A", "A")).toEqual(["read (first)", "read (second)"]);
});
