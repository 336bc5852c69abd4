/** Checks a history file both directly and as an imported trace. */
import { expect } from 'vitest';
import type { ModelOptions } from '../../../../src-main/checks/histories/interpret.ts';
import { checkHistoryLinearizability } from '../../../../src-main/checks/histories/check-history.ts';
import { readHistory } from '../../../../src-main/checks/histories/read-history.ts';
import { DEFAULT_SEARCH_LIMITS } from '../../../../src-main/checks/judge/judge.ts';
import { checkTrace } from '../../../../src-main/checks/trace/check-trace.ts';
import type { ExchangeFolder } from '../../exchange/exchange-helpers.ts';

export interface HistoryResult {
  readonly verdict: string;
  readonly model: string | null;
  readonly reason: string | null;
  /** The operations that contradict each other. */
  readonly few: readonly string[];
  readonly missingInitial: string | undefined;
}

/**
 * Checks a history file or folder and the trace imported from it, and asserts that both give the same result.
 */
export async function checkFileAndTrace(
  folder: ExchangeFolder,
  file: string,
  asked: ModelOptions = {},
): Promise<HistoryResult> {
  const judging = { limits: DEFAULT_SEARCH_LIMITS, moment: String };
  const ofFile = await checkHistoryLinearizability(readHistory(file), asked, judging);
  const { out } = await folder.imported(file);
  const { linearizability: ofTrace } = await checkTrace(out, { asked });
  const told = ({ verdict, model, reason, explanation }: typeof ofFile | typeof ofTrace): HistoryResult => ({
    verdict,
    model,
    reason: reason?.replace(/^(?:line \d+|c\d+\/\d+) /, '') ?? null,
    few: explanation?.contradiction.map((operation) => operation.text) ?? [],
    missingInitial: explanation?.missingInitial,
  });
  expect(told(ofTrace)).toEqual(told(ofFile));
  return told(ofFile);
}
