/**
 * What can be asked of a trace, and the shapes of the answers. The reader process answers them from SQL; the window and the
 * command line only ever see these. All times are nanoseconds since the run's start, all windows half-open [fromNs, toNs).
 */
import type { LogIndex, NodeId, OperationId, Term } from '../../consensus/replica.ts';
import type { BallotAnswers } from './ballot-answers.ts';
import type { BallotCount, BallotCrowd, BallotRow } from './ballots.ts';
import type { Columns } from './columns.ts';
import type { CourseScope, CourseStep } from './course.ts';
import type { Coverage } from './coverage.ts';
import type {
  EventId,
  EventKind,
  MessageId,
  Nanoseconds,
  SimulatedScenario,
  SourceId,
  TraceEvent,
} from './events.ts';
import type { RunCosts, RunFigures } from './figures.ts';
import type { LogWindow } from './log-window.ts';
import type {
  BookmarkRow,
  ElectionRow,
  EventDetail,
  FaultRow,
  FindingRow,
  LeaderlessRow,
  MessageDetail,
  MessageFate,
  MessageRow,
  OperationRow,
} from './rows.ts';
import type { ClusterState } from './state.ts';
import type { EntryStory, OperationStory } from './stories.ts';
import type { Stretch } from './stretches.ts';
import type {
  LaneSegment,
  LeaseStretch,
  MessageClass,
  HazeLink,
  OperationBucket,
  DensityBucket,
  LaneMark,
} from './timeline-rows.ts';

/** complete: closed in order; recording: its recorder is at work; truncated: cut off, by a kill or a limit. */
export type TraceStatus = 'complete' | 'recording' | 'truncated';

export interface TraceInfo {
  runId: string;
  title: string;
  status: TraceStatus;
  /** Why a truncated trace ended, in words. */
  statusReason: string | null;
  schemaVersion: number;
  protocol: string;
  profile: string;
  /** Every node that took part at any time, in order of their numbers. */
  nodes: NodeId[];
  seed: number;
  /** ISO 8601 wall clock of the run's start. */
  startedAt: string;
  durationNs: Nanoseconds;
  events: number;
  messages: number;
  operations: number;
  elections: number;
  faults: number;
  gaps: number;
  findings: number;
  fileBytes: number;
  /** The resolved options of the profile. */
  options: object;
  scenario: string | null;
  versions: Record<string, string>;
  machine: { os: string; cpu: string; cores: number };
  /** What the trace observed. A count of something that it did not observe is 0, and means nothing. */
  coverage: Coverage;
  /** Stretches of which nothing but the course is left, where only windows around findings were kept. */
  forgotten: Stretch[];
  /** The run that this one was forked from, and at which moment of it; null: it began by itself. */
  forkedFrom: ForkedFrom | null;
  /** Present for a scenario in virtual time, which can be replayed. */
  simulated?: SimulatedScenario;
}

export interface ForkedFrom {
  runId: string;
  title: string;
  atNs: Nanoseconds;
}

/**
 * Which messages and events pass: every part that is there must hold, and within a part one of those named is enough. Heartbeats pass
 * like any other message where types, fates or a text are asked for.
 */
export interface TimelineFilter {
  /** A message from or to one of these; an event that one of these recorded, or that is about its process. */
  nodes?: NodeId[];
  /** Types of messages (`RequestVote`) and kinds of events (`commit`); a message's own events count as of its type. */
  types?: string[];
  terms?: Term[];
  /** How the message ended; of events only those of messages pass. */
  fates?: MessageFate[];
  /** Found in the event's sentence or detail, in the message's words or body; ignoring case. */
  text?: string;
}

export interface EventFilter extends TimelineFilter {
  sources?: SourceId[];
  kinds?: EventKind[];
  term?: Term;
  /** Kinds that come in great numbers give only what somebody would want to be told. */
  notable?: boolean;
}

export type StepKind = 'event' | 'message' | 'election' | 'fault' | 'finding' | 'term';

/** What a step came to, in words. */
export interface MetStep {
  atNs: Nanoseconds;
  id: string;
  text: string;
  /** The one that a step among ballots came to. */
  ballot?: Term;
}

/** Counts over the whole trace. */
export interface TraceTotals {
  /** Copies of messages: `dropped` is every copy that was sent and never delivered, whatever the reason. */
  messages: { sent: number; delivered: number; dropped: number };
  operations: { invoked: number; acknowledged: number; failed: number; unknown: number };
  findings: { rule: string; text: string }[];
  /** A row a node that proposed; absent where a leader proposes for all. */
  ballots?: BallotCount[];
}

