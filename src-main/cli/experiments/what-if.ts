/** `quorum-lab what-if`: says which setting would have helped in an incident. */
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { NODES_MAX, NODES_MIN } from '../../cluster/cluster.ts';
import { describeCorrections, describeReuse } from '../../experiments/model/result-changes.ts';
import { ResultsFileError } from '../../experiments/trials/results-format.ts';
import {
  ANSWER_FILE,
  identifyInput,
  isAnswerFolder,
  readAnswer,
  writeAnswer,
} from '../../experiments/what-if/answer-folder.ts';
import { computeWhatIf } from '../../experiments/what-if/compute-what-if.ts';
import { InvalidChangeError, NoModelError } from '../../experiments/what-if/incident-model.ts';
import type { ClusterChange } from '../../experiments/what-if/variants.ts';
import { InvalidTimersError } from '../../lab/what-if/model-logs.ts';
import { UnknownIncidentError } from '../../lab/what-if/model-run.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { createScratchFolder } from '../../runtime/scratch.ts';
import { listProfileNames } from '../../scenarios/profile.ts';
import { readMeasurableSystem } from '../../scenarios/system-setup.ts';
import { formatList } from '../../text/words.ts';
import { createProgressReporter, runInterruptibly } from '../interruptible.ts';
import {
  printWithHints,
  parseChoiceFlag,
  parseIntegerFlag,
  print,
  printJson,
  printProgress,
  UsageError,
  printNotice,
  printWarning,
} from '../output.ts';
import { parseProtocolFlag, readOptionFlags, type OptionFlags } from '../run/option-flag.ts';
import type { InputFlags } from '../traces/import-files.ts';
import { formatWhatIf } from './format-what-if.ts';
import { modelInputs } from './what-if-inputs.ts';
import { assertReplaceable } from '../../formats/files/assert-replaceable.ts';
import { EARLIER_ANSWER } from '../earlier-outputs.ts';

interface WhatIfFlags extends InputFlags, OptionFlags {
  incident?: string;
  timers?: string;
  nodes?: string;
  profile?: string;
  protocol?: string;
  fix?: boolean;
  system?: string;
  trials?: string;
  out?: string;
  force?: boolean;
  details?: boolean;
  json?: boolean;
}

const QUESTION_FLAGS = [
  'incident',
  'timers',
  'option',
  'nodes',
  'profile',
  'protocol',
  'fix',
  'system',
  'trials',
] as const;
const TRIALS = { min: 2, max: 10_000 } as const;

export function answerWhatIf(inputs: readonly string[], flags: WhatIfFlags): Promise<number> {
  return answer(inputs, flags).catch((error: unknown) => reportFailure(error, flags));
}

/** Returns the exit code, which is 1 if the user interrupts. */
async function answer(inputs: readonly string[], flags: WhatIfFlags): Promise<number> {
  const [first, second] = inputs;
  if (first === undefined) return showStoredAnswer(flags.out, flags);
  if ((second ?? flags.out) === undefined && isAnswerFolder(first)) return showStoredAnswer(first, flags);
  const own = readChange(flags);
  if (flags.fix && (own ?? flags.incident) !== undefined)
    throw new UsageError('--fix tries the fix of a whole famous incident. Remove it, or the other flags.');
  const system = flags.system && readMeasurableSystem(flags.system).id;
  const trials = parseOptional('--trials', flags.trials, TRIALS.min, TRIALS.max);
  const incident = parseOptional('--incident', flags.incident, 1, 1_000_000);
  const { model, notes, save } = await modelInputs(inputs, flags, {
    incident,
    change: own,
    timers: flags.timers,
  });
  if (flags.fix && model.famous === null)
    throw new UsageError('--fix needs a famous incident, such as incidents/cloudflare-2020.');
  const scratch = createScratchFolder('what-if');
  try {
    const folder = flags.out === undefined ? scratch.folder : createFolder(flags.out);
    const protection = { inputs, force: flags.force };
    assertReplaceable({ ...protection, file: path.join(folder, ANSWER_FILE), earlier: EARLIER_ANSWER });
    const request = { model, change: flags.fix ? ('fix' as const) : own, system, trials };
    const input = identifyInput(inputs, model);
    const saved = await runInterruptibly((signal) =>
      computeWhatIf(request, { folder, protection, input, signal, progress: createProgressReporter() }),
    );
    if (saved === undefined) {
      printNotice(`Interrupted.${flags.out === undefined ? '' : ' Run the same command again to resume.'}`);
      return 1;
    }
    const { reuse } = saved;
    const result = { ...saved.result, summary: [...new Set([...saved.result.summary, ...notes])] };
    if (system === undefined) save?.(saved);
    writeAnswer(folder, result);
    if (flags.json) printJson<'what-if'>({ ...result, ...(reuse && { reuse }) });
    else printWithHints(formatWhatIf(result, flags.details === true));
    if (reuse !== undefined) printNotice(describeReuse(reuse));
    if (flags.out !== undefined)
      printProgress(`Saved the experiment, its trials and the answer in ${folder}.`);
    return 0;
  } finally {
    scratch.remove();
  }
}

