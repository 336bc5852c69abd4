/** Maps each query name to its implementation. */
import { readGroupOverview } from '../read-groups.ts';
import type { QueryResult, QueryName, QueryParams } from '../../model/queries/queries.ts';
import type { QueryableTrace } from '../queryable-trace.ts';
import { queryBallot } from './paxos/ballot.ts';
import { queryBallots } from './paxos/ballots.ts';
import { queryBookmarks, readNoteHistory } from './bookmarks.ts';
import { queryCausalChain } from './events/chain.ts';
import { queryStateChanges } from './events/changes.ts';
import {
  queryBacklog,
  queryCasMismatches,
  queryClientImpact,
  queryClientMeasures,
} from './clients/client-impact.ts';
import { queryWriteTimings } from './clients/write-timings.ts';
import { queryCommits } from './timeline/commits.ts';
import { queryCatchUps } from './costs/catch-ups.ts';
import { queryElectionMessages } from './costs/election-messages.ts';
import { queryConsensusCosts } from './costs/costs.ts';
import { querySignificantEvents } from './events/outline.ts';
import { queryEventDensity } from './timeline/density.ts';
import { queryEntryLifecycle } from './entries/entry-lifecycle.ts';
import { queryEvent, queryEvents } from './events/events.ts';
import { queryRunMetrics } from './run-metrics.ts';
import { queryRunHighlights } from './run-highlights.ts';
import { queryTimelineLanes } from './timeline/lanes.ts';
import { queryLogs } from './timeline/logs.ts';
import { querySlowSyncs } from './timeline/slow-syncs.ts';
import { queryTimelineMarkers } from './timeline/marks.ts';
import { queryMessage, queryMessages } from './timeline/messages.ts';
import { queryLatencies, queryOperationAtQuantile, queryOperationByLatency } from './clients/latencies.ts';
import { queryOperationBuckets, queryOperations } from './clients/operations.ts';
import { queryManualOperations } from './clients/manual-operations.ts';
import { queryOperationKinds } from './clients/operation-kinds.ts';
import { queryOperationLifecycle } from './clients/operation-lifecycle.ts';
import { queryElections } from './elections.ts';
import { queryFindings, queryTraceInfo, queryTotals } from './overview.ts';
import { queryFateCounts } from './fates/fate-counts.ts';
import { queryFates } from './fates/fates.ts';
import { queryFaults } from './faults.ts';
import { queryLeaderlessPeriods, queryOutages } from './outages.ts';
import { getClusterStateAt } from './state-at.ts';
import { queryAdjacentTimelineItem } from './events/step.ts';
import { queryTraffic } from './timeline/traffic.ts';
import { queryTablePage } from './timeline/table-page.ts';
import { queryElectionRounds } from './election-rounds.ts';
import { queryLatencyParts } from './writes/latency-parts.ts';

/** A batch blocks other queries, and counts as one query for the reader's limits on time and memory. */
const BATCH_MS_MAX = 100;

export const queryHandlers: {
  [Q in QueryName]: (trace: QueryableTrace, params: QueryParams<Q>) => QueryResult<Q>;
} = {
  batch: queryBatch,
  info: queryTraceInfo,
  totals: queryTotals,
  figures: queryRunMetrics,
  costs: queryConsensusCosts,
  stateAt: (trace, { atNs, kinds }) => getClusterStateAt(trace, atNs, kinds),
  lanes: queryTimelineLanes,
  messages: queryMessages,
  traffic: queryTraffic,
  message: queryMessage,
  events: queryEvents,
  tablePage: queryTablePage,
  changes: queryStateChanges,
  event: queryEvent,
  chain: queryCausalChain,
  step: queryAdjacentTimelineItem,
  elections: queryElections,
  latencyParts: queryLatencyParts,
  electionRounds: queryElectionRounds,
  electionMessages: queryElectionMessages,
  catchUps: queryCatchUps,
  keyMoments: queryRunHighlights,
  groups: ({ database }) => readGroupOverview(database),
  clientImpact: queryClientImpact,
  writeTimings: queryWriteTimings,
  clientMeasures: queryClientMeasures,
  backlog: queryBacklog,
  casMismatches: queryCasMismatches,
  leaderless: queryLeaderlessPeriods,
  outages: queryOutages,
  faults: queryFaults,
  findings: queryFindings,
  operations: queryOperations,
  manualOperations: queryManualOperations,
  operationKinds: queryOperationKinds,
  operationAtQuantile: queryOperationAtQuantile,
  operationBuckets: queryOperationBuckets,
  latencies: queryLatencies,
  operationTaking: queryOperationByLatency,
  commits: queryCommits,
  marks: queryTimelineMarkers,
  slowSyncs: querySlowSyncs,
  density: queryEventDensity,
  entryStory: queryEntryLifecycle,
  operationStory: queryOperationLifecycle,
  fates: queryFates,
  fateCounts: queryFateCounts,
  ballot: queryBallot,
  ballots: queryBallots,
  bookmarks: queryBookmarks,
  noteHistory: (trace) => readNoteHistory(trace.database),
  outline: querySignificantEvents,
  logs: queryLogs,
};

export function runQuery<Q extends QueryName>(
  trace: QueryableTrace,
  name: Q,
  params: QueryParams<Q>,
): QueryResult<Q> {
  return queryHandlers[name](trace, params);
}

function queryBatch(trace: QueryableTrace, { queries }: QueryParams<'batch'>): QueryResult<'batch'> {
  const deadlineMs = performance.now() + BATCH_MS_MAX;
  const answers: unknown[] = [];
  for (const { query, params } of queries) {
    answers.push(runQuery(trace, query, params));
    if (performance.now() > deadlineMs) break;
  }
  return { answers };
}
