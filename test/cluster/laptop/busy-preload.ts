/**
 * Refuses renames and deletions in a process, its threads and its children, and lists them in the file `BUSY_LOG`.
 * By default, it refuses every first attempt. If `BUSY_ALWAYS` is set, it refuses all attempts that match that pattern.
 */
import childProcess from 'node:child_process';
import { appendFileSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';
import { firstAttempts, refuseFileChanges } from '../../support/refuse-file-changes.ts';

const { BUSY_LOG, BUSY_ALWAYS } = process.env;
const place = !isMainThread ? 'thread' : process.send ? 'child' : 'main';
const isFirst = firstAttempts();

// The lab clears NODE_OPTIONS for its children.
const { fork } = childProcess;
childProcess.fork = (script, args, options) =>
  fork(script, args, { ...options, execArgv: [...options.execArgv, `--import=${import.meta.url}`] });

refuseFileChanges((change, file) => {
  const line = `${place} ${change} ${file.replaceAll('\\', '/')}`;
  const isRefused = BUSY_ALWAYS ? new RegExp(BUSY_ALWAYS).test(line) : isFirst(change, file);
  if (isRefused) appendFileSync(BUSY_LOG, `${line}\n`);
  return isRefused;
});
