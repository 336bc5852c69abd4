/** Asks git which files of a checkout have changed. */
import { spawnSync } from 'node:child_process';

/** Returns the output of git, or undefined if it fails. */
function git(root: string, ...args: string[]): string | undefined {
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8' });
  return status === 0 ? stdout : undefined;
}

/** Returns the branch that a change will be merged into. The remote one lacks the commits that are not pushed yet. */
export function findMainBranch(root: string): string {
  return git(root, 'rev-parse', '--verify', 'origin/main') === undefined ? 'main' : 'origin/main';
}

/**
 * Lists the files that were added, edited or deleted since the checkout diverged from the commit `since`, whether
 * or not they are committed. A renamed file appears under both names. Returns undefined if git cannot compare them.
 */
export function listChangedFiles(root: string, since: string): string[] | undefined {
  const tracked = git(root, 'diff', '--name-only', '--no-renames', '-z', '--merge-base', since, '--');
  const untracked = git(root, 'ls-files', '--others', '--exclude-standard', '-z');
  if (tracked === undefined || untracked === undefined) return undefined;
  return `${tracked}${untracked}`.split('\0').filter(Boolean);
}
