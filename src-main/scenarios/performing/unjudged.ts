/** Lists the expectations that were not evaluated because the run stopped early. They never count as met. */
import type { ProtocolId } from '../../consensus/protocols.ts';
import { isExpectedUnder, isOfTheWhole, type Expectation } from '../language/expectation.ts';
import { callIn, type ScenarioStep } from '../language/step.ts';
import type { Scenario } from '../scenario.ts';
import { describeStep, fieldInWords } from './describe-step.ts';
import type { MetExpectation } from './met.ts';

export function unjudged(text: string): MetExpectation {
  return { text, met: false, measured: 'not evaluated: the run was stopped first', judged: false };
}

/**
 * Returns a result for each expectation that has not been evaluated.
 *
 * @param judged The steps and expectations that were evaluated.
 */
export function leftUnjudged(
  { steps, expect }: Scenario,
  judged: ReadonlySet<object>,
  protocol: ProtocolId,
): MetExpectation[] {
  const isLeft = (expectation: Expectation): boolean =>
    isExpectedUnder(expectation, protocol) && !judged.has(expectation);
  const inSteps = steps.flatMap((step, at) =>
    ofStep(step, judged, isLeft).map((text) => ({ ...unjudged(text), step: at + 1 })),
  );
  const atEnd = expect.filter((expectation) => !isOfTheWhole(expectation) && isLeft(expectation));
  return [...inSteps, ...atEnd.map((expectation) => unjudged(nameOf(expectation)))];
}

function ofStep(
  step: ScenarioStep,
  judged: ReadonlySet<object>,
  isLeft: (expectation: Expectation) => boolean,
): string[] {
  const { expect = [], refused, repeat, parallel = [] } = step;
  const inner = [...(repeat?.steps ?? []), ...parallel.flat()];
  const within = inner.flatMap((each) => ofStep(each, judged, isLeft));
  const expected = expect.filter(isLeft).map(nameOf);
  if (judged.has(step)) return [...expected, ...within];
  const isRefused = refused !== undefined && refused !== 'allowed';
  const own = isRefused
    ? [`${describeStep(step)} is rejected`]
    : looksAtAnswer(step)
      ? [describeStep(step)]
      : [];
  return [...own, ...expected, ...within];
}

function looksAtAnswer(step: ScenarioStep): boolean {
  const field = callIn(step);
  const form: object = (field === undefined ? undefined : step[field]) ?? {};
  return ['outcome', 'value', 'answer'].some(
    (name) => (name !== 'value' || field === 'get') && (form as Record<string, unknown>)[name] !== undefined,
  );
}

/** Formats an expectation in nearly the same syntax as the file. */
function nameOf({ under: _, ...expectation }: Expectation): string {
  return Object.entries(expectation)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => fieldInWords(name, value))
    .join(', ');
}
