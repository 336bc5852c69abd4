/**
 * Checks a trace in a separate process, because the trace may be untrusted and the check can take a long
 * time.
 */
import { statSync } from 'node:fs';
import type { ModelOptions } from '../checks/histories/interpret.ts';
import { BOUNDED_SEARCH_LIMITS } from '../checks/judge/judge.ts';
import type { CheckProgress, TraceCheckResult } from '../checks/model/verdict.ts';
import type { CheckRequest, MessageFromChecker } from '../checks/trace/check-messages.ts';
import { formatCliCommand } from '../runtime/command-text.ts';
import { runChildTask } from '../processes/child-task.ts';
import type { ProcessLimits } from '../processes/process-watchdog.ts';
import type { ChildProcessReaper } from '../processes/reaper.ts';

export interface CheckTraceOptions {
  /** True if the trace is external and must not be trusted. */
  readonly foreign?: boolean;
  /** If true, the check's memory and time are limited, for interactive use. */
  readonly bounded?: boolean;
  /**
   * Selects the data model with which an imported operation history is checked. By default, the best-fitting
   * model is used.
   */
  readonly asked?: ModelOptions;
  readonly onProgress?: (progress: CheckProgress) => void;
  /** Kills the process, which rejects the promise. */
  readonly signal?: AbortSignal;
}

const MIB = 2 ** 20;
const RSS_BYTES_MAX = 2_048 * MIB;
const MS_MAX_AT_LEAST = 180_000;
const MS_PER_MIB_MAX = 1_000;

/**
 * Checks a trace file. Rejects with a user-facing message if the file is not a readable trace or the check
 * exceeds its limits.
 */
export async function checkTraceFile(
  file: string,
  reaper: ChildProcessReaper,
  { foreign = false, bounded = false, asked = {}, onProgress, signal }: CheckTraceOptions = {},
): Promise<TraceCheckResult> {
  const { replies, exceeded, lastWords } = await runChildTask<MessageFromChecker, CheckRequest>(
    'checker',
    { kind: 'check', traceFile: file, foreign, asked, ...(bounded ? { limits: BOUNDED_SEARCH_LIMITS } : {}) },
    reaper,
    {
      limits: bounded ? limitsFor(file) : undefined,
      signal,
      onMessage: (message) => message.kind === 'checking' && onProgress?.(message),
    },
  );
  if (replies.checked) return replies.checked.check;
  if (exceeded !== undefined)
    throw new Error(
      `The check of ${file} ${exceeded} and was stopped. Run "${formatCliCommand('check')}" on the command line, which has no such limit.`,
    );
  throw new Error(replies.failed?.error ?? lastWords ?? `The check of ${file} ended without a result.`);
}

function limitsFor(file: string): ProcessLimits {
  const bytes = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
  const wallMsMax = Math.max(MS_MAX_AT_LEAST, Math.round((bytes / MIB) * MS_PER_MIB_MAX));
  return { rssBytesMax: RSS_BYTES_MAX, cpuMsMax: 2 * wallMsMax, wallMsMax };
}
