/** Follows one client operation from call to reply. */
import type { OperationId } from '../../../../consensus/replica.ts';
import type { EventKind, TraceEvent } from '../../../model/events.ts';
import type { QueryParams } from '../../../model/queries/queries.ts';
import type {
  EntryLifecycle,
  MissingLifecycleStep,
  OperationLifecycle,
  LifecycleStep,
  LifecycleStage,
} from '../../../model/queries/lifecycles.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { queryEntryLifecycle, toLifecycleStep } from '../entries/entry-lifecycle.ts';
import { queryFates } from '../fates/fates.ts';
import { readWritePath } from '../writes/write-path.ts';
import { readOperationEvents } from './operation-events.ts';
import { OPERATION_COLUMNS } from './operations.ts';

/**
 * How long after an unsuccessful operation to search for related events. Clients time out sooner than this.
 */
const LASTS_NS_MAX = 120_000_000_000;
const MOMENTS_MAX = 500;
const ENTRIES_MAX = 4;

const STAGES: Partial<Record<EventKind, LifecycleStage>> = {
  invoke: 'invoked',
  request: 'requested',
  reads: 'read',
  answer: 'answered',
  complete: 'completed',
};

/** Implements the `operationStory` query. Returns null if the operation is not in the trace. */
export function queryOperationLifecycle(
  trace: QueryableTrace,
  { id }: QueryParams<'operationStory'>,
): OperationLifecycle | null {
  const operation = trace
    .statement(
      `SELECT ${OPERATION_COLUMNS}, expected, attempts FROM operation WHERE id = ? AND invoked_ns IS NOT NULL`,
    )
    .get(id) as OperationLifecycle['operation'] | undefined;
  if (operation === undefined) return null;
  const { invokedNs, completedNs } = operation;
  // A node may still process the operation after its client has timed out.
  const toNs = (completedNs ?? invokedNs) + (operation.outcome === 'ok' ? 0 : LASTS_NS_MAX);
  const events = readOperationEvents(trace, id, invokedNs, toNs, MOMENTS_MAX);
  const moments: LifecycleStep[] = [];
  for (const event of events) {
    const stage = STAGES[event.kind];
    if (stage !== undefined) moments.push(toLifecycleStep(trace, stage, event, null));
  }
  const entries = entriesOf(trace, id, events);
  return {
    operation,
    fates: queryFates(trace, { operations: [id] }),
    moments,
    entries,
    missing: missingOf(trace, operation, moments, entries),
    ...readWritePath(trace, operation),
  };
}

/**
 * Returns the log entries that contain the operation. There can be several, because another leader may append
 * a retried operation again. Client sessions ensure that only one of them takes effect.
 */
function entriesOf(trace: QueryableTrace, id: OperationId, events: readonly TraceEvent[]): EntryLifecycle[] {
  const all = events.flatMap((event) => {
    if (event.kind !== 'append' && event.kind !== 'accept' && event.kind !== 'revealed') return [];
    if (event.entries === undefined) return [];
    return { index: event.first + event.entries.findIndex((entry) => entry.id === id), term: event.term };
  });
  // Many retries at an isolated leader must not displace the entry that was committed.
  const shown =
    all.length > ENTRIES_MAX ? all.filter((one) => one === all.find(({ term }) => term === one.term)) : all;
  return shown.slice(-ENTRIES_MAX).flatMap((entry) => queryEntryLifecycle(trace, entry, id) ?? []);
}

function missingOf(
  trace: QueryableTrace,
  { outcome, attempts, error }: OperationLifecycle['operation'],
  moments: readonly LifecycleStep[],
  entries: readonly EntryLifecycle[],
): MissingLifecycleStep[] {
  const missing: MissingLifecycleStep[] = [];
  const lack = (text: string): number => missing.push({ node: null, text });
  const requests = moments.filter(({ stage }) => stage === 'requested').length;
  const answers = moments.filter(({ stage }) => stage === 'answered').length;
  // Clients reach the members of an observed system directly, so their requests are not recorded.
  if (trace.coverage.logs !== 'partial') {
    if (attempts !== null && attempts > requests)
      lack(`${attempts - requests} of ${attempts} attempts never reached a node`);
    else if (requests === 0) lack('no node received the request');
  }
  if (requests > answers) lack(`${requests - answers} of ${requests} requests were never answered`);
  if (outcome === 'open') lack('the client was still waiting when the recording ended');
  if (outcome === 'unknown')
    lack(`the client never learned the outcome${error === null ? '' : `: ${error}`}`);
  return [...missing, ...entries.flatMap((entry) => entry.missing)];
}
