/** Decides what a command line of the test runner runs: `npm test` has several sizes. */
import { findMainBranch, listChangedFiles } from './changed-files.ts';
import { isInShortCheck } from './named-files.ts';
import {
  groupByStage,
  select,
  selectAffected,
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

/** Plans `npm test -- changed [--since COMMIT] [STAGE…]`. */
function planChanged(root: string, args: readonly string[]): Plan {
  const words = args.flatMap((word) => (word.startsWith('--since=') ? word.split('=') : word));
  const at = words.indexOf('--since');
  const since = at === -1 ? findMainBranch(root) : (words.splice(at, 2)[1] ?? '');
  const remedy = 'Name an earlier commit, as in: npm test -- changed --since HEAD~1';
  const changed = listChangedFiles(root, since);
  if (changed === undefined)
    throw new SelectionError(`git cannot list the changes since "${since}". ${remedy}`);
  if (changed.length === 0) throw new SelectionError(`No file has changed since ${since}. ${remedy}`);
  const selection = selectAffected(root, changed, words);
  const total = countFiles(select(root, 'quick', [])) + countFiles(select(root, 'slow', []));
  const limit = words.length > 0 ? `, limited to ${words.join(' and ')}` : '';
  return {
    ...selection,
    note: `The changes since ${since} select ${countFiles(selection)} of ${total} test files${limit}.`,
  };
}

/**
 * Plans a run. For the quick suite, the first argument may be a size: `changed`, `all` or `rest`. Without any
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
      return planChanged(root, others);
    default:
      return select(root, suite, args);
  }
}
