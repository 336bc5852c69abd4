/** `quorum-lab check-history`: checks whether a recorded history is linearizable. */
import { Option, type Command } from 'commander';
import { Malformed, Unfit } from '../checks/histories/history-call.ts';
import { NoBeginning, type Interpretation } from '../checks/histories/interpret.ts';
import { judgeCalls, type JudgedHistory } from '../checks/histories/judge-history.ts';
import { HISTORY_FORMATS, openHistory, type HistoryFormat } from '../checks/histories/read-history.ts';
import { JUDGE_LIMITS } from '../checks/judge/judge.ts';
import { refused } from '../trace/exchange/json-line.ts';
import { ExchangeRefused } from '../trace/exchange/output-file.ts';
import { formatDuration, formatEventTimestamp } from '../trace/model/time-format.ts';
import { INITIAL_OPTION, interpretationOf, modelOption } from './model-flags.ts';
import { print, printJson, progress, UsageError, wholeNumber } from './output.ts';

interface Flags {
  format?: HistoryFormat;
  model: string;
  initial?: string;
  seconds: string;
  json?: true;
}

export function addCheckHistory(program: Command, finish: (exit: number) => void): void {
  program
    .command('check-history <file>')
    .description('Check whether a recorded history of client operations is linearizable.')
    .addOption(
      new Option('--format <format>', 'file format (default: detected from the contents)').choices(
        HISTORY_FORMATS,
      ),
    )
    .addOption(modelOption())
    .option(...INITIAL_OPTION)
    .option('--seconds <n>', 'time limit, after which the verdict is unknown', '60')
    .option('--json', 'print one JSON object')
    .action(async (file: string, flags: Flags) => finish(await checkHistory(file, flags)));
}

async function checkHistory(
  named: string,
  { format, model, initial, seconds, json }: Flags,
): Promise<number> {
  const msMax = wholeNumber('--seconds', seconds, 1, 86_400) * 1_000;
  const asked = interpretationOf({ model, initial });
  const { calls, file, ...judged } = await judgeFile(named, format, msMax, asked);
  const { verdict, keys, ms, reason, explanation } = judged;
  if (json)
    printJson({
      file,
      verdict,
      ...(judged.model === asked.model ? {} : { model: judged.model }),
      operations: calls,
      keys,
      ms,
      reason: reason ?? null,
      explanation,
    });
  else {
    const by = judged.model === null ? '' : `, using the ${judged.model} model`;
    print(`${file}: ${verdict}, ${calls} operations on ${keys} keys in ${formatDuration(ms * 1e6)}${by}`);
    if (reason !== undefined) progress(`The verdict is unknown because ${reason}.`);
    if (explanation !== null) print(explanation.text);
  }
  return verdict === 'linearizable' ? 0 : 1;
}

async function judgeFile(
  named: string,
  format: HistoryFormat | undefined,
  msMax: number,
  asked: Interpretation,
): Promise<JudgedHistory & { readonly calls: number; readonly file: string }> {
  let file = named;
  let isTimed = false;
  try {
    const history = openHistory(named, format);
    ({ file, isTimed } = history);
    const { calls, taken } = history;
    if (taken !== undefined) progress(taken);
    const moment = (at: number): string => (isTimed ? formatEventTimestamp(at) : `line ${Math.floor(at)}`);
    const judged = await judgeCalls(calls, asked, { limits: { ...JUDGE_LIMITS, msMax }, moment });
    return { ...judged, calls: calls.length, file };
  } catch (error) {
    if (error instanceof ExchangeRefused || error instanceof NoBeginning) throw new UsageError(error.message);
    if (!(error instanceof Unfit)) throw error;
    const line = error.call.line ?? 1;
    const remedy =
      error instanceof Malformed
        ? 'Write the expected value and the new value, such as [1 2].'
        : 'Remove --model, specify the model that was tested, or fix the line.';
    throw new UsageError(
      refused(
        file,
        line,
        error instanceof Malformed ? error.message : `the operation ${error.message}`,
        remedy,
      ).message,
    );
  }
}
