/** The words that the window, the manual and other tools use for steps, each with a valid step to suggest. */
import { FAULT_CATALOGUE } from '../../trace/wording/faults/catalogue.ts';

/** An example, and the words for it besides its own field. If several rows have a word, the first one counts. */
const STEPS: readonly (readonly [example: string, ...words: string[]])[] = [
  ...FAULT_CATALOGUE.flatMap(({ examples, suggestion, title, fullTitle, keywords, variants = [] }) => [
    [suggestion ?? examples[0].replace(/\bn\d\b/, 'leader'), title, fullTitle, ...keywords] as const,
    ...variants,
  ]),
  ['heal: all', 'reconnect', 'recover'],
  ['restart: killed', 'start', 'revive', 'reboot'],
  ['resume: paused', 'unpause'],
  ['wait: 2s', 'sleep', 'wait for', 'wait until'],
  ['put: { key: x, value: 1 }', 'write', 'set'],
  ['get: { key: x }', 'read'],
  ['delete: { key: x }'],
  ['add: { node: n9 }', 'join'],
  ['remove: follower'],
  ['transfer: follower', 'transfer leadership'],
  ['campaign: follower', 'elect', 'start an election'],
  ['snapshot: all', 'take a snapshot', 'compact'],
  ['expect: [{ leader: any }]', 'assert', 'check'],
  ['measure: start', 'start measuring', 'measurement'],
  ['end: run'],
];

/** Words that do not change which step a phrase means, as in `drop messages` and `packet loss`. */
const FILLER = /^(network|packet|message)|(messages|packets|connections|links?|clock|node)$/g;

/** Returns a step, as one line of YAML, for a name in any spelling, such as `slow-disk` or `Wipe the disk`. */
export function findExampleStep(name: string): string | undefined {
  const find = (wanted: string): string | undefined =>
    STEPS.find((row) => row.some((words) => normalize(words.replace(/:.*/, '')) === wanted))?.[0];
  return find(normalize(name)) ?? find(normalize(name).replace(FILLER, ''));
}

/** Splits `slowDisk`, `slow-disk` and `slow disk` alike. */
function normalize(name: string): string {
  return name
    .replace(/(?<=[a-z])(?=[A-Z])/g, ' ')
    .toLowerCase()
    .replace(/\b(the|an?|of)[ _-]|[ _-]/g, '');
}
