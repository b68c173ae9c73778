import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { ellipsise } from "../../../shared/text/abbreviate.ts";
import {
  type Disc,
  distanceTo,
  type Extent,
  type Wish,
  overlap,
  placeAll,
  placeLabels,
} from "../../../renderer/cluster/labels.ts";

const bounds = { x: 150, y: 100, width: 300, height: 200 };
const down = { x: 0, y: 1 };
const discAt = (x: number): Disc => ({ x, y: 10, radius: 1 });
const wishAt = (x: number, ...widths: number[]): Wish<Extent> => ({
  beside: discAt(x),
  towards: down,
  forms: widths.map((width) => ({ width, height: 20 })),
});

describe("labels", () => {
  it("stand where they are wanted, and take a shorter form where the whole one has no room", () => {
    const beside = { x: 150, y: 100, radius: 20 };
    const forms = [400, 40].map((width) => ({ width, height: 20 }));
    expect(placeLabels([{ beside, towards: down, forms }], [beside], bounds, 4)).toEqual([
      { x: 150, y: 134, width: 40, height: 20, anchor: { x: 150, y: 100 } },
    ]);
  });

  it("stay out of the middle between the nodes", () => {
    const outside = [
      { x: 150, y: 40 },
      { x: 250, y: 180 },
      { x: 50, y: 180 },
    ];
    const beside = { ...outside[0]!, radius: 15 };
    const wish = { beside, towards: down, forms: [{ width: 40, height: 20 }] };
    expect(placeLabels([wish], [beside], bounds, 4)).toMatchObject([{ x: 150 }]);
    expect(Math.abs(placeLabels([{ ...wish, outside }], [beside], bounds, 4)[0]!.x - 150)).toBeGreaterThan(
      30,
    );
  });

  it("stay in the picture, and cover neither a disc nor each other", async () => {
    const wish = fc.record({
      beside: fc.record({ x: fc.nat(300), y: fc.nat(200), radius: fc.integer({ min: 5, max: 25 }) }),
      towards: fc.constant(down),
      forms: fc.array(
        fc.record({ width: fc.integer({ min: 5, max: 150 }), height: fc.integer({ min: 5, max: 50 }) }),
      ),
    });
    const property = fc.property(fc.array(wish, { maxLength: 16 }), (wishes) => {
      const discs = wishes.map(({ beside }) => beside);
      const placed = placeLabels(wishes, discs, bounds, 4).filter((label) => label !== null);
      for (const [index, label] of placed.entries()) {
        expect(Math.abs(label.x - bounds.x) * 2 + label.width).toBeLessThanOrEqual(bounds.width + 1e-9);
        expect(Math.abs(label.y - bounds.y) * 2 + label.height).toBeLessThanOrEqual(bounds.height + 1e-9);
        for (const disc of discs) expect(distanceTo(label, disc)).toBeGreaterThanOrEqual(disc.radius);
        for (const other of placed.slice(index + 1)) expect(overlap(label, other)).toBe(false);
      }
    });
    await fc.assert(property);
  });

  describe("in a strip with room for one row", () => {
    const strip = { x: 100, y: 10, width: 200, height: 20 };
    const widthsOf = (...wishes: Wish<Extent>[]) =>
      placeAll(wishes, [], strip, 4).map((label) => label?.width);

    it("take smaller forms if all fit then, and keep the largest that leave the room", () => {
      expect(widthsOf(wishAt(0, 180, 120, 40), wishAt(200, 180, 60))).toEqual([120, 60]);
    });

    it("leave out minor labels before another one", () => {
      const minor = [0, 200].map((x) => ({ ...wishAt(x, 60), isMinor: true }));
      expect(widthsOf(...minor, wishAt(0, 180))).toEqual([undefined, undefined, 180]);
    });

    it("move to another point of their link", () => {
      const ofLink = { ...wishAt(50, 60), elsewhere: [discAt(200)] };
      expect(placeAll([wishAt(0, 120), ofLink], [], strip, 4)).toMatchObject([
        { width: 120 },
        { anchor: { x: 200 } },
      ]);
    });
  });

  it("cut a long text between characters", () => {
    expect(ellipsise("milk", 4)).toBe("milk");
    expect(ellipsise("🥛🥛🥛🥛🥛", 4)).toBe("🥛🥛🥛…");
  });
});
