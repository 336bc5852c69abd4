/** The names that redaction keeps where a user may also choose others: in a history, or in a program's messages. */
import { faultSchema } from '../../trace/model/faults/fault-schema.ts';

const MESSAGE_TYPES = ['RequestVote', 'PreVote', 'AppendEntries', 'InstallSnapshot'].flatMap((type) => [
  type,
  `${type}Reply`,
]);
/** The calls that the checks know. */
const CALLS =
  'read get r write put set w delete del cas txn range add append acquire release lock unlock enqueue dequeue send recv';
/** The words of the standard operations of Jepsen's nemesis. */
const NEMESIS_WORDS =
  'nemesis start stop restart resume heal clock packet strobe bump reset bitflip truncate crash';

const STANDARD_WORDS: ReadonlySet<string> = new Set([
  ...MESSAGE_TYPES,
  'message',
  ...`${CALLS} ${NEMESIS_WORDS}`.split(' '),
  ...faultSchema.options.flatMap(({ shape }) => [...shape.type.values].flatMap((type) => type.split('-'))),
]);
const GENERATED_FAULT_ID = /^[a-z]\d{1,9}$/;

/**
 * Keeps the standard words at the start of a name, such as the `kill` of `kill-billing`, because they decide
 * what it means.
 *
 * @param replace Returns the word that stands for the rest of the name.
 */
export function keepStandardWords(name: string, replace: (rest: string) => string): string {
  const words = name.split('-');
  const own = words.findIndex((word) => !STANDARD_WORDS.has(word));
  if (own < 0 || GENERATED_FAULT_ID.test(name)) return name;
  const kept = words.slice(0, Math.min(own, 2));
  return [...kept, replace(words.slice(kept.length).join('-'))].join('-');
}
