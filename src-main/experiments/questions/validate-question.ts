/** Refuses a question whose trials would fail, or would answer another question. */
import { formatExactNumber } from '../../text/amounts.ts';
import { TRIALS_MAX } from '../model/results.ts';
import { getNodeRequirement, getSmallestSize, listCases, readSizes } from './question-cases.ts';
import { listNamedValues } from './question-options.ts';
import { isAboutSpeed, QUESTION_MEASURES, QUESTION_PROFILES, splitIds, type Question } from './question.ts';
import { QuestionError } from './question-error.ts';

export const QUESTION_SETUP_LIMITS = {
  nodes: { name: 'The number of nodes', min: 1, max: 9 },
  roundTripMs: { name: 'The round trip', min: 0, max: 10_000 },
  trials: { name: 'The number of trials', min: 2, max: TRIALS_MAX },
} as const;

/** Throws {@link QuestionError}. */
export function validateQuestion(question: Question): void {
  validateNamedValues(question);
  validateSetup(question);
  if (isAboutSpeed(question.measure)) validateLeaderStays(question);
}

function validateSetup(question: Question): void {
  const { setup } = question;
  for (const [field, { name, min, max }] of Object.entries(QUESTION_SETUP_LIMITS)) {
    const value = setup[field as keyof typeof QUESTION_SETUP_LIMITS];
    const isWhole = field !== 'roundTripMs';
    if (typeof value !== 'number' || !(value >= min && value <= max) || (isWhole && !Number.isInteger(value)))
      throw new QuestionError(
        `${name} must be ${isWhole ? 'a whole number ' : ''}from ${min} to ${formatExactNumber(max)}${isWhole ? '' : ' ms'}.`,
      );
  }
  const { nodes, reason } = getNodeRequirement(question);
  if (getSmallestSize(question) < nodes) throw new QuestionError(`${reason} Enter at least ${nodes} nodes.`);
}

function validateNamedValues(question: Question): void {
  const offered = listNamedValues(question)?.map(({ id }) => id);
  if (offered === undefined) return;
  const ids = splitIds(question.values);
  if (ids.length === 0) throw new QuestionError('Choose at least one value to compare.');
  const other = ids.find((id) => !offered.includes(id));
  if (other !== undefined)
    throw new QuestionError(`"${other}" does not fit this question. Choose from ${offered.join(', ')}.`);
}

/** After a slow leader is replaced, the cluster is fast again, so the largest fault would look the most harmless. */
function validateLeaderStays(question: Question): void {
  const { profile } = question.setup;
  const { min } = QUESTION_PROFILES[profile].timeoutMs;
  for (const { who, event } of listCases(question)) {
    const canDepose = event === 'delayed' || (event === 'slowDisk' && who === 'leader' && profile === 'etcd');
    // A heartbeat and its answer are both delayed.
    const limitMs = event === 'delayed' ? min / 2 : min;
    if (canDepose && readSizes(question, event).some(({ from }) => from >= limitMs))
      throw new QuestionError(
        `From ${formatExactNumber(limitMs)} ms, this fault can replace the leader, and the ${QUESTION_MEASURES[question.measure]} would be that of the next one. Enter less, or measure leader changes.`,
      );
  }
}
