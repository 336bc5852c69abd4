/**
 * Raft terminology that must not appear in a Paxos run, which has ballots, promises, slots and chosen values
 * instead.
 */
const RAFT =
  /(?<![-\w])(terms?|vot(?:es?|ed|ing|ers?)|entry|entries|candida(?:tes?|cy|cies)|index|commit(?:s|ted|ting)?|appends?)(?![-\w]|\.tla)/gi;

/**
 * Returns each Raft-specific word in the text, with its context. Hyphenated names such as `vote-in-write` are
 * ignored, because they are the same for every protocol.
 */
export function listRaftOnlyWords(text: string): string[] {
  return [...text.matchAll(RAFT)].map(({ index, 0: word }) =>
    text
      .slice(Math.max(0, index - 40), index + word.length + 40)
      .replaceAll(/\s+/g, ' ')
      .trim(),
  );
}
