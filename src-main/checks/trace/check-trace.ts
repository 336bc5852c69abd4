/** Checks a trace: the protocol's invariants and the linearizability of the client history. */
import { formatEventTimestamp } from '../../trace/model/time-format.ts';
import { createChecks } from '../model/checks.ts';
import { Unfit, type HistoryCall } from '../histories/history-call.ts';
import type { Interpretation } from '../histories/interpret.ts';
import { judgeCalls, judgeOperations } from '../histories/judge-history.ts';
import type { Explanation } from '../model/linearizability/explain.ts';
import { keyValue } from '../model/linearizability/models/register.ts';
import { replayWitness } from '../model/linearizability/witness.ts';
import { LINEARIZABILITY } from '../model/rule-book.ts';
import { coverageDoubt } from '../model/rule-needs.ts';
import type { Staleness } from '../model/staleness.ts';
import type {
  CheckProgress,
  Evidence,
  LinearizabilityVerdict,
  RuleVerdict,
  TraceCheck,
} from '../model/verdict.ts';
import { JUDGE_LIMITS, type JudgeLimits } from '../judge/judge.ts';
import type { Coverage } from '../../trace/model/coverage.ts';
import type { EventId, Nanoseconds } from '../../trace/model/events.ts';
import type { EventDetail } from '../../trace/model/rows.ts';
import { TraceConnection } from '../../trace/reader/connection.ts';
import { forgottenToNs } from '../../trace/reader/forgotten.ts';
import { detailOf, findEvent } from '../../trace/reader/queries/event-rows.ts';
import type { SqliteDatabase } from '../../trace/sqlite.ts';
import { EVENT_COLUMNS, eventOf, readEventsOfKinds, type EventRow } from '../../trace/reader/rows.ts';
import { CallsNotKept, historyCallsOf } from './history-calls.ts';
import { operationsOf, type TraceOperations } from './operations.ts';
import { factsOf } from './run-options.ts';
import { toldLive } from './told-live.ts';

export type { TraceCheck } from '../model/verdict.ts';

export interface CheckOptions {
  /** True for an external trace, whose contents are not trusted. */
  readonly foreign?: boolean;
  readonly limits?: JudgeLimits;
  /** The model options for an imported history. The lab's own runs always use the `kv` model. */
  readonly asked?: Interpretation;
  /** Receives progress a few times per second. */
  readonly tell?: (progress: CheckProgress) => void;
}

interface Read {
  readonly protocol: string;
  readonly coverage: Coverage;
  readonly rules: readonly RuleVerdict[];
  readonly events: number;
  readonly untilNs: Nanoseconds;
  /** The client operations, or a verdict on them if they cannot be checked from the trace. */
  readonly clients: TraceOperations | LinearizabilityVerdict | readonly HistoryCall[];
  readonly staleness: Staleness | null;
  readonly isToldLive: boolean;
}

const EVENTS_BETWEEN_LOOKS = 4_096;
const TELL_MS = 200;

/**
 * Checks a trace. A trace that is still being recorded is checked up to its current end.
 *
 * @throws TraceRefused if the file is not a trace.
 */
export async function checkTrace(
  file: string,
  { foreign = false, limits = JUDGE_LIMITS, asked = {}, tell = () => undefined }: CheckOptions = {},
): Promise<TraceCheck> {
  const startedMs = performance.now();
  const { clients, ...read } = readTrace(file, foreign, tell);
  const cite = (explanation: Explanation): Evidence[] => callsIn(file, foreign, explanation);
  const linearizability =
    'verdict' in clients ? clients : await linearizabilityOf(clients, asked, limits, tell, cite);
  const doubt =
    linearizability.verdict === 'linearizable'
      ? coverageDoubt(LINEARIZABILITY, read.coverage, linearizability.operations)
      : undefined;
  return {
    ...read,
    linearizability:
      doubt === undefined ? linearizability : { ...linearizability, verdict: 'unknown', reason: doubt },
    ms: Math.round(performance.now() - startedMs),
  };
}

/**
 * Reads everything in one transaction. The slow search that follows does not need the file, so the recorder
 * can close it.
 */
function readTrace(file: string, foreign: boolean, tell: (progress: CheckProgress) => void): Read {
  const trace = new TraceConnection(file, { foreign });
  const { database, protocol, coverage } = trace;
  try {
    return database.transaction((): Read => {
      if (forgottenToNs(database) === 0)
        return {
          protocol,
          coverage,
          ...invariantsOf(trace, tell),
          clients: clientsOf(database),
          isToldLive: false,
        };
      const { rules, linearizability: clients } = toldLive(trace, (events) => evidenceOf(trace, events));
      const run = database.prepare('SELECT events, duration_ns AS untilNs FROM run').get();
      return {
        protocol,
        coverage,
        ...(run as Pick<Read, 'events' | 'untilNs'>),
        rules,
        clients,
        staleness: null,
        isToldLive: true,
      };
    })();
  } finally {
    trace.close();
  }
}

