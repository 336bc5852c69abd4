/** Checks a trace: the protocol's invariants and the linearizability of the client history. */
import { formatUtcTimestamp } from '../../text/utc-time.ts';
import { formatEventTimestamp } from '../../text/time-format.ts';
import { createInvariantChecker, type InvariantChecker } from '../model/checks.ts';
import { UNKNOWN_ROLLBACK, type ForcedCluster } from '../model/forced-clusters.ts';
import { UnsupportedCallError, type HistoryCall } from '../histories/history-call.ts';
import type { ModelOptions } from '../histories/interpret.ts';
import { checkHistoryLinearizability, checkOperationsAgainstModel } from '../histories/check-history.ts';
import type { ViolationExplanation } from '../model/linearizability/explain.ts';
import { keyValueModel } from '../model/linearizability/models/register.ts';
import { summarizeViolation } from '../model/linearizability/summarize-violation.ts';
import { verifyWitnessOrder } from '../model/linearizability/witness.ts';
import { addRecordedFindings, toRecordedFinding, type RecheckScope } from '../model/recorded-findings.ts';
import { LINEARIZABILITY_CHECK_ID } from '../model/rule-book.ts';
import { explainCoverageGap } from '../model/rule-needs.ts';
import { SEARCH_VERDICTS, toLinearizabilityRule, toRuleVerdict } from '../model/run-verdict.ts';
import type {
  CheckProgress,
  FindingWithEvidence,
  LinearizabilityVerdict,
  RuleVerdict,
  TraceCheckResult,
} from '../model/verdict.ts';
import { DEFAULT_SEARCH_LIMITS, type SearchLimits } from '../judge/judge.ts';
import { hasTimesOfDay } from '../../trace/model/coverage/coverage.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { TraceConnection } from '../../trace/reader/connection.ts';
import { getDiscardedRangeEndNs } from '../../trace/reader/discarded-range.ts';
import { queryFindings, queryChangedRules } from '../../trace/reader/queries/overview.ts';
import type { SqliteDatabase } from '../../trace/sqlite.ts';
import { countEventsOfKinds, readAllEvents } from '../../trace/reader/rows.ts';
import { readAnswers, readCitedKey, readContradictionEvidence, readEvidence } from './evidence.ts';
import { MissingCallsError, readHistoryCalls } from './history-calls.ts';
import { readOperations, type TraceOperations } from './operations.ts';
import { readProtocolSettings } from './run-options.ts';
import { readRecordedVerdicts } from './recorded-verdicts.ts';
import { readRunSystem } from '../../trace/model/coverage/run-system.ts';
import { readGroupTally } from '../../trace/reader/read-groups.ts';
import { readRunJsonColumn } from '../../trace/run-row.ts';
import { MISSING_EVENTS_REASON, pickMissingEventsFlag } from '../../trace/model/missing-events.ts';
import { readTraceStatus } from '../../trace/reader/status.ts';
import { toDisplayNames } from '../../trace/model/display-names.ts';
import { listSuspendedChecks } from '../model/suspended-checks.ts';

interface CheckOptions {
  /** True for an external trace, whose contents are not trusted. */
  readonly foreign?: boolean;
  readonly limits?: SearchLimits;
  /** The model options for an imported history. The lab's own runs always use the `kv` model. */
  readonly asked?: ModelOptions;
  /** Receives progress a few times per second. */
  readonly tell?: (progress: CheckProgress) => void;
  /** Has received the events that it wants while the trace was written, so that they need not be read again. */
  readonly fed?: InvariantChecker | undefined;
}

interface TraceContents extends Omit<TraceCheckResult, 'linearizability' | 'ms'> {
  /** The client operations, or a verdict on them if they cannot be checked from the trace. */
  readonly clients: TraceOperations | LinearizabilityVerdict | readonly HistoryCall[];
  /** The findings that the trace has stored. */
  readonly recorded: readonly FindingWithEvidence[];
  readonly explainAnswers?: InvariantChecker['explainAnswers'];
}

