/** Lays out remedies for a terminal. Commands and addresses are never wrapped, so they can be pasted. */
import type { Remedy, RemedyStep } from '../../explain/remedies/remedy.ts';
import { wrapText } from './format-diagnosis.ts';

const TEXT_INDENT = 4;
const COMMAND_INDENT = 6;

/** Returns the sentence that points to `--steps`, if there is a remedy. */
export function offerRemedies(remedies: readonly Remedy[]): string[] {
  return remedies.length === 0
    ? []
    : [`--steps prints the remedy: ${remedies.map(({ title }) => title).join('; ')}.`];
}

export function formatRemedies(remedies: readonly Remedy[]): string {
  if (remedies.length === 0)
    return 'No steps: the lab has no remedy that is safe here, or the logs show a repair.';
  return remedies
    .flatMap(({ title, scope, steps }) => [
      [`Remedy: ${title}`, ...wrapText(scope)].join('\n'),
      ...steps.map(formatStep),
    ])
    .join('\n\n');
}

function formatStep({ text, precondition, command, links = [] }: RemedyStep, index: number): string {
  const lines = [text, ...(precondition ? [`Do this step only if ${precondition}`] : [])]
    .flatMap((paragraph) => wrapText(paragraph, TEXT_INDENT))
    .map((line, at) => (at === 0 ? `${index + 1}.` : '').padEnd(TEXT_INDENT) + line);
  const unwrapped = [...(command?.split('\n') ?? []), ...links.flatMap(({ title, url }) => [title, url])];
  return [...lines, ...unwrapped.map((line) => ' '.repeat(COMMAND_INDENT) + line)].join('\n');
}
