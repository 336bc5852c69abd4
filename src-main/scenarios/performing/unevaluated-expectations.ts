/**
 * Lists the expectations that were not evaluated because the run stopped early. Such expectations are
 * reported as not met.
 */
import type { Coverage } from '../../trace/model/coverage/coverage.ts';
import { describeExpectation } from '../language/describe-expectation.ts';
import {
  appliesToRun,
  isWholeRunExpectation,
  type Expectation,
  type RunKind,
} from '../language/expectation.ts';
import { explainUnobservableExpectation } from '../language/needed-coverage.ts';
import { blankSkippedSteps, getClientCallName, type ScenarioStep } from '../language/step.ts';
import type { Scenario } from '../scenario.ts';
import { describeCall } from './client-call-runner.ts';
import { describeStep } from './describe-step.ts';
import type { ExpectationResult } from './expectation-result.ts';

export function createUnevaluatedResult(text: string): ExpectationResult {
  return { text, met: false, measured: 'not evaluated: the run was stopped first', judged: false };
}

/** Returns the result of an expectation that cannot be evaluated with this coverage, or undefined if it can. */
export function skipIfUnobservable(
  expectation: Expectation,
  coverage: Coverage,
): ExpectationResult | undefined {
  const reason = explainUnobservableExpectation(expectation, coverage);
  if (reason === undefined) return undefined;
  return {
    text: describeExpectation(expectation),
    met: true,
    measured: `not applicable: ${reason}`,
    skipped: true,
  };
}

/**
 * Returns a failed result for each expectation that has not been evaluated.
 *
 * @param evaluated The steps and expectations that were evaluated.
 */
export function listUnevaluatedExpectations(
  { steps, expect }: Scenario,
  evaluated: ReadonlySet<object>,
  run: RunKind,
): ExpectationResult[] {
  const isLeft = (expectation: Expectation): boolean =>
    appliesToRun(expectation, run) && !evaluated.has(expectation);
  const inSteps = blankSkippedSteps(steps, run.system?.id).flatMap((step, at) =>
    ofStep(step, evaluated, isLeft).map((text) => ({ ...createUnevaluatedResult(text), step: at + 1 })),
  );
  const atEnd = expect.filter((expectation) => !isWholeRunExpectation(expectation) && isLeft(expectation));
  return [
    ...inSteps,
    ...atEnd.map((expectation) => createUnevaluatedResult(describeExpectation(expectation))),
  ];
}

function ofStep(
  step: ScenarioStep,
  evaluated: ReadonlySet<object>,
  isLeft: (expectation: Expectation) => boolean,
): string[] {
  const { expect = [], refused, repeat, parallel = [] } = step;
  const inner = [...(repeat?.times === 0 ? [] : (repeat?.steps ?? [])), ...parallel.flat()];
  const within = inner.flatMap((each) => ofStep(each, evaluated, isLeft));
  const expected = expect.filter(isLeft).map((expectation) => describeExpectation(expectation));
  if (evaluated.has(step)) return [...expected, ...within];
  if (step.timesOut === true) return [`${describeStep(step)} times out`];
  const isRefused = refused !== undefined && refused !== 'allowed';
  const own = isRefused ? [`${describeStep(step)} is rejected`] : describeExpectedReply(step);
  return [...own, ...expected, ...within];
}

function describeExpectedReply(step: ScenarioStep): string[] {
  const field = getClientCallName(step);
  if (field === undefined) return [];
  const form: object = step[field] ?? {};
  const isChecked = ['outcome', 'value', 'answer'].some(
    (name) => (name !== 'value' || field === 'get') && (form as Record<string, unknown>)[name] !== undefined,
  );
  return isChecked ? [`${describeCall(field, step)} gets the expected reply`] : [];
}
