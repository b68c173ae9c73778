/** The store's terms, as an exported page explains them. */
export const glossary = [
  {
    term: /\bN \d/i,
    meaning: "Each key has N owners. A read waits for R answers and a write for W: its quorum.",
  },
  { term: /\bstrong\b/i, meaning: "Strong requests go through Raft, and need a majority." },
  {
    term: /\b(strict|sloppy)\b/i,
    meaning: "A strict quorum counts only owners; a sloppy one also counts stand-ins.",
  },
  {
    term: /\bhint(s|ed)?\b/i,
    meaning: "A hint is a copy that is kept for an owner out of reach; hinted handoff delivers it later.",
  },
  { term: /\bhandover\b/i, meaning: "A handover copies keys to a new or emptied owner." },
  {
    term: /\banti-entropy\b/i,
    meaning: "In anti-entropy, two owners compare their keys and exchange what differs.",
  },
  { term: /\bread repair\b/i, meaning: "Read repair updates the owners that gave a read an old value." },
  { term: /\bstale read/i, meaning: "A stale read misses a write that was acknowledged before it began." },
  { term: /\bsiblings\b/i, meaning: "Siblings are concurrent versions of one key." },
  {
    term: /\b(context|knows of both)\b/i,
    meaning:
      "A write knows the versions in its context, which its client got with an earlier answer; without one, it knows all that its coordinator holds.",
  },
] as const;
