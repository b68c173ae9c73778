/**
 * Scores how well a command matches the typed words; 0 when a word occurs nowhere. Words at the beginning of the title
 * count most, then other words of the title, then the additional words of the command. Scattered letters do not match,
 * because a wrong command in the first place would be run by mistake.
 */
export function scoreOf(title: string, keywords: string, typed: string): number {
  const wanted = typed.toLowerCase().split(/\s+/).filter(Boolean);
  const inTitle = title.toLowerCase();
  const besides = keywords.toLowerCase();
  let score = 1;
  for (const word of wanted) {
    if (inTitle.startsWith(word)) score *= 1;
    else if (inTitle.includes(` ${word}`)) score *= 0.8;
    else if (inTitle.includes(word)) score *= 0.6;
    else if (` ${besides}`.includes(` ${word}`)) score *= 0.4;
    else return 0;
  }
  // When two titles match equally well, the shorter one comes first.
  return score * (1 - Math.min(inTitle.length, 200) / 1000);
}