/** The result of the linearizability search, before its violations are turned into findings. */
interface HistorySearch {
  readonly verdict: LinearizabilityVerdict;
  readonly explanations: readonly ViolationExplanation[];
  /** True if every key was decided. */
  readonly isExhaustive: boolean;
}

const EVENTS_PER_CLOCK_CHECK = 4_096;
const PROGRESS_MS = 200;

/**
 * Checks a trace. A trace that is still being recorded is checked up to its current end.
 *
 * @throws TraceOpenError if the file is not a trace.
 */
export async function checkTrace(
  file: string,
  {
    foreign = false,
    limits = DEFAULT_SEARCH_LIMITS,
    asked = {},
    tell = () => undefined,
    fed,
  }: CheckOptions = {},
): Promise<TraceCheckResult> {
  const startedMs = performance.now();
  const { clients, recorded, explainAnswers, ...read } = withTrace(file, foreign, (trace) =>
    readTrace(trace, tell, fed),
  );
  const search =
    'verdict' in clients
      ? { verdict: clients, explanations: [], isExhaustive: false }
      : await searchHistory(clients, read, asked, limits, tell);
  const combine = (findings: readonly FindingWithEvidence[], scope?: RecheckScope): TraceCheckResult => {
    const ofClients = toLinearizabilityRule({ ...search.verdict, findings });
    const checked = [ofClients, ...read.rules];
    const rules = addRecordedFindings(
      read.isMissingEvents ? checked.map(doubtUnlessViolated) : checked,
      recorded,
      scope,
    );
    const [{ explanation = null, evidence = [] } = {}] = findings;
    return {
      ...read,
      rules: rules.slice(1),
      linearizability: withRuleVerdict({ ...search.verdict, explanation, evidence }, rules[0] ?? ofClients),
      ms: Math.round(performance.now() - startedMs),
    };
  };
  if (read.isToldLive || search.explanations.length + recorded.length === 0) return combine([]);
  return withTrace(file, foreign, (trace) =>
    combine(
      search.explanations.map((explanation) =>
        toFinding(trace, explanation, explainAnswers?.(readAnswers(trace, explanation))),
      ),
      {
        isExhaustive: ({ id, verdict }) =>
          verdict !== 'unknown' && (id !== LINEARIZABILITY_CHECK_ID || search.isExhaustive),
        // Two searches may blame different operations for the violation on one key.
        isSame: (one, other) =>
          one.rule === LINEARIZABILITY_CHECK_ID
            ? readCitedKey(trace, one.events) === readCitedKey(trace, other.events)
            : one.event === other.event || one.text === other.text,
      },
    ),
  );
}

/** The missing events may violate any rule, but they cannot undo a violation. */
function doubtUnlessViolated({
  isBeyondCoverage: _coverage,
  reasonCode: _code,
  ...rule
}: RuleVerdict): RuleVerdict {
  return rule.verdict === 'violated' ? rule : { ...rule, verdict: 'unknown', reason: MISSING_EVENTS_REASON };
}

/** The file is not kept open, so that the slow linearizability search does not keep the recorder from closing it. */
function withTrace<T>(file: string, foreign: boolean, read: (trace: TraceConnection) => T): T {
  const trace = new TraceConnection(file, { foreign });
  try {
    return trace.database.transaction(() => read(trace))();
  } finally {
    trace.close();
  }
}

