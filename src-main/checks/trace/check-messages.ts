/** The messages between the supervisor and the process that checks a trace. */
import type { ModelOptions } from '../histories/interpret.ts';
import type { SearchLimits } from '../judge/judge.ts';
import type { CheckProgress, TraceCheck } from '../model/verdict.ts';

export interface CheckRequest {
  kind: 'check';
  traceFile: string;
  foreign: boolean;
  limits?: SearchLimits;
  asked?: ModelOptions;
}

export type FromChecker =
  | ({ kind: 'checking' } & CheckProgress)
  | { kind: 'checked'; check: TraceCheck }
  | { kind: 'failed'; error: string };
