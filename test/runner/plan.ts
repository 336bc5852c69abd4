/** Decides what a command line of the test runner runs: `npm test` has several sizes. */
import { findMainBranch, listChangedFiles } from './changed-files.ts';
import { isInShortCheck } from './named-files.ts';
import {
  groupByStage,
  limitToStages,
  listAffected,
  narrowToFeatures,
  select,
  SelectionError,
  VUE_CHECKS,
  type Selection,
  type Suite,
} from './selection.ts';

export interface Plan extends Selection {
  /** Says what the run leaves out, and how to run that. */
  readonly note?: string;
}

const countFiles = ({ tests }: Selection): number => tests.flatMap(({ files }) => files).length;

const countByStage = ({ tests }: Selection): string =>
  tests.map(({ stage, files }) => `${files.length} ${stage}`).join(', ');

/** Divides the quick suite into the short check of a plain `npm test`, and the rest. */
function divide({ checks, tests }: Selection): Record<'short' | 'rest', Selection> {
  const part = (isShort: boolean): Selection => ({
    checks: checks.filter((stage) => VUE_CHECKS.includes(stage) !== isShort),
    tests: groupByStage(
      tests.flatMap(({ files }) => files).filter((file) => isInShortCheck(file) === isShort),
    ),
  });
  return { short: part(true), rest: part(false) };
}

/** Says which slow tests `changed` leaves out, and how to run them with the same arguments. */
function describeLeftOut(leftOut: Selection, args: readonly string[]): string[] {
  if (countFiles(leftOut) === 0) return [];
  return [
    `This leaves out the slow test files of other features that the changes can affect: ${countByStage(leftOut)}.`,
    `To include them, run: ${['npm test -- affected', ...args].join(' ')}`,
  ];
}

/** Plans `npm test -- changed [--since COMMIT] [STAGE…]`, or the same with `affected`. */
function planChanged(root: string, size: 'changed' | 'affected', args: readonly string[]): Plan {
  const words = args.flatMap((word) => (word.startsWith('--since=') ? word.split('=') : word));
  const at = words.indexOf('--since');
  const since = at === -1 ? findMainBranch(root) : (words.splice(at, 2)[1] ?? '');
  const remedy = `Name an earlier commit, as in: npm test -- ${size} --since HEAD~1`;
  const changed = listChangedFiles(root, since);
  if (changed === undefined)
    throw new SelectionError(`git cannot list the changes since "${since}". ${remedy}`);
  if (changed.length === 0) throw new SelectionError(`No file has changed since ${since}. ${remedy}`);
  const affected = listAffected(root, changed);
  const selected = size === 'changed' ? narrowToFeatures(root, changed, affected) : affected;
  const selection = limitToStages(selected, words);
  const leftOut = limitToStages(
    affected.filter((file) => !selected.includes(file)),
    words,
  );
  const total = countFiles(select(root, 'quick', [])) + countFiles(select(root, 'slow', []));
  const limit = words.length > 0 ? `, limited to ${words.join(' and ')}` : '';
  const counts = countByStage(selection);
  return {
    ...selection,
    note: [
      `The changes since ${since} select ${countFiles(selection)} of ${total} test files${limit}${counts && `: ${counts}`}.`,
      ...describeLeftOut(leftOut, args),
    ].join('\n'),
  };
}

/**
 * Plans a run. For the quick suite, the first argument may be a size: `changed`, `affected`, `all` or `rest`. Without any
 * argument, the size is the short check.
 *
 * @throws SelectionError if the arguments select nothing
 */
export function planRun(root: string, suite: Suite, args: readonly string[]): Plan {
  if (suite !== 'quick') return select(root, suite, args);
  const [size, ...others] = args;
  switch (size) {
    case undefined: {
      const { short, rest } = divide(select(root, suite, []));
      const note =
        `This short check leaves out the types of the window, the lint of Vue templates, ${countFiles(rest)} longer test files and the slow suite.\n` +
        'Before a pull request, run: npm test -- changed';
      return { ...short, note };
    }
    case 'rest':
      if (others.length > 0) throw new SelectionError('"rest" takes no arguments. Run: npm test -- rest');
      return divide(select(root, suite, [])).rest;
    case 'all':
      return { ...select(root, suite, others), note: 'This leaves out the slow suite: npm run test:slow' };
    case 'changed':
    case 'affected':
      return planChanged(root, size, others);
    default:
      return select(root, suite, args);
  }
}