function readTrace(
  trace: TraceConnection,
  tell: (progress: CheckProgress) => void,
  fed: InvariantChecker | undefined,
): TraceContents {
  const { database, protocol, coverage } = trace;
  const system = readRunSystem(readRunJsonColumn(database, 'versions'));
  const run = database
    .prepare('SELECT gaps, started_at AS startedAt, events, duration_ns AS untilNs FROM run')
    .get() as Pick<TraceContents, 'gaps' | 'startedAt' | 'events' | 'untilNs'>;
  const recorded = queryFindings(trace).findings.map((row) =>
    toRecordedFinding(row, readEvidence(trace, row.events)),
  );
  const groups = readGroupTally(database);
  const stored = readTraceStatus(trace);
  const changed = queryChangedRules(trace);
  const suspendedChecks = listSuspendedChecks(changed);
  const common = {
    protocol,
    ...changed,
    ...(suspendedChecks.length > 0 && { suspendedChecks }),
    ...(system && { system }),
    ...(groups && { groups }),
    coverage,
    ...run,
    ...pickMissingEventsFlag(stored),
    ...(stored.status === 'recording' && { isRecording: true as const }),
    recorded,
  };
  if (getDiscardedRangeEndNs(database) === 0) {
    const { forcedClusters, outside, ...checked } = finishRules(
      trace,
      fed ?? feedRules(trace, run.untilNs, tell),
    );
    const clients =
      system === undefined ? clientsOf(database, forcedClusters) : readOperations(database, [], outside);
    return { ...common, ...checked, clients, isToldLive: false };
  }
  const { rules, keys } = readRecordedVerdicts(trace);
  const ofClients = rules.find(({ id }) => id === LINEARIZABILITY_CHECK_ID);
  const unknown = { ...notJudged(null), model: 'kv', keys };
  return {
    ...common,
    rules: rules.filter((rule) => rule !== ofClients),
    clients: ofClients === undefined ? unknown : withRuleVerdict(unknown, ofClients),
    staleness: null,
    isToldLive: true,
  };
}

function withRuleVerdict(
  { isBeyondCoverage: _coverage, reasonCode: _code, ...search }: LinearizabilityVerdict,
  { id: _id, verdict, checked, ...rule }: RuleVerdict,
): LinearizabilityVerdict {
  return { ...search, ...rule, verdict: SEARCH_VERDICTS[verdict], operations: checked };
}

/**
 * Reads the client operations. If they are unavailable, returns an unknown verdict so that the rules are
 * still checked.
 */
function clientsOf(database: SqliteDatabase, forced: readonly ForcedCluster[]): TraceContents['clients'] {
  if (forced.some(({ isFullyKnown }) => !isFullyKnown)) return notJudged(UNKNOWN_ROLLBACK);
  try {
    return readHistoryCalls(database) ?? readOperations(database, forced);
  } catch (error) {
    if (!(error instanceof MissingCallsError)) throw error;
    return notJudged(error.message);
  }
}

function toFinding(
  trace: TraceConnection,
  explanation: ViolationExplanation,
  remark: string | undefined,
): FindingWithEvidence {
  const { key, contradiction, failsAt, story, text } = explanation;
  const remarks = remark === undefined ? [] : [remark];
  const evidence = readContradictionEvidence(trace, explanation);
  const events = evidence.map(({ id }) => id);
  return {
    rule: LINEARIZABILITY_CHECK_ID,
    atNs: failsAt,
    event: events.at(-1) ?? null,
    text: [summarizeViolation(key, contradiction), ...remarks].join(' '),
    events,
    evidence,
    origin: 'trace',
    isRecorded: false,
    explanation: { ...explanation, story: [...story, ...remarks], text: [text, ...remarks].join('\n') },
  };
}

const NO_FINDINGS = { violations: 0, findings: [], explanation: null, evidence: [] } as const;

function notJudged(reason: string | null): LinearizabilityVerdict {
  const nothing = { model: null, keys: 0, operations: 0, ms: 0, ...NO_FINDINGS };
  return { ...nothing, verdict: 'unknown', reason, witness: verifyWitnessOrder(keyValueModel, []) };
}

function feedRules(
  trace: TraceConnection,
  untilNs: Nanoseconds,
  tell: (progress: CheckProgress) => void,
): InvariantChecker {
  const checks = createInvariantChecker({ facts: readProtocolSettings(trace.database) });
  // Any message of a user's program can prove what the program did before.
  const messageTypes = trace.coverage.subject === 'program' ? undefined : checks.evidence;
  let events = 0;
  let reportedMs = performance.now();
  for (const event of readAllEvents(trace.database, { kinds: checks.kinds, messageTypes })) {
    checks.feed(toDisplayNames(event, trace.displayNames));
    if (++events % EVENTS_PER_CLOCK_CHECK !== 0 || performance.now() - reportedMs < PROGRESS_MS) continue;
    reportedMs = performance.now();
    tell({ phase: 'rules', share: Math.min(1, event.atNs / Math.max(untilNs, 1)) });
  }
  return checks;
}

