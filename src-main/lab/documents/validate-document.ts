import type { DocumentStatus } from '../../api/document-types.ts';
import type { Exercise } from '../../exercises/exercise-fields.ts';
import { parseExercise } from '../../exercises/exercise.ts';
import { parseExperiment } from '../../experiments/trials/experiment.ts';
import { describeFileProblem } from '../../scenarios/problems/describe-file-problem.ts';
import { parseScenario } from '../../scenarios/scenario.ts';
import type { DocumentKind } from '../../text/file-formats.ts';

/** Validates a text with the parser that also runs it. */
export function validateDocument(kind: DocumentKind, text: string): DocumentStatus {
  const file = `${kind}.yaml`;
  try {
    if (kind === 'exercise') return describeExercise(parseExercise(file, text));
    if (kind === 'experiment') return { problem: null, title: parseExperiment(file, text, null).title };
    const { title, engines } = parseScenario(file, text);
    return { problem: null, title, needsSimulation: !engines.includes('process') };
  } catch (error) {
    return { problem: describeFileProblem(error, text) };
  }
}

function describeExercise({
  title,
  summary,
  goal,
  explain,
  objectives,
  questions,
  quiz,
}: Exercise): DocumentStatus {
  const outline = {
    summary,
    goal,
    explain,
    objectives: objectives.map(({ text, bonus }) => ({ text, bonus })),
    questions: [
      ...questions.map(({ ask, choices }) => ({
        ask,
        isFinal: false,
        choices: choices.map(({ say }) => ({ say })),
      })),
      ...(quiz ? [{ ...quiz, isFinal: true }] : []),
    ],
  };
  return { problem: null, title, outline };
}
