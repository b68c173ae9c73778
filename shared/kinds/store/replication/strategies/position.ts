/**
 * Positions of lines: texts whose order is dense like that of fractions, so that there is always room between two of
 * them.
 *
 * The lines that one write inserts at one place have a common beginning, which ends with the write's dot. So lines that
 * two writes insert at the same place do not mix, and no two positions are equal.
 *
 * `j!node-1:5/03i`: the digits `j` lie between the neighbours, `node-1:5` is the dot, and `03i` is the line within the
 * write. Characters are compared by their codes. `!` ends the digits and is below them, so a longer position comes
 * after the one that it extends.
 */

const digits = Array.from({ length: 36 }, (_, digit) => digit.toString(36));
const middle = "i";

/**
 * Returns `count` positions in order, above `left` and below `right`. "" is the beginning of the text, and null its
 * end.
 */
export function positionsBetween(
  left: string,
  right: string | null,
  dot: string,
  count: number,
): readonly string[] {
  if (count === 0) return [];
  const beginning = `${digitsBetween(left, right)}!${dot}/`;
  const width = (count - 1).toString(36).length;
  return Array.from({ length: count }, (_, index) => {
    // The text must end above the lowest digit, so that there is room below it.
    return `${beginning}${index.toString(36).padStart(width, "0")}${middle}`;
  });
}

/**
 * The shortest text above `left` and below `right`, whatever follows it: a part of `left` and then one digit. At the
 * end of a text, it takes the next digit, and at the beginning the previous one, because texts grow there. Elsewhere it
 * takes the middle.
 */
function digitsBetween(left: string, right: string | null): string {
  for (let at = 0, isBelow = right === null; ; at++) {
    const low = left[at] ?? "";
    const high = isBelow ? undefined : right![at];
    const fits = digits.filter((digit) => digit > low && (high === undefined ? isBelow : digit < high));
    if (fits.length > 0) {
      const digit = right === null && left !== "" ? fits[0]! : fits[fits.length >> 1]!;
      return left.slice(0, at) + digit;
    }
    if (low === "") {
      // There is no room below the other's next character, so it continues one level below.
      return digitsBelow(left, right!, at);
    }
    if (low !== high) isBelow = true;
  }
}

/** `left` equals the beginning of `right` up to `at`. Appends the lowest digits until there is room below `right`. */
function digitsBelow(left: string, right: string, at: number): string {
  let start = left;
  for (let index = at; ; index++) {
    const high = right[index]!;
    const fits = digits.filter((digit) => digit < high);
    if (fits.length > 0) return start + (left === "" ? fits.at(-1)! : fits[fits.length >> 1]!);
    start += high;
  }
}
