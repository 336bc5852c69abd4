/** Makes random edits of words, hints and questions, as the exercise page does. */
import assert from 'node:assert/strict';
import { editYaml } from '../../../../src-main/text/edit-yaml.ts';
import * as edits from '../../../../src-renderer/features/editor/exercise/exercise-edits.ts';
import { readExerciseWords } from '../../../../src-renderer/features/editor/exercise/read-exercise-words.ts';

const TEXTS = ['Who leads: n1, or {n2}? #3', 'true', '007', '- "It\'s" \\n', '*x &y', '選挙 🗳', '>-', 'null'];

/** Fills in every field that an edit adds. Throws if a field does not show what was typed. */
export function editPageRandomly(start: string, random: () => number, count: number): string {
  const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)]!;
  let text = start;
  const read = () => readExerciseWords(text)!;
  function type(field) {
    const typed = pick(TEXTS);
    text = editYaml(text, edits.setText(field, typed));
    assert.equal(read().fields.find(({ label }) => label === field.label)?.text, typed);
  }
  for (let done = 0; done < count; done++) {
    const words = read();
    const step = pick(words.steps);
    const question = pick(words.questions.filter(({ isDecidedByRun }) => !isDecidedByRun));
    const possible = [edits.addQuestion(words)];
    if (step.hints.length < 3) possible.push(edits.addHint(step));
    if (step.hints.length > 0) possible.push(edits.removeItem(pick(step.hints).path, step.hints.length));
    if (question) {
      const { choices, right, isMovable } = question;
      possible.push(
        edits.removeQuestion(words, question),
        edits.markRight(question, pick([...choices.keys()])),
      );
      if (isMovable)
        possible.push(
          edits.moveQuestion(question, step),
          edits.moveQuestion(question, pick([step, undefined])),
        );
      if (choices.length < 6) possible.push(edits.addChoice(question));
      if (choices.length > 2)
        possible.push(edits.removeItem(pick(choices.toSpliced(right, 1)).path, choices.length));
    }
    text = editYaml(text, pick(possible));
    const { fields } = read();
    for (const field of [pick(fields), ...fields.filter((one) => one.text === '' && !one.isOptional)])
      type(field);
  }
  return text;
}
