/** Maps each query name to its implementation. */
import type { QueryResult, QueryName, QueryParams } from '../../model/queries.ts';
import type { QueryableTrace } from '../queryable-trace.ts';
import { queryBallot } from './ballot.ts';
import { queryBallots } from './ballots.ts';
import { queryBookmarks } from './bookmarks.ts';
import { queryCausalChain } from './chain.ts';
import { queryStateChanges } from './changes.ts';
import { queryClientImpact } from './client-impact.ts';
import { queryCommits } from './commits.ts';
import { queryConsensusCosts } from './costs.ts';
import { querySignificantEvents } from './outline.ts';
import { queryEventDensity } from './density.ts';
import { queryEntryLifecycle } from './entry-lifecycle.ts';
import { queryEvent, queryEvents } from './events.ts';
import { queryRunMetrics } from './run-metrics.ts';
import { queryRunHighlights } from './run-highlights.ts';
import { queryTimelineLanes } from './lanes.ts';
import { queryLogs } from './logs.ts';
import { queryTimelineMarkers } from './marks.ts';
import { queryMessage, queryMessages } from './messages.ts';
import { queryLatencies, queryOperationByLatency } from './latencies.ts';
import { queryOperationBuckets, queryOperations } from './operations.ts';
import { queryOperationLifecycle } from './operation-lifecycle.ts';
import {
  queryElections,
  queryFaults,
  queryFindings,
  queryTraceInfo,
  queryLeaderlessPeriods,
  queryTotals,
} from './overview.ts';
import { getClusterStateAt } from './state-at.ts';
import { queryAdjacentTimelineItem } from './step.ts';
import { queryTraffic } from './traffic.ts';

export const queryHandlers: {
  [Q in QueryName]: (trace: QueryableTrace, params: QueryParams<Q>) => QueryResult<Q>;
} = {
  info: queryTraceInfo,
  totals: queryTotals,
  figures: queryRunMetrics,
  costs: queryConsensusCosts,
  stateAt: (trace, { atNs }) => getClusterStateAt(trace, atNs),
  lanes: queryTimelineLanes,
  messages: queryMessages,
  traffic: queryTraffic,
  message: queryMessage,
  events: queryEvents,
  changes: queryStateChanges,
  event: queryEvent,
  chain: queryCausalChain,
  step: queryAdjacentTimelineItem,
  elections: queryElections,
  keyMoments: queryRunHighlights,
  clientImpact: queryClientImpact,
  leaderless: queryLeaderlessPeriods,
  faults: queryFaults,
  findings: queryFindings,
  operations: queryOperations,
  operationBuckets: queryOperationBuckets,
  latencies: queryLatencies,
  operationTaking: queryOperationByLatency,
  commits: queryCommits,
  marks: queryTimelineMarkers,
  density: queryEventDensity,
  entryStory: queryEntryLifecycle,
  operationStory: queryOperationLifecycle,
  ballot: queryBallot,
  ballots: queryBallots,
  bookmarks: queryBookmarks,
  course: querySignificantEvents,
  logs: queryLogs,
};
