/**
 * Canonical JSON: equal values have the same text, whatever the order of their properties.
 *
 * Two nodes, or one node before and after a restart, hold the same value as different objects. To compare or hash them,
 * the encoding must be unambiguous: no spaces, properties sorted by name, absent ones left out.
 */
export function canonicalText(value: unknown): string {
  if (typeof value !== "object" || value === null || hasNoProperties(value)) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(canonicalText).join()}]`;
  const fields = value as Readonly<Record<string, unknown>>;
  const names = Object.keys(fields).filter((name) => fields[name] !== undefined);
  return `{${names
    .sort()
    .map((name) => `${JSON.stringify(name)}:${canonicalText(fields[name])}`)
    .join()}}`;
}

/** True when both have the same canonical text. */
export function isSameJson(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== "object" || typeof b !== "object" || a === null || b === null) return false;
  if (Array.isArray(a) !== Array.isArray(b)) return false;
  const [left, right] = [a, b] as [Record<string, unknown>, Record<string, unknown>];
  for (const name in left) if (!isSameJson(left[name], right[name])) return false;
  for (const name in right) if (right[name] !== undefined && !Object.hasOwn(left, name)) return false;
  return true;
}

/** True for JSON without an object at any depth. It has nothing to sort, and JSON.stringify is much faster. */
function hasNoProperties(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return value !== undefined;
  return Array.isArray(value) && value.every(hasNoProperties);
}

/** Compares UTF-16 code units, so that no locale has an influence. */
export const compareText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
