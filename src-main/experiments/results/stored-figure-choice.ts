/** Stores the choice of a figure beside the results file, which another process may be writing. */
import path from 'node:path';
import { tryReadJson } from '../../runtime/try-read-json.ts';
import { figureChoiceSchema } from '../model/figure-choice-schema.ts';
import { writeFileAtomically } from '../../runtime/atomic-write.ts';
import type { FigureChoice } from '../model/figure-choice.ts';

export const getFigureChoicePath = (resultsFile: string): string =>
  path.join(path.dirname(resultsFile), 'figure-choice.json');

/** Returns an empty choice if the file is missing or damaged, so that the results still open. */
export function readFigureChoice(resultsFile: string): FigureChoice {
  return tryReadJson(getFigureChoicePath(resultsFile), figureChoiceSchema) ?? {};
}

/** Throws a user-facing error if the folder is read-only or the disk is full. */
export function saveFigureChoice(resultsFile: string, choice: FigureChoice): void {
  const file = getFigureChoicePath(resultsFile);
  const fields = { format: 'quorum-lab/figure-choice', version: 1, ...choice };
  try {
    writeFileAtomically(file, `${JSON.stringify(fields, null, 2)}\n`);
  } catch (cause) {
    const { code = 'unknown error' } = cause as NodeJS.ErrnoException;
    throw new Error(`The figure uses your choice, but the lab cannot save it to ${file} (${code}).`, {
      cause,
    });
  }
}
