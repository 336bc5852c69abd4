/** Checks a client history for linearizability against a model, and explains any violation. */
import { judge, type Judgement, type JudgeLimits } from '../judge/judge.ts';
import { explain, type Explanation } from '../model/linearizability/explain.ts';
import type { Model } from '../model/linearizability/model.ts';
import { modelOf } from '../model/linearizability/models/index.ts';
import { joined, registerByRegister } from '../model/linearizability/models/rw-register.ts';
import type { Operation, Value } from '../model/linearizability/operation.ts';
import { valueText } from '../model/linearizability/value-text.ts';
import { failedWriteSeenBy, withFailedWrite } from './failed-write.ts';
import { Malformed, Unfit, type HistoryCall } from './history-call.ts';
import { interpret, type Interpretation, type Interpreted } from './interpret.ts';

export interface JudgedHistory extends Judgement {
  /** The name of the model used, or null if no model fits the history. */
  readonly model: string | null;
  /** The explanation for the first object found to be non-linearizable. */
  readonly explanation: Explanation | null;
}

interface Judging {
  readonly limits: JudgeLimits;
  /** Formats a timestamp of the history, such as `1.342076 s`. */
  readonly moment: (at: number) => string;
  readonly tell?: (judged: number, of: number) => void;
}

/** The time limit for retrying a non-linearizable history with another model or initial value. */
const SECOND_LOOK_MS_MAX = 5_000;

/**
 * Checks the calls of a history for linearizability.
 *
 * @throws Unfit for a call that the requested model does not support, Malformed, or NoBeginning.
 */
export async function judgeCalls(
  calls: readonly HistoryCall[],
  asked: Interpretation,
  judging: Judging,
): Promise<JudgedHistory> {
  let history: Interpreted;
  try {
    history = interpret(calls, asked);
  } catch (error) {
    if (!(error instanceof Unfit) || error instanceof Malformed || asked.model !== undefined) throw error;
    return fittedByNone(error);
  }
  const judged = await judgeOperations(history.model, history.operations, judging);
  if (judged.verdict !== 'not-linearizable' || judged.explanation === null) return judged;
  const doubt = await doubtOfQueue(history, judging.limits);
  if (doubt !== undefined) return { ...judged, verdict: 'unknown', reason: doubt, explanation: null };
  const { explanation, telling } = judged;
  const operations = telling?.operations ?? [];
  const stuck = operations.find(({ id }) => id === explanation.stuckAt);
  const failed = stuck && failedWriteSeenBy(stuck, operations, calls, asked);
  // A failed compare-and-set is routine, so a missing initial value is the more likely cause then.
  const mayLackInitial = failed === undefined || failed.call === 'cas';
  const initial = mayLackInitial ? await missingInitial(history, operations, judging.limits) : undefined;
  if (initial !== undefined) return { ...judged, explanation: withInitial(explanation, initial) };
  return failed === undefined
    ? judged
    : { ...judged, explanation: withFailedWrite(explanation, failed, judging.moment) };
}

/** Checks operations against a known model. */
export async function judgeOperations(
  model: Model,
  operations: readonly Operation[],
  { limits, moment, tell }: Judging,
): Promise<JudgedHistory> {
  const { model: of, judgement } = await judgeModel(model, operations, limits, tell);
  const { verdict, telling } = judgement;
  const explanation =
    verdict === 'not-linearizable' && telling !== undefined
      ? explain(of, telling.operations, telling.result, telling.key, moment)
      : null;
  return { ...judgement, operations: operations.length, model: model.name, explanation };
}

function fittedByNone({ call, message }: Unfit): JudgedHistory {
  return {
    verdict: 'unknown',
    model: null,
    keys: 0,
    operations: 0,
    ms: 0,
    telling: undefined,
    reason: `${call.id} ${message}`,
    explanation: null,
  };
}

/**
 * For transactions on registers, checks each register separately first. That is fast, and one
 * non-linearizable register decides the verdict.
 */
async function judgeModel(
  model: Model,
  operations: readonly Operation[],
  limits: JudgeLimits,
  tell?: Judging['tell'],
): Promise<{ readonly model: Model; readonly judgement: Judgement }> {
  const register = model.name === 'rw-register' ? modelOf('cas-register', model.begunWith) : undefined;
  if (register === undefined) return { model, judgement: await judge(model, operations, limits, tell) };
  const apart = await judge(register, registerByRegister(operations), limits, tell);
  if (apart.verdict !== 'linearizable') return { model: register, judgement: apart };
  const left = { ...limits, msMax: Math.max(1, limits.msMax - apart.ms) };
  const together = await judge(model, joined(operations), left);
  return { model, judgement: { ...together, keys: apart.keys, ms: apart.ms + together.ms } };
}

/**
 * Returns the reason for an unknown verdict if an inferred queue is linearizable only as an unordered queue.
 * A history does not record whether FIFO order was promised.
 */
async function doubtOfQueue(
  { model, isFitted, operations }: Interpreted,
  limits: JudgeLimits,
): Promise<string | undefined> {
  const unordered = modelOf('unordered-queue');
  if (!isFitted || model.name !== 'queue' || unordered === undefined) return undefined;
  const { verdict } = await judge(unordered, operations, secondLook(limits));
  return verdict === 'linearizable'
    ? 'the history is not valid for a FIFO queue, but is valid for an unordered one: specify the model, queue or unordered-queue'
    : undefined;
}

/**
 * Returns a value that was read before it was written, if using it as the initial value makes the whole
 * history linearizable.
 */
async function missingInitial(
  { model, operations }: Interpreted,
  telling: readonly Operation[],
  limits: JudgeLimits,
): Promise<Value | undefined> {
  if (model.startingWith === undefined || model.begunWith !== undefined) return undefined;
  const initial = firstUnexplained(telling);
  const begun = initial === undefined ? undefined : modelOf(model.name, initial);
  if (begun === undefined) return undefined;
  const { judgement } = await judgeModel(begun, operations, secondLook(limits));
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

function withInitial(explanation: Explanation, initial: Value): Explanation {
  const hint = `Only the initial value is missing: the history is linearizable if the initial value was ${valueText(initial)}.`;
  return {
    ...explanation,
    missingInitial: String(initial),
    story: [...explanation.story, hint],
    text: `${explanation.text}\n${hint} Specify it with --initial ${inShell(String(initial))}.`,
  };
}

/**
 * Quotes an argument for the shell, which would otherwise strip its quotes and turn a string into a number.
 */
function inShell(text: string): string {
  return /^[\w.:+-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

function secondLook(limits: JudgeLimits): JudgeLimits {
  return { ...limits, msMax: Math.min(limits.msMax, SECOND_LOOK_MS_MAX) };
}
