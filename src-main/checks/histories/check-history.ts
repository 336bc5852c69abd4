/** Checks a client history for linearizability against a model, and explains any violation. */
import { quoteForShell } from '../../runtime/command-text.ts';
import { checkLinearizability, type LinearizabilityResult, type SearchLimits } from '../judge/judge.ts';
import { explainViolation, type ViolationExplanation } from '../model/linearizability/explain.ts';
import type { ConsistencyModel } from '../model/linearizability/model.ts';
import { findModel } from '../model/linearizability/models/index.ts';
import { groupBySharedRegisters, splitByRegister } from '../model/linearizability/models/rw-register.ts';
import type { Operation, Value } from '../model/linearizability/operation.ts';
import { formatValue } from '../model/linearizability/value-text.ts';
import { findObservedFailedWrite, addFailedWriteHint } from './failed-write.ts';
import { MalformedCallError, UnsupportedCallError, type HistoryCall } from './history-call.ts';
import { convertCallsToModelOperations, type ModelOptions, type ModelWithOperations } from './interpret.ts';

export interface HistoryCheckResult extends LinearizabilityResult {
  /** The name of the model used, or null if no model fits the history. */
  readonly model: string | null;
  /** The number of keys found to be non-linearizable within the limits. Each counts as one violation. */
  readonly violatedKeys: number;
  /**
   * One explanation per violated key, earliest failure first, for at most 16 keys. Their times are line numbers, or
   * nanoseconds for `etcd-operations`.
   */
  readonly explanations: readonly ViolationExplanation[];
  /** The first of `explanations`. */
  readonly explanation: ViolationExplanation | null;
}

interface HistoryCheckOptions {
  readonly limits: SearchLimits;
  /** Formats a timestamp of the history, such as `1.342076 s`. */
  readonly moment: (at: number) => string;
  readonly tell?: (judged: number, of: number) => void;
}

/** The time limit for retrying a non-linearizable history with another model or initial value. */
const RETRY_MS_MAX = 5_000;
const EXPLANATIONS_MAX = 16;
const NO_VIOLATIONS = { violated: [], violatedKeys: 0, explanations: [], explanation: null } as const;

/**
 * Checks the calls of a history for linearizability.
 *
 * @throws UnsupportedCallError for a call that the requested model does not support, MalformedCallError for
 *   an invalid call, or InitialValueError.
 */
export async function checkHistoryLinearizability(
  calls: readonly HistoryCall[],
  asked: ModelOptions,
  judging: HistoryCheckOptions,
): Promise<HistoryCheckResult> {
  let history: ModelWithOperations;
  try {
    history = convertCallsToModelOperations(calls, asked);
  } catch (error) {
    if (
      !(error instanceof UnsupportedCallError) ||
      error instanceof MalformedCallError ||
      asked.model !== undefined
    )
      throw error;
    return noModelResult(error);
  }
  const judged = await checkOperationsAgainstModel(history.model, history.operations, judging);
  const ended = calls.find(({ endsKey }) => endsKey);
  if (judged.verdict === 'linearizable' && ended !== undefined) {
    const reason = `an outside client may have changed the key of ${ended.id}, so the history omits later operations on it`;
    return { ...judged, verdict: 'unknown', reason };
  }
  if (judged.verdict !== 'not-linearizable') return judged;
  const doubt = await unorderedQueueReason(history, judging.limits);
  if (doubt !== undefined) {
    const undecidedKeys = judged.undecidedKeys + judged.violatedKeys;
    return { ...judged, ...NO_VIOLATIONS, verdict: 'unknown', reason: doubt, undecidedKeys };
  }
  const cases = judged.explanations.map((explanation) => {
    const operations = judged.violated.find(({ key = null }) => key === explanation.key)?.operations ?? [];
    const stuck = operations.find(({ id }) => id === explanation.stuckAt);
    return {
      explanation,
      operations,
      failed: stuck && findObservedFailedWrite(stuck, operations, calls, asked),
    };
  });
  // Check whether a missing initial value explains the violations, unless a failed write already explains
  // them. A failed compare-and-set does not count as an explanation, because such failures are common.
  const unexplained = cases.find(({ failed }) => failed === undefined || failed.call === 'cas');
  const initial = unexplained && (await missingInitial(history, unexplained.operations, judging.limits));
  const explanations = cases.map(({ explanation, failed }) => {
    if (initial !== undefined) return withInitial(explanation, initial);
    return failed === undefined ? explanation : addFailedWriteHint(explanation, failed, judging.moment);
  });
  return { ...judged, explanations, explanation: explanations[0] ?? null };
}

