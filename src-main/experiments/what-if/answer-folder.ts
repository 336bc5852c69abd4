/** The folder of `what-if --out`. It belongs to one input, and stores the answer beside the trials. */
import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { writeFileAtomically } from '../../runtime/atomic-write.ts';
import { formatCliCommand, quoteForShell } from '../../runtime/command-text.ts';
import { tryReadJson } from '../../runtime/try-read-json.ts';
import { formatList } from '../../text/words.ts';
import type { Corrections } from '../model/results.ts';
import type { WhatIfResult } from '../model/what-if.ts';
import { withStoredResults } from '../results/saved-results.ts';
import { hashJson } from '../trials/fingerprint.ts';
import { findCorrections } from '../trials/provenance.ts';
import { ResultsFileError, type ExperimentRunSettings } from '../trials/results-format.ts';
import type { IncidentModel } from './incident-model.ts';
import { whatIfResultSchema } from './saved-what-ifs.ts';

export type WhatIfInput = NonNullable<ExperimentRunSettings['input']>;

export const ANSWER_FILE = 'answer.json';
const OWN_NAME = /^(?:answer\.json|results\.db.*|what-if\.yaml|traces|\w+-bounds|\..*)$/;

/** The model identifies the input, so the same logs may have been moved or compressed. */
export function identifyInput(files: readonly string[], model: IncidentModel): WhatIfInput {
  return { names: files.map((file) => path.basename(path.resolve(file))), hash: hashJson(model) };
}

/** Throws {@link ResultsFileError} if the folder has trials or an answer that this input and code did not make. */
export function assertFolderOfInput(folder: string, { hash }: WhatIfInput): void {
  const stored = readOrigin(folder);
  const hasAnswer = readAnswerFile(folder) !== undefined;
  const refuse = (reason: string): never => {
    const show = `To show its stored answer, run: ${formatCliCommand(`what-if --out ${quoteForShell(folder)}`)}`;
    throw new ResultsFileError(
      `${folder} ${reason}. Choose another folder with --out.${hasAnswer ? ` ${show}` : ''}`,
    );
  };
  if (stored === undefined && !hasAnswer) return;
  if (stored?.input === undefined) refuse('does not record its input, so it may belong to another incident');
  else if (stored.corrections) refuse('was made by another version of Quorum Lab, or by an edited one');
  else if (stored.input.hash !== hash)
    refuse(
      `was made from another input (${formatList(stored.input.names)}, with the contents and flags of that time)`,
    );
}

export function writeAnswer(folder: string, result: WhatIfResult): void {
  const head = { format: 'quorum-lab/what-if-answer', version: 1 };
  writeFileAtomically(path.join(folder, ANSWER_FILE), JSON.stringify({ ...head, ...result }, null, 2));
}

/** True if the folder has an answer, and no file that could be an input instead. */
export function isAnswerFolder(folder: string): boolean {
  return (
    existsSync(path.join(folder, ANSWER_FILE)) && readdirSync(folder).every((name) => OWN_NAME.test(name))
  );
}

/** Returns the stored answer, with the names of its input if they are known, or undefined if there is no answer. */
export function readAnswer(
  folder: string,
): { result: WhatIfResult; names: readonly string[] | undefined } | undefined {
  const answer = readAnswerFile(folder);
  if (answer === undefined) return undefined;
  const stored = readOrigin(folder);
  const corrections = stored ? stored.corrections : findCorrections({ code: null, measures: {} }, []);
  return { result: { ...answer, ...(corrections && { corrections }) }, names: stored?.input?.names };
}

function readOrigin(
  folder: string,
): { input: WhatIfInput | undefined; corrections: Corrections | undefined } | undefined {
  return withStoredResults(folder, ({ asked, corrections }) => ({ input: asked.input, corrections }));
}

function readAnswerFile(folder: string): WhatIfResult | undefined {
  return tryReadJson(path.join(folder, ANSWER_FILE), whatIfResultSchema);
}
