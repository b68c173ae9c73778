const unbroken = /\b(\w{1,16}-\d+\b[′″‴]?|\d[\d.,]* (?:(?:[µm]?s|min|h|[kMGT]?B)\b|%))/;

/** A sentence in which no line ends within a name such as "node-1", or between a number and its unit. */
export function WholeNames({ text }: { readonly text: string }) {
  return text.split(unbroken).map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      <span key={`${index} ${part}`} style={{ whiteSpace: "nowrap" }}>
        {part}
      </span>
    ),
  );
}
