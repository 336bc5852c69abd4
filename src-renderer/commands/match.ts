/**
 * Scores how well `name` matches the query; higher is better. Each typed word must appear in the name. A
 * match at the start of a word scores highest. Returns null if there is no match.
 */
export function computeMatchScore(typed: string, name: string): number | null {
  const words = typed.toLowerCase().split(/\s+/).filter(Boolean);
  const text = name.toLowerCase();
  let score = 0;
  for (const word of words) {
    const at = text.indexOf(word);
    if (at === 0) score += 100;
    else if (at > 0) score += /[\s(:,–-]/.test(text[at - 1] ?? '') ? 60 : 30;
    else return null;
  }
  return score - text.length / 1_000;
}

/** Returns the matching items, best first, or all items in their original order if the query is empty. */
export function rankMatches<T>(typed: string, items: readonly T[], nameOf: (item: T) => string): T[] {
  if (!typed.trim()) return [...items];
  const matches = items
    .map((item) => ({ item, score: computeMatchScore(typed, nameOf(item)) }))
    .filter((match): match is { item: T; score: number } => match.score !== null);
  return matches.sort((a, b) => b.score - a.score).map((match) => match.item);
}
