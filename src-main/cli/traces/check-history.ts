/** `quorum-lab check-history`: checks whether a recorded history is linearizable. */
import { MalformedCallError, UnsupportedCallError } from '../../checks/histories/history-call.ts';
import { InitialValueError, type ModelOptions } from '../../checks/histories/interpret.ts';
import {
  checkHistoryLinearizability,
  type HistoryCheckResult,
} from '../../checks/histories/check-history.ts';
import { openHistory, type HistoryFormat } from '../../checks/histories/read-history.ts';
import { DEFAULT_SEARCH_LIMITS } from '../../checks/judge/judge.ts';
import { withPlainHistory } from '../../formats/history/compressed-history.ts';
import { createLineError } from '../../formats/files/json-line.ts';
import { ExchangeError } from '../../formats/files/exchange-error.ts';
import { formatDuration, formatEventTimestamp } from '../../text/time-format.ts';
import { pluralizePlain } from '../../text/words.ts';
import { readModelFlags } from './model-flags.ts';
import { withPipedInputs } from './piped-inputs.ts';
import { print, printJson, printProgress, UsageError, parseIntegerFlag, printNotice } from '../output.ts';

interface Flags {
  format?: HistoryFormat;
  model: string;
  initial?: string;
  seconds: string;
  json?: true;
}

export async function checkHistory(
  named: string,
  { format, model, initial, seconds, json }: Flags,
): Promise<number> {
  const msMax = parseIntegerFlag('--seconds', seconds, 1, 86_400) * 1_000;
  const asked = readModelFlags({ model, initial });
  const { calls, file, ...judged } = await withPipedInputs([named], ([input]) =>
    withPlainHistory(input?.file ?? named, async (plain, given) => {
      const result = await checkFile(plain, format, msMax, asked);
      return { ...result, file: input?.name ?? (plain === given ? result.file : given) };
    }),
  ).catch((error: unknown) => {
    throw error instanceof ExchangeError ? new UsageError(error.message, { cause: error }) : error;
  });
  const { verdict, keys, ms, reason, explanation, explanations, violatedKeys } = judged;
  if (json)
    printJson<'check-history'>({
      file,
      verdict,
      ...(judged.model === asked.model ? {} : { model: judged.model }),
      operations: calls,
      keys,
      ms,
      reason: reason ?? null,
      explanation,
      violatedKeys,
      explanations,
    });
  else {
    const by = judged.model === null ? '' : `, using the ${judged.model} model`;
    print(
      `${file}: ${verdict}, ${pluralizePlain(calls, 'operation')} on ${pluralizePlain(keys, 'key')} in ${formatDuration(ms * 1e6)}${by}`,
    );
    if (reason !== undefined) printNotice(`The verdict is unknown because ${reason}.`);
    if (explanation !== null) print(explanation.text);
    if (violatedKeys > 1)
      print(
        `${violatedKeys} keys are not linearizable. This one failed first; --json explains the first ${explanations.length}.`,
      );
  }
  return verdict === 'linearizable' ? 0 : 1;
}

async function checkFile(
  named: string,
  format: HistoryFormat | undefined,
  msMax: number,
  asked: ModelOptions,
): Promise<HistoryCheckResult & { readonly calls: number; readonly file: string }> {
  let file = named;
  let isTimed = false;
  try {
    const history = openHistory(named, format);
    ({ file, isTimed } = history);
    const { calls, taken } = history;
    if (taken !== undefined) printProgress(taken);
    const moment = (at: number): string => (isTimed ? formatEventTimestamp(at) : `line ${Math.floor(at)}`);
    const judged = await checkHistoryLinearizability(calls, asked, {
      limits: { ...DEFAULT_SEARCH_LIMITS, msMax },
      moment,
    });
    return { ...judged, calls: calls.length, file };
  } catch (error) {
    if (error instanceof InitialValueError) throw new UsageError(error.message, { cause: error });
    if (!(error instanceof UnsupportedCallError)) throw error;
    const line = error.call.line ?? 1;
    const remedy =
      error instanceof MalformedCallError
        ? 'A compare-and-set needs the expected value and the new value, such as [1 2].'
        : 'Remove --model, specify the model that was tested, or fix the line.';
    throw new UsageError(
      createLineError(
        file,
        line,
        error instanceof MalformedCallError ? error.message : `the operation ${error.message}`,
        remedy,
      ).message,
      { cause: error },
    );
  }
}