function finishRules(
  trace: TraceConnection,
  checks: InvariantChecker,
): Pick<TraceContents, 'rules' | 'events' | 'staleness' | 'explainAnswers'> &
  Pick<InvariantChecker, 'forcedClusters' | 'outside'> {
  const { database } = trace;
  // Read the end time from the trace, because the checker may not have seen the run's last event if no rule
  // inspects its kind.
  checks.finish(database.prepare('SELECT max(at_ns) FROM event').pluck().get() as number);
  const findings = checks.findings.map((finding): FindingWithEvidence => {
    return { ...finding, evidence: readEvidence(trace, finding.events), origin: 'trace', isRecorded: false };
  });
  return {
    rules: checks.reports.map((report) =>
      toRuleVerdict(
        report,
        findings.filter(({ rule }) => rule === report.rule),
      ),
    ),
    events: countEventsOfKinds(database, checks.kinds),
    staleness: checks.staleness,
    forcedClusters: checks.forcedClusters,
    outside: checks.outside,
    explainAnswers: (operations) => checks.explainAnswers(operations),
  };
}

async function searchHistory(
  clients: TraceOperations | readonly HistoryCall[],
  { coverage, startedAt }: Pick<TraceCheckResult, 'coverage' | 'startedAt'>,
  asked: ModelOptions,
  limits: SearchLimits,
  tell: (progress: CheckProgress) => void,
): Promise<HistorySearch> {
  const { placed = [], skipReason }: Partial<TraceOperations> = 'placed' in clients ? clients : {};
  const witness = verifyWitnessOrder(keyValueModel, placed);
  tell({ phase: 'orders', share: 0 });
  const judging = {
    limits,
    moment: (ns: Nanoseconds) => momentText(ns, hasTimesOfDay(coverage) ? startedAt : undefined),
    tell: (judged: number, of: number) => tell({ phase: 'orders', share: judged / of }),
  };
  if ('placed' in clients && (asked.model ?? asked.initial) !== undefined)
    throw new Error(
      'The clients of this run used a key-value store that started empty. Remove --model and --initial.',
    );
  const { verdict, model, keys, operations, ms, reason, violatedKeys, undecidedKeys, explanations } =
    'placed' in clients
      ? await checkOperationsAgainstModel(keyValueModel, clients.operations, judging)
      : await checkHistoryLinearizability(clients, asked, judging).catch(rethrowUnsupportedCall);
  const gap =
    verdict === 'linearizable'
      ? (skipReason ?? explainCoverageGap(LINEARIZABILITY_CHECK_ID, coverage, operations))
      : undefined;
  return {
    verdict: {
      verdict,
      model,
      keys,
      operations,
      ms,
      reason: reason ?? null,
      witness,
      ...NO_FINDINGS,
      violations: violatedKeys,
      ...(gap !== undefined && { verdict: 'unknown', reason: gap, isBeyondCoverage: true }),
      ...(gap !== undefined && skipReason !== undefined && { reasonCode: 'outside-change' }),
    },
    explanations,
    isExhaustive: undecidedKeys === 0,
  };
}

function rethrowUnsupportedCall(error: unknown): never {
  if (!(error instanceof UnsupportedCallError)) throw error;
  throw new Error(`${error.call.id} ${error.message}. Remove --model, or specify the model that was tested.`);
}

/** @param startedAt If given, the time is shown in UTC. */
function momentText(ns: Nanoseconds, startedAt: string | undefined): string {
  if (ns < 0) return 'the start';
  return startedAt === undefined ? formatEventTimestamp(ns) : formatUtcTimestamp(startedAt, ns);
}