/**
 * Reads the client operations. If they are unavailable, returns an unknown verdict so that the rules are
 * still checked.
 */
function clientsOf(database: SqliteDatabase): Read['clients'] {
  try {
    return historyCallsOf(database) ?? operationsOf(database);
  } catch (error) {
    if (!(error instanceof CallsNotKept)) throw error;
    return notJudged(error.message);
  }
}

function notJudged(reason: string): LinearizabilityVerdict {
  const nothing = { model: null, keys: 0, operations: 0, ms: 0, explanation: null, evidence: [] };
  return { ...nothing, verdict: 'unknown', reason, witness: replayWitness(keyValue, []) };
}

function invariantsOf(
  trace: TraceConnection,
  tell: (progress: CheckProgress) => void,
): Pick<Read, 'rules' | 'events' | 'untilNs' | 'staleness'> {
  const { database } = trace;
  const untilNs = Number(database.prepare('SELECT duration_ns FROM run').pluck().get());
  const checks = createChecks({
    facts: factsOf(database),
  });
  let events = 0;
  let toldMs = performance.now();
  for (const event of readEventsOfKinds(database, checks.kinds)) {
    checks.feed(event);
    if (++events % EVENTS_BETWEEN_LOOKS !== 0 || performance.now() - toldMs < TELL_MS) continue;
    toldMs = performance.now();
    tell({ phase: 'rules', share: Math.min(1, event.atNs / Math.max(untilNs, 1)) });
  }
  // The last event of the run may be of a kind that no rule inspects.
  checks.finish(database.prepare('SELECT max(at_ns) FROM event').pluck().get() as number);
  const rules = checks.reports.map(({ rule, verdict, checked, violations, reason }) => ({
    id: rule,
    verdict,
    checked,
    violations,
    findings: checks.findings
      .filter((finding) => finding.rule === rule)
      .map((finding) => ({ ...finding, evidence: evidenceOf(trace, finding.events) })),
    reason: reason ?? null,
  }));
  return { rules, events, untilNs, staleness: checks.staleness };
}

function evidenceOf(trace: TraceConnection, events: readonly EventId[]): Evidence[] {
  return events.flatMap((id) => {
    const detail = findEvent(trace, id);
    return detail === null ? [] : [evidenceIn(detail)];
  });
}

function evidenceIn({ id, event, text }: EventDetail): Evidence {
  return { id, atNs: event.atNs, text };
}

/**
 * Returns the invocations and returns of the contradicting operations, up to the return that rules out every
 * order.
 */
function callsIn(file: string, foreign: boolean, { contradiction, failsAt }: Explanation): Evidence[] {
  const trace = new TraceConnection(file, { foreign });
  try {
    const find = trace.statement(
      `SELECT ${EVENT_COLUMNS} FROM event INDEXED BY event_by_kind WHERE kind = ? AND at_ns = ?`,
    );
    const moments = contradiction.flatMap(({ id, invoked, completed }) => [
      { id, kind: 'invoke', atNs: invoked },
      { id, kind: 'complete', atNs: completed },
    ]);
    return moments
      .filter(({ atNs }) => atNs !== null && atNs <= failsAt)
      .flatMap(({ id, kind, atNs }) =>
        (find.all(kind, atNs) as EventRow[])
          .map(eventOf)
          .filter((event) => 'operation' in event && event.operation === id),
      )
      .sort((a, b) => a.atNs - b.atNs)
      .map((event) => evidenceIn(detailOf(trace, event)));
  } finally {
    trace.close();
  }
}

async function linearizabilityOf(
  clients: TraceOperations | readonly HistoryCall[],
  asked: Interpretation,
  limits: JudgeLimits,
  tell: (progress: CheckProgress) => void,
  cite: (explanation: Explanation) => readonly Evidence[],
): Promise<LinearizabilityVerdict> {
  const { placed } = 'placed' in clients ? clients : { placed: [] };
  const witness = replayWitness(keyValue, placed);
  tell({ phase: 'orders', share: 0 });
  const judging = {
    limits,
    moment: momentText,
    tell: (judged: number, of: number) => tell({ phase: 'orders', share: judged / of }),
  };
  if ('placed' in clients && (asked.model ?? asked.initial) !== undefined)
    throw new Error(
      'The clients of this run used a key-value store that started empty. Remove --model and --initial.',
    );
  const { verdict, model, keys, operations, ms, reason, explanation } =
    'placed' in clients
      ? await judgeOperations(keyValue, clients.operations, judging)
      : await judgeCalls(clients, asked, judging).catch(tellUnfit);
  return {
    verdict,
    model,
    keys,
    operations,
    ms,
    reason: reason ?? null,
    witness,
    explanation,
    evidence: explanation === null ? [] : cite(explanation),
  };
}

function tellUnfit(error: unknown): never {
  if (!(error instanceof Unfit)) throw error;
  throw new Error(`${error.call.id} ${error.message}. Remove --model, or specify the model that was tested.`);
}

function momentText(ns: Nanoseconds): string {
  return ns < 0 ? 'the start' : formatEventTimestamp(ns);
}
