/** Converts a question about Raft or Paxos to terms, so that different ways to ask it get the same terms. */
import { stemmer } from 'stemmer';
import { toSearchWords } from './search-terms.ts';

/** Words that questions contain whatever they are about. */
const FILLERS: ReadonlySet<string> = new Set(
  `actually algorithm all allowed already also always am anyway been being case consensus ever explain goes going had happen happens
  having he here just mean means might must necessary need needed needs ok okay paper please point possible problem
  protocol purpose really reason require required requires simply solve still such than then these they thing those
  understand used uses using usually were whether while wrong
  anyone bad because confused confusion describe else exactly given idea important itself like make makes merely question rather
  regarding seems someone something sure tries try trying`.split(/\s+/),
);

/** Each group is one term. Unlike the synonyms of the manual, these are interchangeable. */
const SAME_MEANING: readonly string[] = [
  'node server replica member peer machine',
  'leader leadership master primary coordinator',
  'follower slave secondary standby',
  'term epoch',
  'persist persistent durable durability disk fsync sync flush storage save nonvolatile',
  'volatile memory ram',
  'crash die dies died dying dead death fail failure kill offline',
  'restart reboot recover recovery',
  'rejoin reconnect',
  'partition isolate disconnect unreachable',
  'majority quorum',
  'chosen decide decision agree agreed agreement',
  'choose pick select',
  'lose lost loss loose',
  'forget forgot forgotten amnesia',
  'wipe erase',
  'keep kept retain',
  'delete truncate discard drop rollback revert',
  'overwrite overwritten override overrode',
  'write wrote written',
  'send sent',
  'know knew known',
  'learn discover detect notice realize realise',
  'tell told notify inform announce',
  'reply respond response answer ack acked acknowledge acknowledgement',
  'reject refuse deny decline ignore nack',
  'retry resend resent resubmit retransmit',
  'duplicate deduplicate dedup',
  'apply execute',
  'command operation',
  'timeout timer',
  'random randomize randomise randomly jitter',
  'old older previous previously earlier prior former',
  'stale outdated obsolete',
  'high higher highest larger largest greater bigger biggest huge',
  'low lower lowest smaller',
  'long longer longest length',
  'short shorter',
  'behind lag',
  'same identical equal',
  'unique distinct',
  'conflict diverge inconsistent mismatch',
  'gap hole',
  'slot instance',
  'empty blank dummy',
  'configuration config reconfiguration reconfigure membership',
  'byzantine malicious lie lies lying liar dishonest forge bft',
  'livelock duel duelling compete contention preempt outbid starve',
  'stuck hang block stall deadlock',
  'resign abdicate demote relinquish',
  'continue proceed progress',
  'increase increment bump raise',
  'intersect overlap',
  'multiple several',
  'tolerate tolerant tolerance survive',
  'compare comparison vs versus',
  'win won',
  'guarantee ensure',
  'prevent avoid',
  'alive live reachable',
  'index indexes indices',
  'one 1 single',
  'two 2 both',
  'three 3',
  'four 4',
  'five 5',
  'six 6',
];

/** Expressions of several words that mean the same as one word. */
const EXPRESSIONS: readonly (readonly [RegExp, string])[] = [
  [/\b(?:proposal|ballot|round|prepare)[ -](?:number|id)s?\b/g, '$& ballot'],
  [/\b(?:stable storage|non-volatile)\b/g, 'disk'],
  [/\b(?:is|are|goes|go|went) down\b/g, 'crash'],
  [/\b(?:comes?|came|coming) back\b/g, 'rejoin'],
  [/\btim(?:es?|ed|ing) out\b/g, 'timeout'],
  [/\b(?:simultaneous(?:ly)?|at the same time|at once)\b/g, 'concurrent'],
  [/\b(?:step(?:s|ped|ping)? down|stepdown)\b/g, 'resign'],
  [/\broll(?:s|ed|ing)? back\b/g, 'rollback'],
  [/\b(?:finds?|found|figures?) out\b(?! why)/g, 'learn'],
  [/\bout of date\b/g, 'stale'],
  [/\bmore than half\b/g, 'majority'],
  [/\bmore than one\b/g, 'multiple'],
  [/\bbec[oa]m(?:es?|ing) (?:a |the )?(?:new )?leader\b/g, 'elected leader'],
  [/\s>=?\s/g, ' higher '],
  [/\s<=?\s/g, ' lower '],
  [/\bcut off\b/g, 'partition'],
  [/\b(?:phase[ -]?(?:1[ab]?|one)|first phase)\b/g, 'prepare phase'],
  [/\b(?:phase[ -]?(?:2[ab]?|two)|second phase)\b/g, 'accept phase'],
];

