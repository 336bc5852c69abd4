/** The time windows of the rules in `explain/summary` and `explain/causes`, each with its reason. */
import { DEFAULT_ELECTION_TIMEOUT_NS } from '../../trace/model/faults/delay-estimates.ts';

export const SECOND = 1e9;
const MILLISECOND = 1e6;

export const WINDOW_NS = {
  // The precision of times.
  /** The events of one log line are a few nanoseconds apart. */
  sameLine: 1_000,
  /** The lines that a member writes about one event are at most this far apart. */
  sameEvent: 10 * MILLISECOND,
  /** Consecutive steps of a simulation take effect within this time. */
  sameStep: MILLISECOND,
  /** Recorded faults whose times differ by less than this are simultaneous, and share a sentence. */
  simultaneous: 50 * MILLISECOND,
  /** A line and the reaction to it, on the same member or on a peer, can be this far apart in either order. */
  reaction: 100 * MILLISECOND,
  /** The error of the common clock, and of a time that a line gives in whole seconds. */
  clockError: SECOND,

  // Recorded faults.
  /** A real fault takes effect, and the supervisor sees an exit or a start, within this time. */
  faultApplied: 100 * MILLISECOND,
  /** A fault that only slows a node shows with the next write or heartbeat, within this time. */
  faultShows: SECOND,
  /** If each write is delayed by this much, one stall follows another, so a longer delay adds no outage. */
  stallingDelay: 2 * SECOND,
  /** Server logs reveal a fault when a peer notices it, so simultaneous faults can be this far apart. */
  faultNoticed: SECOND,
  /** The events from this long before and after an incident are loaded. No rule looks further. */
  loaded: 60 * SECOND,

  // Elections.
  electionTimeout: DEFAULT_ELECTION_TIMEOUT_NS,
  /** An election that began earlier than this before a loss is not part of it. */
  election: 5 * SECOND,
  /** The followers of a lost leader start their elections within this time. It is Consul's longest timeout. */
  allTimeOut: 10 * SECOND,
  /** A cluster that works for less than this has not recovered, unless a new fault stops it. */
  stable: SECOND,
  /** A leader that was replaced hears from its successor within this time of the first message that it receives. */
  hearsSuccessor: 250 * MILLISECOND,
  /** A leader that is deposed within this time won a stale term. That ends an outage, and is no disruption. */
  staleWin: 250 * MILLISECOND,
  /** A leader learns of an election up to this long after the delay that provoked it. */
  learnsOfElection: 2.5 * SECOND,
  /** A transfer that takes longer than this is an outage. */
  handover: SECOND,
  /** A shorter delay of a member does not make another one time out. */
  harmfulDelay: 500 * MILLISECOND,
  /** A lower bound under this is only the election, and would make the outage look far shorter than it was. */
  usefulBound: 100 * MILLISECOND,

  // Processes.
  /** The lines of one failure, and the exit itself, can be this far apart in either order. */
  sameFailure: SECOND,
  /** A process can still log for this long after it has closed its ports. */
  lastLines: 500 * MILLISECOND,
  /** A line that explains an exit is logged at most this long before it. An inferred exit is dated late. */
  explainsExit: 10 * SECOND,
  /** A server that gives up its leadership while it shuts down or fails ends within this time. */
  exitAfterLoss: 10 * SECOND,
  /** A shutdown that the logs outlast by this much is an outage. */
  shutdown: 3 * SECOND,
  /** The members of a cluster that is stopped as a whole exit within this time of each other. */
  clusterStop: 60 * SECOND,
  /** A process in a crash loop runs for at most this long between two crashes. */
  loopUptime: 60 * SECOND,
  /** A member that wakes from a pause logs its expired timers and connections within this time. */
  wakes: 500 * MILLISECOND,

  // Connections.
  /** etcd may report a refusal only at its next probe, which it sends every 5 s, and repeats an old error until then. */
  probe: 6 * SECOND,
  /** etcd probes a peer that was healthy only every 30 s, so the first refusal can be this late. */
  firstProbe: 35 * SECOND,
  /** etcd needs about 5 s to time out a stream, and hashicorp/raft 10 s to time out a call. */
  connectionTimeout: 12 * SECOND,
  /** A machine that goes off does not accept connections again within this time. */
  reboot: 15 * SECOND,
  /** The two ends of a broken link time out within this time of each other. */
  mutualTimeout: SECOND,

  // Warnings.
  /** Warnings from this long before a loss show how the trouble grew. */
  buildUp: 10 * SECOND,
  /** Servers report the consequences of an incident up to this long before and after it. */
  consequences: 15 * SECOND,
  /** A leader may report a missing member for this long before that member returns and deposes it. */
  missingMember: 30 * SECOND,
  /** A follower whose trouble began earlier than this before a loss did not trigger it. */
  trigger: 15 * SECOND,
  /** The last warnings about an incident are logged up to this long after its end. */
  lastWarnings: 3 * SECOND,
  /** A burst of warnings lasts for at most this long, unless its condition has persisted for minutes. */
  burst: 30 * SECOND,
  /** Signs of the same trouble that are further apart than this belong to different incidents. */
  troubleGap: 60 * SECOND,

  // Start-up.
  /** A cluster that is starting may take this long to find its peers and elect its first leader. */
  startup: 15 * SECOND,
  /** The members still log start-up warnings for this long after the first election. */
  settles: 2 * SECOND,
  /** Logs without INFO lines show no start, so this much of their beginning is taken for one. */
  terseStartup: 3 * SECOND,
  /** Warnings that are closer together than this may all come from one attempt to reach a peer. */
  repeated: 900 * MILLISECOND,

  // Clients.
  /** The shortest client downtime that is reported. Shorter waits are normal. */
  clientDowntime: 100 * MILLISECOND,
  /** Clients normally find a new leader within this time. */
  clientRetry: SECOND,
} as const;
