/** The parameters of the trace queries. `TraceQueries` in `queries.ts` describes each query and its result. */
import { z } from 'zod';
import { EVENT_KINDS } from '../events.ts';
import { LISTED_FATES_MAX } from '../fates/write-fate.ts';
import { SOURCE_NAME_LENGTH_MAX } from '../source-name.ts';
import { TABLE_NAMES } from './table-page.ts';

/** The maximum number of rows that one query may request. */
const QUERY_ROWS_MAX = 5_000;
/**
 * The maximum number of events that one `outline` query may cover. That query outlines a run so that it can be
 * compared with another.
 */
const OUTLINE_STEPS_MAX = 65_536;

export const nothing = z.strictObject({});
export const id = z.string().min(1).max(80);
export const ns = z.number().int().min(0).max(Number.MAX_SAFE_INTEGER);
export const span = { fromNs: ns, toNs: ns };
const rows = z.number().int().min(1).max(QUERY_ROWS_MAX);
const buckets = z.number().int().min(1).max(2_000);
const term = z.number().int().min(0);
const kinds = z.array(z.enum(EVENT_KINDS)).max(EVENT_KINDS.length);
const nodeName = z.string().max(SOURCE_NAME_LENGTH_MAX);
/** An imported cluster can have far more nodes than the lab runs, and a fault can name up to this many. */
const nodeNames = z.array(nodeName).max(1_000);

/**
 * Filters messages and events. An item must match every field that is set, and matches a field if it has any
 * of the listed values. When filtering by type, delivery outcome or text, heartbeats are treated like any
 * other message.
 */
const timelineFilter = z.strictObject({
  /**
   * Matches messages from or to these nodes, and events that these nodes recorded or that concern their
   * processes.
   */
  nodes: nodeNames.optional(),
  /**
   * Matches message types (such as `RequestVote`) and event kinds (such as `commit`). An event that belongs
   * to a message also matches that message's type.
   */
  types: z.array(z.string().max(64)).max(64).optional(),
  terms: z.array(term).max(100).optional(),
  /**
   * Matches messages by delivery outcome, such as delivered or dropped. Events match only if they belong to
   * such a message.
   */
  fates: z
    .array(z.enum(['delivered', 'arrived', 'dropped', 'lost', 'under-way']))
    .max(5)
    .optional(),
  /**
   * A case-insensitive search in an event's description and details, or in a message's description and body.
   */
  text: z.string().max(200).optional(),
});
export type TimelineFilter = z.infer<typeof timelineFilter>;

const filter = timelineFilter.extend({
  sources: nodeNames.optional(),
  kinds: kinds.optional(),
  term: term.optional(),
  /** If true, routine events are left out (see `isNotable`). */
  notable: z.boolean().optional(),
  /** Matches only the server warnings that are about one of these kinds of trouble. */
  about: z.array(z.string().max(64)).max(64).optional(),
  /** Selects `refuse` events by what was refused, such as `RequestVote`. */
  what: z.array(z.string().max(40)).max(10).optional(),
});
export type EventFilter = z.infer<typeof filter>;

const stateAt = z.strictObject({
  atNs: ns,
  /** The events to replay, if the caller needs only the fields that these change. */
  kinds: kinds.optional(),
});
const events = z.strictObject({
  ...span,
  limit: rows,
  filter: filter.optional(),
  newestFirst: z.boolean().optional(),
});
const event = z.strictObject({ id });
const electionRounds = z.strictObject({ election: z.union([z.number().int().min(1), z.literal('open')]) });
const clientImpact = z.strictObject(span);
const operations = z.strictObject({
  ...span,
  limit: rows,
  allOrNone: z.boolean().optional(),
  client: z.string().max(200).optional(),
});

const batchedQuery = z.discriminatedUnion('query', [
  z.strictObject({ query: z.literal('stateAt'), params: stateAt }),
  z.strictObject({ query: z.literal('events'), params: events }),
  z.strictObject({ query: z.literal('event'), params: event }),
  z.strictObject({ query: z.literal('electionRounds'), params: electionRounds }),
  z.strictObject({ query: z.literal('clientImpact'), params: clientImpact }),
  z.strictObject({ query: z.literal('operations'), params: operations }),
]);