const TERM_BY_STEM: ReadonlyMap<string, string> = new Map(
  SAME_MEANING.map((group) => group.split(' ').map(stemmer)).flatMap((stems) =>
    stems.map((stem) => [stem, stems[0] ?? stem]),
  ),
);
/** The protocols' names, roles and parts, which a question about the lab itself rarely has. */
const PROTOCOL_WORDS =
  /raft|paxos|\b(?:follower|candidate|accept|propos|learner|terms?\b|ballot|promis|prepare|chosen|append|entr[yi]|vot[ei]|(?:un)?commit|majorit|minorit)/i;
const NAME_WORDS_MAX = 3;
/** A query of this many words describes a situation, even without a question mark. */
const SENTENCE_WORDS = 8;

/** Maps a compound name, in lowercase and without separators, to its words: `commitindex` to `commit index`. */
export type CompoundNames = ReadonlyMap<string, string>;

/** Finds the names that a text writes in camel case or with hyphens, such as `prevLogTerm` and `no-op`. */
export function findCompoundNames(text: string): CompoundNames {
  const names = text.match(/\b[A-Za-z][a-z]+(?:[A-Z][a-z]+|-[A-Za-z]+)+\b/g) ?? [];
  return new Map(names.map((name) => [stemmer(name.replaceAll('-', '')), splitName(name)]));
}

function splitName(text: string): string {
  return text.replaceAll(/(?<=[a-z])(?=[A-Z][a-z])|[_-]/g, ' ').toLowerCase();
}

/** A compound name gives a term of its own and the terms of its words, however it is written. */
export function toTerms(text: string, names: CompoundNames): string[] {
  const plain = EXPRESSIONS.reduce((all, [from, to]) => all.replaceAll(from, to), splitName(text));
  const expanded = plain.replaceAll(/\p{L}+/gu, (word) => names.get(stemmer(word)) ?? word);
  const words = expanded.match(/[\p{L}\p{N}]+/gu) ?? [];
  const compounds = words.flatMap((_, at) =>
    Array.from({ length: NAME_WORDS_MAX - 1 }, (_, more) => stemmer(words.slice(at, at + more + 2).join(''))),
  );
  const stems = toSearchWords(expanded)
    .filter((word) => !FILLERS.has(word))
    .map(stemmer);
  return [
    ...stems.map((stem) => TERM_BY_STEM.get(stem) ?? stem),
    ...new Set(compounds.filter((one) => names.has(one))),
  ];
}

/**
 * Guesses what a query is about. Keywords and "how do I" usually ask for a `task` in the lab. A question or a sentence
 * is about the `protocols` if it uses their words and is not about the user's own system. Otherwise it is `unclear`.
 */
export function guessSubject(typed: string): 'protocols' | 'unclear' | 'task' {
  if (/\bhow (?:to|(?:do|can) i)\b|^\s*where\b|\b(?:my own|scenarios?|runs|traces?)\b/i.test(typed))
    return 'task';
  const isPersonal = /\bmy\b/i.test(typed);
  const isQuestion =
    /\?|\b(?:why|what|when|which|how)\b|^\s*(?:can|could|do|does|is|are|must|should|will)\b/i.test(typed);
  const isSentence = /raft|paxos/i.test(typed) || typed.trim().split(/\s+/).length >= SENTENCE_WORDS;
  if (!isSentence && (!isQuestion || isPersonal)) return 'task';
  return PROTOCOL_WORDS.test(typed) && !isPersonal ? 'protocols' : 'unclear';
}
