import { expect, it } from "vitest";
import { sceneOf } from "../../../../renderer/timeline/story/scene.ts";
import { asKey, asNodeId } from "../../../../shared/ids.ts";
import { noSubject } from "../../../../shared/trace/search/subject.ts";
import { pictureOfRow } from "../../improvised/picture.ts";
import { Watched } from "../../kinds/store/trace/divergence/watched.ts";

it("an evicted node has a lane in the window only while its eviction is in sight", () => {
  const watched = Watched.of(["A", "B", "C", "D"]);
  const { lab } = watched;
  lab.put("A", "cart", "first");
  for (const name of ["kill", "remove"] as const) lab.act({ name, value: asNodeId("D") });
  const evictedAt = watched.eventLog.last;
  lab.run(2_000);
  for (let count = 0; count < 15; count++) lab.get("A", "cart");

  const subject = { ...noSubject, key: asKey("cart") };
  const { given, picture } = pictureOfRow(watched.eventLog, {
    id: "",
    kind: "request",
    at: 0,
    title: "",
    subject,
    events: [],
  });
  const lanesOf = ({ rows }: typeof picture) => rows.flatMap(({ nodes }) => nodes).join("");
  expect(lanesOf(picture)).toBe("ABC");
  expect(
    lanesOf(sceneOf({ ...given, view: { kind: "span", from: evictedAt - 10, to: evictedAt } }).picture),
  ).toBe("ABCD");
});
