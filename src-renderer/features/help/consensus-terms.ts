/** Converts a question about Raft or Paxos to terms, so that different ways to ask it get the same terms. */
import { toSearchWords, toStem } from './search-terms.ts';

/** Words that questions contain whatever they are about. */
const FILLERS: ReadonlySet<string> = new Set(
  `actually algorithm all allowed already also always am anyway been being case consensus ever explain goes going had happen happens
  having he here just mean means might must necessary need needed needs ok okay paper please point possible problem
  protocol purpose really reason require required requires simply solve still such than then these they thing those
  understand used uses using usually were whether while wrong
  anyone bad because confused confusion describe else exactly given idea important itself like make makes merely question rather
  regarding seems someone something sure tries try trying
  able according anybody anything appreciate assume assuming basically call called clarify come consider could currently
  doing done each etc every example expected far fine following gets getting give gives got guess guys hello help hi hope however
  imagine implement implementation implementing instead kind let lets ll look looks lot lots many matter maybe mention mentioned
  misunderstand misunderstanding much now off other others over own pretty quite re real said say says see since situation sometimes
  sort study suppose supposed take takes talk thank thanks therefore though thought thus too understanding us ve very want way well
  wonder wondering work works yes yet
  achieve anymore behave behavior behaviour correct correctly curious deal design easy especially eventually exist
  experience fact feel general generally good handle handled handles handling happened her his information interested issue
  legit mechanism normal normally opinion particular perhaps probably properly right scenario she special specific
  support system typically whatever whichever`.split(/\s+/),
);

/** Each group is one term. Unlike the synonyms of the manual, these are interchangeable. */
const SAME_MEANING: readonly string[] = [
  'node server replica member peer machine host pod broker',
  'leader leadership master primary coordinator',
  'follower slave secondary standby',
  'term epoch',
  'persist persistent durable durability disk fsync sync flush storage save nonvolatile',
  'volatile memory ram',
  'crash die dies died dying dead death fail failure kill offline shutdown destroy',
  'restart reboot boot recover recovery',
  'rejoin reconnect',
  'partition isolate disconnect unreachable netsplit',
  'majority quorum',
  'chosen decide decision agree agreed agreement',
  'choose pick select',
  'lose lost loss loose',
  'forget forgot forgotten amnesia',
  'wipe erase',
  'keep kept retain preserve',
  'delete truncate discard drop rollback revert purge trim',
  'overwrite overwritten override overrode',
  'write wrote written put',
  'send sent broadcast',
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
  'high higher highest larger largest greater bigger biggest newer',
  'low lower lowest smaller',
  'long longer longest length',
  'short shorter',
  'behind lag',
  'same identical equal',
  'unique distinct',
  'conflict diverge inconsistent inconsistency mismatch',
  'gap hole',
  'slot instance',
  'empty blank dummy',
  'configuration config reconfiguration reconfigure membership',
  'byzantine malicious lie lies lying liar dishonest forge bft attacker attack cheat fake rogue evil',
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
  'not no never unable nobody none',
  'index indexes indices idx',
  'grow growth big large huge enormous unbounded',
  'latency ping rtt wan geo continent region',
  'late delay belated',
  'fast faster speed performance throughput',
  'slow slower',
  'pause freeze frozen suspend gc',
  'forever endless infinite indefinitely',
  'remaining survivor',
  'clear reset',
  'skip omit bypass',
  'forward redirect proxy',
  'repair reconcile fix',
  'elect election reelection campaign',
  'often frequent frequently constant constantly repeatedly flap',
  'scale scalable scalability',
  'add added join',
  'store hold held contain',
  'lack miss',
  'safe safety unsafe',
  'one 1 single',
  'two 2 both',
  'three 3',
  'four 4',
  'five 5',
  'six 6',
  'seven 7',
];

