import { EventEmitter } from "node:events";
import { expect, it } from "vitest";
import { OpenWork } from "../../../main/electron/open-work.ts";

function lossesOf(experiment: object): string[] {
  const window = Object.assign(new EventEmitter(), { webContents: new EventEmitter() });
  const on = (_name: string, hear: (state: object) => void) => {
    hear({ studio: { experiment } });
    return () => undefined;
  };
  return new OpenWork(window as never, { on } as never).losses(false);
}

it("names an experiment that closing would end, also its run on real processes", () => {
  const named = [expect.stringMatching(/^An experiment is running/)];
  expect(lossesOf({ status: "running" })).toEqual(named);
  expect(lossesOf({ status: "over", real: { status: "running" } })).toEqual(named);
  expect(lossesOf({ status: "over", real: { status: "over" } })).toEqual([]);
});
