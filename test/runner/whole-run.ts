/** Summarises a run that consists of several commands, such as `.ci/run`. */
import { appendFileSync, readFileSync } from 'node:fs';
import { collectDurations, longestFileLines } from './durations.ts';
import { stageLine, type Outcome, type SkipPolicy } from './summary.ts';

/** The results of one command. */
interface Part {
  readonly name: string;
  readonly outcomes: readonly Outcome[];
}

/** Appends a part to `file`, and formats the stages and the longest test files of all parts in that file. */
export function addToWholeRun(file: string, part: Part, policy: SkipPolicy): string[] {
  appendFileSync(file, `${JSON.stringify(part)}\n`);
  const parts = readFileSync(file, 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as Part);
  return [
    'Stages of the whole run:',
    ...parts.flatMap(({ name, outcomes }) => [
      `  ${name}`,
      ...outcomes.map((outcome) => `    ${stageLine(outcome, policy)}`),
    ]),
    ...longestFileLines(collectDurations(parts.flatMap(({ outcomes }) => outcomes))),
  ];
}
