/** Says how many client operations succeeded. A compare-and-set that found another value was answered, so it is named. */
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { formatCount, pluralize } from './format.ts';

export interface CasMismatches {
  readonly count: number;
  /** True if the trace lacks some of the run's operations. */
  readonly isLowerBound: boolean;
}

export async function loadCasMismatches(ask: TraceQueryFunction, info: TraceInfo): Promise<CasMismatches> {
  const { count } = await ask('casMismatches', {});
  return { count, isLowerBound: info.groups !== undefined || info.forgotten.length > 0 };
}

/** Returns a sentence without a full stop. */
export function describeSuccesses(
  { invoked, acknowledged }: { readonly invoked: number; readonly acknowledged: number },
  mismatches: CasMismatches | undefined,
  hasUnsent: boolean,
): string {
  const all = pluralize(invoked, hasUnsent ? 'sent operation' : 'client operation');
  if (!mismatches?.count) return `${formatCount(acknowledged)} of ${all} succeeded`;
  const { count, isLowerBound } = mismatches;
  const others = pluralize(count, 'was a compare-and-set', 'were compare-and-sets');
  return `Of ${all}, ${formatCount(acknowledged)} succeeded and ${isLowerBound ? 'at least ' : ''}${others} that found another value`;
}