/** Expressions of several words that mean the same as one word. */
const EXPRESSIONS: readonly (readonly [RegExp, string])[] = [
  [/\b(?:proposal|ballot|round|prepare)[ -](?:number|id)s?\b/g, '$& ballot'],
  // The stemmer would not distinguish the comparison from "different values".
  [/\bdifferences?\b|\bdiffers? from\b/g, 'compare'],
  [/\b(?:stable storage|non-volatile)\b/g, 'disk'],
  [/\b(?:comes?|came|coming) back\b/g, 'rejoin'],
  [/\btim(?:es?|ed|ing) out\b/g, 'timeout'],
  [/\b(?:simultaneous(?:ly)?|at the same time|at once)\b/g, 'concurrent'],
  [/\b(?:step(?:s|ped|ping)? down|stepdown)\b/g, 'resign'],
  [/(?<!\b(?:slow|scal|writ|break|boil)\w* )\bdown\b/g, 'crash'],
  [/\broll(?:s|ed|ing)? back\b/g, 'rollback'],
  [/\b(?:finds?|found|figures?) out\b(?! why)/g, 'learn'],
  [/\bout of date\b/g, 'stale'],
  [/\bmore than half\b/g, 'majority'],
  [/\bmore than one\b/g, 'multiple'],
  [/\bbec[oa]m(?:es?|ing) (?:a |the )?(?:new )?leader\b/g, 'elected leader'],
  [/\s>=?\s/g, ' higher '],
  [/\s<=?\s/g, ' lower '],
  [/\b(?:cut off|separated from|network (?:is )?(?:splits?|failure)|splits? in(?:to)?)\b/g, 'partition'],
  [/\b(?:two|2) phases? commit\b/g, '2pc'],
  [/\bkeeps? (?:working|running|going|operating)\b/g, 'continue'],
  [/\b(?:all the time|again and again|over and over|keeps?(?= \w+ing\b))\b/g, 'often'],
  [/\b(?:go(?:es)?|carr(?:y|ies)) on\b/g, 'continue'],
  [/\b(?:tr(?:y|ies|ied|ying)|sends? it) again\b/g, 'retry'],
  [/\bthr[oe]wn?s? away\b/g, 'delete'],
  [/\b(?:leaves?|left) out\b/g, 'skip'],
  [/\bstate machines?\b/g, 'fsm'],
  [/\b(?:not|never)(?: yet| been| be)* committed\b/g, 'uncommitted'],
  [/\bclean(?:s|ed|ing)? ?up\b|\bgarbage collect\w*/g, 'compact'],
  [/\blive lock/g, 'livelock'],
  [/\bpaxos made (?:simple|live)\b/g, 'paxos'],
  [/\bup to date\b/g, 'uptodate'],
  [/\bfig(?:ure|\.)? ?(\d+)\b/g, 'figure$1'],
  [/\b(?:phase[ -]?(?:1[ab]?|one)|first phase)\b/g, 'prepare phase'],
  [/\b(?:phase[ -]?(?:2[ab]?|two)|second phase)\b/g, 'accept phase'],
  // The rest removes what only labels the parts of an example: "node 3", "S1", "B", "(2, x)" and "200 ms".
  [
    /\b(node|server|replica|follower|acceptor|proposer|slot|term|index|entry|entries|round|ballot|lab) #?\d+\b/g,
    '$1',
  ],
  [/[([{][^()[\]{}]{0,20},[^()[\]{}]{0,20}[)\]}]|[=:] ?\d+\b/g, ' '],
  [
    /\b(?:[a-z]|node|server)\d+\b|(?<![\p{L}\p{N}'’])[a-z](?![\p{L}\p{N}'’])|\b\d+ ?(?:ms|s|[kmg]b)\b|\b\d{2,}\b/gu,
    ' ',
  ],
];

const TERM_BY_STEM: ReadonlyMap<string, string> = new Map(
  SAME_MEANING.map((group) => group.split(' ').map(toStem)).flatMap((stems) =>
    stems.map((stem) => [stem, stems[0] ?? stem]),
  ),
);
/** The protocols' names, roles and parts, which a question about the lab itself rarely has. */
const PROTOCOL_WORDS =
  /raft|paxos|\b(?:follower|candidate|accept|propos|learner|terms?\b|ballot|promis|prepare|chosen|append|entr[yi]|vot[ei]|(?:un)?commit|majorit|minorit|replicat|consensus)/i;
