/** Entry point of the child process that drafts and checks exercises. */
import { explainUnavailableExercise } from '../../exercises/availability.ts';
import { formatDraft } from '../../exercises/draft/format-draft.ts';
import { rehearseDraft } from '../../exercises/draft/rehearse-draft.ts';
import { parseExercise } from '../../exercises/exercise.ts';
import { checkExercise, describePassedCheck } from '../../exercises/verify-exercise.ts';
import { handleSingleRequest } from '../../runtime/forked.ts';
import { parseScenario } from '../../scenarios/scenario.ts';
import type { AuthoringReply, AuthoringRequest } from './authoring-messages.ts';
import { changeExerciseSteps } from './change-steps.ts';
import { planExerciseFromScenario } from './plan-exercise.ts';

async function check(text: string): Promise<AuthoringReply> {
  const exercise = parseExercise('exercise', text);
  const reason = await explainUnavailableExercise(exercise);
  if (reason !== null) return { kind: 'failed', reason };
  const result = await checkExercise(exercise);
  return {
    kind: 'checked',
    check: result.ok ? { passed: describePassedCheck(result) } : { problems: [...result.problems] },
  };
}

handleSingleRequest<AuthoringRequest, AuthoringReply>(
  async (request) => {
    if (request.kind === 'check') return check(request.text);
    if (request.kind === 'change-steps')
      return { kind: 'drafted', text: await changeExerciseSteps(request.text, request.change) };
    const draft =
      request.kind === 'rehearse'
        ? request.draft
        : await planExerciseFromScenario(parseScenario('scenario', request.text));
    return { kind: 'drafted', text: formatDraft(await rehearseDraft(draft)) };
  },
  (reason) => ({ kind: 'failed', reason }),
);
