/** A sentence in which a name such as "node-1" is not broken at its hyphen. */
export function WholeNames({ text }: { readonly text: string }) {
  return text.split(/\b(\w{1,16}-\d+)\b/).map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      <span key={`${index} ${part}`} style={{ whiteSpace: "nowrap" }}>
        {part}
      </span>
    ),
  );
}
