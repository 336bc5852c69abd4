/** The messages between the supervisor and the process that checks a trace. */
import type { ModelOptions } from '../histories/interpret.ts';
import type { SearchLimits } from '../judge/judge.ts';
import type { CheckProgress, TraceCheckResult } from '../model/verdict.ts';

export interface CheckRequest {
  kind: 'check';
  traceFile: string;
  foreign: boolean;
  limits?: SearchLimits;
  asked?: ModelOptions;
}

export type MessageFromChecker =
  | ({ kind: 'checking' } & CheckProgress)
  | { kind: 'checked'; check: TraceCheckResult }
  | { kind: 'failed'; error: string };