function showStoredAnswer(folder: string | undefined, flags: WhatIfFlags): number {
  if (folder === undefined)
    throw new UsageError(
      'what-if needs an input: server logs, a trace, a scenario, or the folder of a stored answer.',
    );
  const question = QUESTION_FLAGS.find((name) => flags[name] !== undefined);
  if (question !== undefined)
    throw new UsageError(
      `--${question} cannot change a stored answer. Remove it, or give the input and another folder with --out.`,
    );
  const stored = readAnswer(folder);
  if (stored === undefined)
    throw new UsageError(
      `${folder} has no readable ${ANSWER_FILE}. To compute an answer, give the input too.`,
    );
  const { result, names } = stored;
  if (flags.json) printJson<'what-if'>(result);
  else printWithHints(formatWhatIf(result, flags.details === true));
  const warning = describeCorrections(result);
  // The text of the answer has this warning already.
  if (flags.json && warning !== undefined) printWarning(warning);
  const input = names ? formatList(names) : 'an input that the folder does not record';
  printNotice(`This is the stored answer for ${input}. No trial ran.`);
  return 0;
}

function reportFailure(error: unknown, { json }: WhatIfFlags): number {
  if (error instanceof UnknownIncidentError)
    throw new UsageError(`--incident: ${error.message} Choose a listed number, or omit --incident.`);
  if (error instanceof InvalidTimersError) throw new UsageError(`--timers: ${error.message}`);
  if (error instanceof InvalidChangeError || error instanceof ResultsFileError)
    throw new UsageError(error.message, { cause: error });
  if (!(error instanceof NoModelError)) throw error;
  if (json) printJson<'what-if'>({ reason: error.message, baseline: null, changes: [] });
  else print(`The lab cannot say what would have helped. ${error.message}`);
  return 1;
}

function readChange({ option, rule, nodes, profile, protocol }: WhatIfFlags): ClusterChange | undefined {
  if ((option ?? rule ?? nodes ?? profile ?? protocol) === undefined) return undefined;
  return {
    options: readOptionFlags({ option, rule }),
    nodes: parseOptional('--nodes', nodes, NODES_MIN, NODES_MAX),
    profile: profile && parseChoiceFlag('--profile', listProfileNames(), profile),
    protocol: parseProtocolFlag(protocol),
  };
}

function parseOptional(flag: string, text: string | undefined, min: number, max: number): number | undefined {
  return text === undefined ? undefined : parseIntegerFlag(flag, text, min, max);
}

function createFolder(given: string): string {
  try {
    mkdirSync(given, { recursive: true });
    return path.resolve(given);
  } catch (error) {
    throw new UsageError(
      `--out: cannot create ${given} (${getErrorMessage(error)}). Choose another folder.`,
      {
        cause: error,
      },
    );
  }
}
