/** Converts text to the terms that Help's search compares. */
import { stemmer } from 'stemmer';

/** Words that appear in most sections or in most questions, or that only follow a name, as in "FLP theorem". */
const STOP_WORDS: ReadonlySet<string> = new Set(
  `a about an and any are as at be between but by can could did do does for from get has have how i if in into is it its
  me my of on or our out s seconds should so some that the their them there this to up use was we what when where which
  who why will with would you your theorem lemma`.split(/\s+/),
);

/** Groups of words with about the same meaning. A search for one word also finds the others. */
const SYNONYMS: readonly (readonly string[])[] = [
  'undo remove cancel revert repair fix restore heal',
  'direction way asymmetric',
  'node member server replica',
  'violation finding',
  'rule invariant',
  'measure metric',
  'outage downtime unavailable leaderless',
  'sustained saturated overloaded backlog',
  'unknown uncertain',
  'committed chosen decided',
  'redact anonymize anonymise',
  'folder directory dir location path',
  'send share',
  'note bookmark comment annotate',
  'colleague someone teammate team coworker',
  'own custom',
  'set change configure adjust',
  'choose tune recommend best good',
  'trials repeat repetitions',
  'repeat reproduce reproducible deterministic',
  'import load open upload',
  'trace recording',
  'stored kept saved',
  'start launch open',
  'start begin create',
  'write create make',
  'kill crash',
  'waterfall breakdown',
  'request operation call',
  'expect assert',
  'prevent avoid helped',
  'chart graph plot figure',
  'image picture screenshot png',
  'compare difference vs versus',
  'class workshop course classroom',
  'exercise assignment homework',
  'tour tutorial beginner',
  'program implementation code',
  'investigate diagnose analyze analyse debug postmortem',
  'incident outage',
  'install download setup',
  'upgrade update',
  'macos mac',
  'kubernetes k8s',
  'window app gui',
  'colour color',
  'submit hand',
  'delay latency lag',
  'message packet rpc',
  'loss lose drop',
  'drift skew',
  'terminal cli headless',
].map((group) => group.split(' ').map(toStem));

/** Returns the stem of a word. The name of a safety property keeps its ending: leader completeness is no kind of completion. */
export function toStem(word: string): string {
  return word.toLowerCase() === 'completeness' ? 'completeness' : stemmer(word);
}

/** Splits text into lowercase words, without stop words. Contractions such as "won't" become "not". */
export function toSearchWords(text: string): string[] {
  const words =
    text
      .toLowerCase()
      // The product's name is one word, so that it does not match every mention of a quorum.
      .replaceAll(/quorum[ -]lab/g, 'quorumlab')
      .replaceAll(/\b(?:\w+n['’]t|cannot|cant|wont|doesnt)\b/g, 'not')
      .replaceAll(/(?<=\d),(?=\d{3})/g, '')
      .match(/[\p{L}\p{N}]+/gu) ?? [];
  return words.filter((word) => !STOP_WORDS.has(word));
}

/** Returns the stems of the synonyms of a stem. */
export function listSynonyms(term: string): string[] {
  return SYNONYMS.filter((group) => group.includes(term))
    .flat()
    .filter((other) => other !== term);
}