/** The parameter schema of each trace query. The trace reader does not validate the parameters again. */
export const querySchemas = {
  batch: z.strictObject({ queries: z.array(batchedQuery).min(1).max(QUERY_ROWS_MAX) }),
  info: nothing,
  totals: nothing,
  /** `fromNs` leaves out earlier messages and operations. */
  figures: z.strictObject({ fromNs: ns.optional() }),
  costs: nothing,
  stateAt,
  lanes: z.strictObject(span),
  messages: z.strictObject({
    ...span,
    limit: rows,
    heartbeats: z.boolean(),
    filter: timelineFilter.optional(),
  }),
  traffic: z.strictObject({ ...span, buckets, limit: rows, heartbeats: z.boolean() }),
  message: z.strictObject({ id }),
  events,
  changes: z.strictObject({ after: z.strictObject({ id, atNs: ns }).optional(), toNs: ns, limit: rows }),
  tablePage: z.strictObject({
    table: z.enum(TABLE_NAMES),
    start: z.tuple([ns, nodeName, z.number().int(), z.number().int()]),
    isBackward: z.boolean(),
    limit: rows,
    filter: filter.optional(),
    heartbeats: z.boolean().optional(),
  }),
  event,
  chain: z.strictObject({ id, limit: z.number().int().min(1).max(200) }),
  step: z.strictObject({
    atNs: ns,
    id: id.optional(),
    direction: z.enum(['next', 'previous']),
    kind: z.enum(['event', 'message', 'election', 'fault', 'finding', 'term']),
    filter: timelineFilter.optional(),
  }),
  elections: nothing,
  latencyParts: z.strictObject({
    ...span,
    sample: z.number().int().min(1).optional(),
    /** Measures only the cluster's answer, without the wait for a free client. */
    answerOnly: z.boolean().optional(),
    /** Keeps only the writes of the run's measured time. */
    measuredOnly: z.boolean().optional(),
  }),
  electionRounds,
  electionMessages: z.strictObject({ election: z.number().int().min(1) }),
  catchUps: nothing,
  keyMoments: nothing,
  groups: nothing,
  clientImpact,
  writeTimings: z.strictObject({ ranges: z.array(z.strictObject(span)).max(200), limit: rows }),
  clientMeasures: z.strictObject({ ranges: z.array(z.strictObject(span)).max(10_000).optional() }),
  backlog: nothing,
  casMismatches: nothing,
  leaderless: nothing,
  outages: nothing,
  ballots: z.strictObject({ ...span, limit: rows, buckets: buckets.optional() }),
  faults: nothing,
  findings: nothing,
  operations,
  operationBuckets: z.strictObject({ ...span, buckets, writesOnly: z.boolean().optional() }),
  manualOperations: z.strictObject({ atNs: ns.optional(), limit: z.int().min(1).max(LISTED_FATES_MAX) }),
  operationKinds: nothing,
  operationAtQuantile: z.strictObject({
    ...span,
    quantile: z.number().min(0).max(1),
    writesOnly: z.boolean(),
    /** Selects the operations that were invoked in the range, as a slowdown does. */
    byInvocation: z.boolean().optional(),
  }),
  latencies: nothing,
  operationTaking: z.strictObject({
    fromNs: z.number().min(0),
    toNs: z.number().min(0),
    isRead: z.boolean(),
  }),
  commits: z.strictObject({ ...span, buckets }),
  marks: z.strictObject({
    ...span,
    buckets,
    /** Applies only to lines of standard error. */
    filter: timelineFilter.optional(),
  }),
  slowSyncs: z.strictObject({ fromNs: ns, toNs: ns }),
  density: z.strictObject({ ...span, buckets }),
  entryStory: z.strictObject({ index: z.number().int().min(1), term: term.optional() }),
  ballot: z.strictObject({
    ballot: term,
    atNs: ns,
    slot: z.union([z.number().int().min(1), z.literal('first')]).optional(),
  }),
  operationStory: z.strictObject({ id }),
  fates: z.strictObject({ atNs: ns.optional(), operations: z.array(id).max(LISTED_FATES_MAX).optional() }),
  fateCounts: z.strictObject({ atNs: ns.optional(), skip: z.int().min(0).optional() }),
  bookmarks: nothing,
  noteHistory: nothing,
  outline: z
    .strictObject({
      source: nodeName.min(1),
      scope: z.enum(['elections', 'everything']),
      after: id.optional(),
      fromNs: ns,
      limit: z.number().int().min(1).max(OUTLINE_STEPS_MAX),
      steps: z.boolean(),
    })
    .refine(({ limit, steps }) => !steps || limit <= QUERY_ROWS_MAX, 'too many steps at once'),
  logs: z.strictObject({
    atNs: ns,
    firstIndex: z.number().int().min(1).optional(),
    count: z.number().int().min(1).max(500),
  }),
};
export type QueryName = keyof typeof querySchemas;
export type QueryParams<Q extends QueryName> = {
  [Name in QueryName]: z.infer<(typeof querySchemas)[Name]>;
}[Q];
export type TimelineStepKind = QueryParams<'step'>['kind'];
