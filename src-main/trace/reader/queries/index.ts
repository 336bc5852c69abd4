/** Maps each query name to its implementation. */
import type { QueryResult, QueryName, QueryParams } from '../../model/queries.ts';
import type { TraceConnection } from '../connection.ts';
import { queryBallot } from './ballot.ts';
import { queryBallots } from './ballots.ts';
import { queryBookmarks } from './bookmarks.ts';
import { queryChain } from './chain.ts';
import { queryChanges } from './changes.ts';
import { queryCommits } from './commits.ts';
import { queryCosts } from './costs.ts';
import { queryOutline } from './outline.ts';
import { queryDensity } from './density.ts';
import { queryEntryStory } from './entry-story.ts';
import { queryEvent, queryEvents } from './events.ts';
import { queryRunMetrics } from './run-metrics.ts';
import { queryKeyMoments } from './key-moments.ts';
import { queryLanes } from './lanes.ts';
import { queryLogs } from './logs.ts';
import { queryMarks } from './marks.ts';
import { queryMessage, queryMessages } from './messages.ts';
import { queryLatencies, queryOperationByLatency } from './latencies.ts';
import { queryOperationBuckets, queryOperations } from './operations.ts';
import { queryOperationStory } from './operation-story.ts';
import {
  queryElections,
  queryFaults,
  queryFindings,
  queryInfo,
  queryLeaderless,
  queryTotals,
} from './overview.ts';
import { stateAt } from './state-at.ts';
import { queryStep } from './step.ts';
import { queryTraffic } from './traffic.ts';

export const queryHandlers: {
  [Q in QueryName]: (trace: TraceConnection, params: QueryParams<Q>) => QueryResult<Q>;
} = {
  info: queryInfo,
  totals: queryTotals,
  figures: queryRunMetrics,
  costs: queryCosts,
  stateAt: (trace, { atNs }) => stateAt(trace, atNs),
  lanes: queryLanes,
  messages: queryMessages,
  traffic: queryTraffic,
  message: queryMessage,
  events: queryEvents,
  changes: queryChanges,
  event: queryEvent,
  chain: queryChain,
  step: queryStep,
  elections: queryElections,
  keyMoments: queryKeyMoments,
  leaderless: queryLeaderless,
  faults: queryFaults,
  findings: queryFindings,
  operations: queryOperations,
  operationBuckets: queryOperationBuckets,
  latencies: queryLatencies,
  operationTaking: queryOperationByLatency,
  commits: queryCommits,
  marks: queryMarks,
  density: queryDensity,
  entryStory: queryEntryStory,
  operationStory: queryOperationStory,
  ballot: queryBallot,
  ballots: queryBallots,
  bookmarks: queryBookmarks,
  course: queryOutline,
  logs: queryLogs,
};