/** Moments that tell most about a run; null where there was none. */
export interface KeyMoments {
  /** The first time that a leader was lost, and the election that this led to; never where nobody leads. */
  leaderLost: { atNs: Nanoseconds; leader: NodeId | null; election: number | null } | null;
  /** How that ended, as {@link LeaderlessRow} tells it; `elected`: the leader whose election ended it, if one did. */
  recovered: {
    atNs: Nanoseconds;
    by: 'commit' | 'election' | 'quorum';
    elected: NodeId | null;
  } | null;
  /** The longest stretch in which a client waited and none was answered. Before the first answer the cluster was only starting. */
  unanswered: {
    fromNs: Nanoseconds;
    toNs: Nanoseconds;
    /** The one whose answer ended it; null while nobody was answered. */
    operation: OperationId | null;
  } | null;
  firstFinding: Pick<FindingRow, 'rule' | 'atNs' | 'event' | 'text'> | null;
  /** When the first leader was elected; without one, when the nodes had started. */
  upNs: Nanoseconds;
}

/** Query name -> its parameters and its answer. One union for the reader process, the API and the command line. */
export interface TraceQueries {
  info: { params: object; answer: TraceInfo };
  totals: { params: object; answer: TraceTotals };
  figures: { params: object; answer: RunFigures };
  costs: { params: object; answer: RunCosts };
  stateAt: { params: { atNs: Nanoseconds }; answer: ClusterState };
  lanes: {
    params: { fromNs: Nanoseconds; toNs: Nanoseconds };
    answer: { segments: LaneSegment[]; leases: LeaseStretch[] };
  };
  /**
   * Messages that touch the window. At most `limit` rows: elections' messages first, then those with entries, then the rest;
   * `total` says how many there are, so that a drawing can say what it leaves out: exact up to some thousands, of more those that were sent
   * within the window, whose edges then lie within a fortieth of it. `heartbeats: false` leaves out AppendEntries
   * without entries and the replies to them. With a filter, what does not fit is thinned evenly.
   */
  messages: {
    params: {
      fromNs: Nanoseconds;
      toNs: Nanoseconds;
      limit: number;
      heartbeats: boolean;
      filter?: TimelineFilter;
    };
    /**
     * `all`: how many there would be without the filter; absent without one. `goOnNs`: the search was not through in good time, and of what was
     * sent from then on nothing was looked at.
     */
    answer: { rows: MessageRow[]; total: number; all?: number; goOnNs?: Nanoseconds };
  };
  /**
   * What a drawing of `buckets` columns can show of the messages that touch the window: every copy of the classes that fit into `limit`
   * together, most telling first, and of the others (`crowded`) how many went over each link in each bucket.
   */
  traffic: {
    params: {
      fromNs: Nanoseconds;
      toNs: Nanoseconds;
      buckets: number;
      limit: number;
      heartbeats: boolean;
    };
    answer: { rows: Columns<MessageRow>; crowded: MessageClass[]; haze: HazeLink[] };
  };
  message: { params: { id: MessageId }; answer: MessageDetail | null };
  events: {
    params: {
      fromNs: Nanoseconds;
      toNs: Nanoseconds;
      limit: number;
      filter?: EventFilter;
      newestFirst?: boolean;
    };
    /**
     * `goOnNs`: the search for a text was not through in good time. What is left of the window begins there, or with the newest first ends there;
     * `total` counts up to there.
     */
    answer: { events: EventDetail[]; total: number; goOnNs?: Nanoseconds };
  };
  /** What changes the cluster's state, and gaps, as recorded, in order: at most `limit` behind `after`. `next`: where to go on; null at the end. */
  changes: {
    params: { after?: { id: EventId; atNs: Nanoseconds }; toNs: Nanoseconds; limit: number };
    answer: { events: TraceEvent[]; next: { id: EventId; atNs: Nanoseconds } | null };
  };
  event: { params: { id: EventId }; answer: EventDetail | null };
  /**
   * `causes` is the chain that led to an event, oldest first, and ends with the event itself; `effects` is what it caused,
   * directly and further on, in order of time; `messages` are the copies that both speak of.
   */
  chain: {
    params: { id: EventId; limit: number };
    answer: { causes: EventDetail[]; effects: EventDetail[]; messages: MessageRow[] };
  };
  /**
   * The nearest moment of the kind before or after `atNs` (and, among events of the same moment, after `id`). With a filter, steps by
   * event and by message meet only what passes it. `goOnNs`: nothing was met in good time; asked from that moment
   * on, the search goes on.
   */
  step: {
    params: {
      atNs: Nanoseconds;
      id?: EventId;
      direction: 'next' | 'previous';
      kind: StepKind;
      filter?: TimelineFilter;
    };
    answer: MetStep | { goOnNs: Nanoseconds } | null;
  };
  elections: { params: object; answer: { elections: ElectionRow[] } };
  keyMoments: { params: object; answer: KeyMoments };
  /** Every stretch in which no leader could commit, in order. */
  leaderless: { params: object; answer: { leaderless: LeaderlessRow[] } };
  /**
   * Ballots that touch the window, where nobody leads; elsewhere there are none. Of more than `limit` the first ones; or, with `buckets`, none by
   * itself, and `crowds` tells how many ended how in each bucket. `total` is about how many there are.
   */
  ballots: {
    params: { fromNs: Nanoseconds; toNs: Nanoseconds; limit: number; buckets?: number };
    answer: { ballots: BallotRow[]; crowds: BallotCrowd[]; total: number };
  };
  faults: { params: object; answer: { faults: FaultRow[] } };
  /** The first thousand. */
  findings: { params: object; answer: { findings: FindingRow[] } };
  /** With `allOrNone` there are no rows where there are more than `limit`. */
  operations: {
    params: { fromNs: Nanoseconds; toNs: Nanoseconds; limit: number; allOrNone?: boolean };
    answer: { operations: OperationRow[]; total: number };
  };
  /**
   * Exact for some thousands of operations. Of more the counts are those of slots, which are exact where buckets are a round width (1, 2 or 5
   * of a decade, from 10 ms on) and begin at a multiple of it, else each slot counts where its middle lies; percentiles are within 2.2 %.
   */
  operationBuckets: {
    params: { fromNs: Nanoseconds; toNs: Nanoseconds; buckets: number };
    answer: { buckets: OperationBucket[] };
  };
  /**
   * How many acknowledged operations took how long, over the whole run: classes in rising order, each from the end of the one before up to
   * its own, which is 4.4 % further.
   */
  latencies: { params: object; answer: { classes: { toMs: number; count: number }[] } };
  /** The slowest acknowledged operation that took longer than `fromNs` and at most `toNs`. */
  operationTaking: {
    params: { fromNs: Nanoseconds; toNs: Nanoseconds };
    answer: { operation: OperationRow | null };
  };
  /**
   * Where each node's commit index rose: the index it came to in each bucket, null where it stood still; of many, by slots as above. `appended`: where
   * a node took entries into its log, as the first of neighbouring buckets and how many they are, in turn.
   */
  commits: {
    params: { fromNs: Nanoseconds; toNs: Nanoseconds; buckets: number };
    answer: {
      nodes: { node: NodeId; indexes: (LogIndex | null)[] }[];
      appended: { node: NodeId; buckets: number[] }[];
    };
  };
  /** Membership, snapshots, transfers and lost leases; of a kind at most one a node and bucket; of many, by slots as above. */
  marks: {
    params: { fromNs: Nanoseconds; toNs: Nanoseconds; buckets: number };
    answer: { marks: LaneMark[] };
  };
  density: {
    params: { fromNs: Nanoseconds; toNs: Nanoseconds; buckets: number };
    answer: { buckets: DensityBucket[]; endNs: Nanoseconds };
  };
  /** Null where no node ever held an entry there. Without a term, the entry that was committed, else the newest. */
  entryStory: { params: { index: LogIndex; term?: Term }; answer: EntryStory | null };
  /**
   * How far a ballot of Paxos has come at a moment; null where nobody began it. The acceptances are those of the slot asked for, if the ballot
   * proposed it, else of the one that it proposed last.
   */
  ballot: {
    params: { ballot: Term; atNs: Nanoseconds; slot?: LogIndex | 'first' };
    answer: BallotAnswers | null;
  };
  operationStory: { params: { id: OperationId }; answer: OperationStory | null };
  /** In order of time. */
  bookmarks: { params: object; answer: { bookmarks: BookmarkRow[] } };
  /**
   * A stretch of a source's course (`course.ts`): at most `limit` steps after the event `after` and not before `fromNs`, as a digest
   * and, where `steps` says so, one by one. `last` is the event to go on after; null where there was no step.
   */
  course: {
    params: {
      source: SourceId;
      scope: CourseScope;
      after?: EventId;
      fromNs: Nanoseconds;
      limit: number;
      steps: boolean;
    };
    answer: { count: number; digest: string; last: EventId | null; more: boolean; steps: CourseStep[] };
  };
  logs: { params: { atNs: Nanoseconds; firstIndex?: LogIndex; count: number }; answer: LogWindow };
}
export type QueryName = keyof TraceQueries;
export type QueryParams<Q extends QueryName> = TraceQueries[Q]['params'];
export type QueryAnswer<Q extends QueryName> = TraceQueries[Q]['answer'];