/** Words that only one of the protocols uses. */
const TOPIC_WORDS = {
  raft: /\b(?:follower|candidate|terms?\b|append|request ?vote|voted ?for|etcd|consul)/i,
  paxos: /\b(?:acceptor|proposer|ballot|promis|prepare|slot|chosen|proposal (?:number|id))/i,
};
export const TOPICS = ['raft', 'paxos'] as const;
type Topic = (typeof TOPICS)[number];
const PRODUCTS = ['etcd', 'consul', 'nomad', 'vault', 'hashicorp', 'tikv', 'cockroachdb', 'kubernetes'];
const DETAIL_TERMS: ReadonlySet<string> = new Set(
  ['two', 'three', 'four', 'five', 'six', 'seven', ...PRODUCTS].map(toStem),
);
const NAME_WORDS_MAX = 3;
/** A query of this many words describes a situation, even without a question mark. */
const SENTENCE_WORDS = 8;

/** Maps a compound name, in lowercase and without separators, to its words: `commitindex` to `commit index`. */
export type CompoundNames = ReadonlyMap<string, string>;

/** Finds the names that a text writes in camel case or with hyphens, such as `prevLogTerm` and `no-op`. */
export function findCompoundNames(text: string): CompoundNames {
  const names = text.match(/\b[A-Za-z][a-z]+(?:[A-Z][a-z]+|-[A-Za-z]+)+\b/g) ?? [];
  return new Map(names.map((name) => [toStem(name.replaceAll('-', '')), splitName(name)]));
}

function splitName(text: string): string {
  return text.replaceAll(/(?<=[a-z])(?=[A-Z][a-z])|[_-]/g, ' ').toLowerCase();
}

/** A compound name gives a term of its own and the terms of its words, however it is written. */
export function toTerms(text: string, names: CompoundNames): string[] {
  const plain = EXPRESSIONS.reduce((all, [from, to]) => all.replaceAll(from, to), splitName(text));
  const expanded = plain.replaceAll(/\p{L}+/gu, (word) => names.get(toStem(word)) ?? word);
  const words = expanded.match(/[\p{L}\p{N}]+/gu) ?? [];
  const compounds = words.flatMap((_, at) =>
    Array.from({ length: NAME_WORDS_MAX - 1 }, (_, more) => toStem(words.slice(at, at + more + 2).join(''))),
  );
  const stems = toSearchWords(expanded)
    .filter((word) => !FILLERS.has(word))
    .map(toStem);
  return [
    ...stems.map((stem) => TERM_BY_STEM.get(stem) ?? stem),
    ...new Set(compounds.filter((one) => names.has(one))),
  ];
}

/** True for a count or a product's name, which usually describes the example and not the subject of a question. */
export function isDetail(term: string): boolean {
  return DETAIL_TERMS.has(term) || /^\d+$/.test(term);
}

/** Returns the protocols that a query names, or else those whose words it uses. */
export function guessTopics(typed: string): Topic[] {
  const named = TOPICS.filter((topic) => typed.toLowerCase().includes(topic));
  return named.length > 0 ? named : TOPICS.filter((topic) => TOPIC_WORDS[topic].test(typed));
}

/**
 * Guesses what a query is about. Keywords and a short "how do I" usually ask for a `task` in the lab. A question or a long
 * sentence is about the `protocols` if it uses their words. Otherwise it is `unclear`.
 */
export function guessSubject(typed: string): 'protocols' | 'unclear' | 'task' {
  if (/\b(?:my own (?:raft|paxos|program)|the lab|quorum[ -]lab|traces?)\b/i.test(typed)) return 'task';
  const isLong = typed.trim().split(/\s+/).length >= SENTENCE_WORDS;
  const hasProtocolWords = PROTOCOL_WORDS.test(typed);
  const isHowTo = /^\s*(?:where|how (?:to|(?:do|can) i))\b/i.test(typed);
  if (isLong && hasProtocolWords) return isHowTo ? 'unclear' : 'protocols';
  if (isHowTo || (!isLong && /\b(?:how to|my own|scenarios?|runs)\b/i.test(typed))) return 'task';
  const isPersonal = /\bmy\b/i.test(typed);
  const isQuestion =
    /\?|\b(?:why|what|when|which|how)\b|^\s*(?:can|could|do|does|is|are|must|should|will)\b/i.test(typed);
  if (!isLong && !/raft|paxos/i.test(typed) && (!isQuestion || isPersonal)) return 'task';
  return isQuestion && hasProtocolWords && !isPersonal ? 'protocols' : 'unclear';
}