/** Checks operations against a known model. After the time limit, only the first violation is explained. */
export async function checkOperationsAgainstModel(
  model: ConsistencyModel,
  operations: readonly Operation[],
  { limits, moment, tell }: HistoryCheckOptions,
): Promise<HistoryCheckResult> {
  const untilMs = Date.now() + limits.msMax;
  const { model: of, judgement } = await checkAgainstModel(model, operations, limits, tell);
  const explanations: ViolationExplanation[] = [];
  for (const object of judgement.violated.slice(0, EXPLANATIONS_MAX)) {
    explanations.push(explainViolation(of, object.operations, object.result, object.key, moment));
    if (Date.now() > untilMs) break;
  }
  // Shrinking may find a contradiction that ends before the response at which the search got stuck.
  explanations.sort((a, b) => a.failsAt - b.failsAt);
  return {
    ...judgement,
    operations: operations.length,
    model: model.name,
    violatedKeys: judgement.violated.length,
    explanations,
    explanation: explanations[0] ?? null,
  };
}

function noModelResult({ call, message }: UnsupportedCallError): HistoryCheckResult {
  return {
    verdict: 'unknown',
    model: null,
    keys: 0,
    undecidedKeys: 0,
    operations: 0,
    ms: 0,
    reason: `${call.id} ${message}`,
    ...NO_VIOLATIONS,
  };
}

/**
 * For transactions on registers, checks each register separately first. That is fast, and one
 * non-linearizable register decides the verdict.
 */
async function checkAgainstModel(
  model: ConsistencyModel,
  operations: readonly Operation[],
  limits: SearchLimits,
  tell?: HistoryCheckOptions['tell'],
): Promise<{ readonly model: ConsistencyModel; readonly judgement: LinearizabilityResult }> {
  const register = model.name === 'rw-register' ? findModel('cas-register', model.initialValue) : undefined;
  if (register === undefined)
    return { model, judgement: await checkLinearizability(model, operations, limits, tell) };
  const apart = await checkLinearizability(register, splitByRegister(operations), limits, tell);
  if (apart.verdict !== 'linearizable') return { model: register, judgement: apart };
  const left = { ...limits, msMax: Math.max(1, limits.msMax - apart.ms) };
  const together = await checkLinearizability(model, groupBySharedRegisters(operations), left);
  return { model, judgement: { ...together, keys: apart.keys, ms: apart.ms + together.ms } };
}

/**
 * Returns the reason for an unknown verdict if the history is linearizable as an unordered queue but not as
 * the FIFO queue that was inferred. That is not necessarily a violation, because a history does not record
 * whether the system promised FIFO order.
 */
async function unorderedQueueReason(
  { model, isFitted, operations }: ModelWithOperations,
  limits: SearchLimits,
): Promise<string | undefined> {
  const unordered = findModel('unordered-queue');
  if (!isFitted || model.name !== 'queue' || unordered === undefined) return undefined;
  const { verdict } = await checkLinearizability(unordered, operations, retryLimits(limits));
  return verdict === 'linearizable'
    ? 'the history is not valid for a FIFO queue, but is valid for an unordered one: specify the model, queue or unordered-queue'
    : undefined;
}

/**
 * Returns a value that was read before it was written, if using it as the initial value makes the whole
 * history linearizable.
 */
async function missingInitial(
  { model, operations }: ModelWithOperations,
  ofViolatedKey: readonly Operation[],
  limits: SearchLimits,
): Promise<Value | undefined> {
  if (model.startingWith === undefined || model.initialValue !== undefined) return undefined;
  const initial = firstUnexplained(ofViolatedKey);
  const begun = initial === undefined ? undefined : findModel(model.name, initial);
  if (begun === undefined) return undefined;
  const { judgement } = await checkAgainstModel(begun, operations, retryLimits(limits));
  return judgement.verdict === 'linearizable' ? initial : undefined;
}

function firstUnexplained(operations: readonly Operation[]): Value | undefined {
  const puts = new Map<Value, number>();
  for (const { call, value = null, result, invoked } of operations)
    if (call !== 'read' && result !== false) puts.set(value, Math.min(invoked, puts.get(value) ?? Infinity));
  return operations
    .flatMap(({ call, result, expected, completed }) => {
      const found = call === 'read' ? result : call === 'cas' && result === true ? expected : undefined;
      return found === undefined || completed === null ? [] : [{ found, completed }];
    })
    .toSorted((a, b) => a.completed - b.completed)
    .find(({ found, completed }) => (puts.get(found) ?? Infinity) > completed)?.found;
}

function withInitial(explanation: ViolationExplanation, initial: Value): ViolationExplanation {
  const hint = `Only the initial value is missing: the history is linearizable if the initial value was ${formatValue(initial)}.`;
  return {
    ...explanation,
    missingInitial: String(initial),
    story: [...explanation.story, hint],
    text: `${explanation.text}\n${hint} Specify it with --initial ${quoteForShell(String(initial))}.`,
  };
}

function retryLimits(limits: SearchLimits): SearchLimits {
  return { ...limits, msMax: Math.min(limits.msMax, RETRY_MS_MAX) };
}
