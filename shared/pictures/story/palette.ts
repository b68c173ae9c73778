/** The palette of two stories: a value has the same colour in both, and on each of their slides. */
import type { ValueTone } from "./tones.ts";
import type { Story, Value } from "./types.ts";
import type { Values } from "./values.ts";

const tones: readonly ValueTone[] = ["value-1", "value-2", "value-3", "value-4", "value-5", "value-6"];

const valuesIn = ({ marks, bands }: Story): Value[] =>
  [...marks.flatMap(({ value }) => value ?? []), ...bands.flatMap(({ values }) => values)].filter(
    ({ tone }) => tones.includes(tone),
  );

/** By the text of a value. The original keeps its colours, and a new value gets an unused one while there is any. */
export function paletteOf(original: Story, changed: Story): Map<string, ValueTone> {
  const palette = new Map<string, ValueTone>();
  for (const { text, tone } of valuesIn(original)) if (!palette.has(text)) palette.set(text, tone);
  for (const { text, tone } of valuesIn(changed)) {
    const used = new Set(palette.values());
    if (!palette.has(text)) palette.set(text, [tone, ...tones].find((each) => !used.has(each)) ?? tone);
  }
  return palette;
}

export function recoloured(values: Values, palette: ReadonlyMap<string, ValueTone>): Values {
  // Values are compared by identity.
  const copies = new Map<Value, Value>();
  const copyOf = (value: Value): Value => {
    if (!copies.has(value)) copies.set(value, { ...value, tone: palette.get(value.text) ?? value.tone });
    return copies.get(value)!;
  };
  const copyOrNull = (value: Value | null = null) => value && copyOf(value);
  return {
    ...values,
    changes: new Map(
      [...values.changes].map(([node, changes]) => [
        node,
        changes.map((change) => ({ ...change, values: change.values.map(copyOf) })),
      ]),
    ),
    written: new Map([...values.written].map(([request, value]) => [request, copyOf(value)])),
    carried: (send) => copyOrNull(values.carried?.(send)),
    at: (event) => copyOrNull(values.at(event)),
  };
}
