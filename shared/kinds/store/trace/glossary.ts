/** The store's terms, as an exported page explains them. */
export const glossary = [
  {
    term: /\bN \d/i,
    meaning:
      "Each key has N owners. A read waits for R responses, and a write for W acknowledgements: these are the quorums.",
  },
  { term: /\bstrong\b/i, meaning: "Strong requests go through Raft, and need a majority." },
  {
    term: /\b(strict|sloppy)\b/i,
    meaning: "A strict quorum counts only owners; a sloppy quorum also counts fallback nodes.",
  },
  {
    term: /\bhint(s|ed)?\b/i,
    meaning: "A hint is a write that is kept for an unreachable owner; hinted handoff delivers it later.",
  },
  {
    term: /\b(rebalancing|handover)\b/i,
    meaning: "Rebalancing (a handover) transfers keys to their new owners.",
  },
  {
    term: /\banti-entropy\b/i,
    meaning: "In anti-entropy, two owners compare their keys and exchange the versions that differ.",
  },
  {
    term: /\bread repair\b/i,
    meaning: "Read repair updates the owners that returned an old value to a read.",
  },
  { term: /\bstale read/i, meaning: "A stale read misses a write that was acknowledged before it began." },
  { term: /\bsiblings\b/i, meaning: "Siblings are concurrent versions of one key." },
  {
    term: /\b(context|knows of both)\b/i,
    meaning:
      "A write replaces the versions in its context, which its client got with an earlier response. Without a context, it replaces all versions that its coordinator holds.",
  },
] as const;
