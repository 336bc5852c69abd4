/** Maps each query name to its implementation. */
import type { QueryAnswer, QueryName, QueryParams } from '../../model/queries.ts';
import type { TraceConnection } from '../connection.ts';
import { ballot } from './ballot.ts';
import { ballots } from './ballots.ts';
import { bookmarks } from './bookmarks.ts';
import { chain } from './chain.ts';
import { changes } from './changes.ts';
import { commits } from './commits.ts';
import { costs } from './costs.ts';
import { course } from './course.ts';
import { density } from './density.ts';
import { entryStory } from './entry-story.ts';
import { event, events } from './events.ts';
import { figures } from './figures.ts';
import { keyMoments } from './key-moments.ts';
import { lanes } from './lanes.ts';
import { logs } from './logs.ts';
import { marks } from './marks.ts';
import { message, messages } from './messages.ts';
import { latencies, operationTaking } from './latencies.ts';
import { operationBuckets, operations } from './operations.ts';
import { operationStory } from './operation-story.ts';
import { elections, faults, findings, info, leaderless, totals } from './overview.ts';
import { stateAt } from './state-at.ts';
import { step } from './step.ts';
import { traffic } from './traffic.ts';

export const answers: {
  [Q in QueryName]: (trace: TraceConnection, params: QueryParams<Q>) => QueryAnswer<Q>;
} = {
  info,
  totals,
  figures,
  costs,
  stateAt: (trace, { atNs }) => stateAt(trace, atNs),
  lanes,
  messages,
  traffic,
  message,
  events,
  changes,
  event,
  chain,
  step,
  elections,
  keyMoments,
  leaderless,
  faults,
  findings,
  operations,
  operationBuckets,
  latencies,
  operationTaking,
  commits,
  marks,
  density,
  entryStory,
  operationStory,
  ballot,
  ballots,
  bookmarks,
  course,
  logs,
};
