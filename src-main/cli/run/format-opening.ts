/** The sentences with which the results of `run` and `fork` open. */
import { haveChecksFoundAllWrites, NO_WRITE_LOST } from '../../explain/summary/opening/no-write-lost.ts';
import type { RunAccount } from '../../explain/summary/opening/load-run-account.ts';
import type { ScenarioResult } from '../../scenarios/evaluate-scenario.ts';

/** The fork of a fault schedule has no audit of the disks, and so has only its findings. */
type OpenedResult = Partial<Pick<ScenarioResult, 'groups' | 'operations' | 'rules'>> & {
  readonly findings: readonly unknown[];
};

/** Leaves out the sentences that the lines about ranges and findings would repeat. */
export function listOpeningSentences(account: RunAccount, result: OpenedResult): string[] {
  const { headline, outcome, alerts } = account;
  return [
    `${headline}.`,
    ...(result.groups === undefined ? [outcome, listFacts(account, result).join(' ')] : account.rangeFates),
    ...(result.findings.length === 0 ? alerts : []),
  ].filter(Boolean);
}

/** The audit of the disks, which the account does not know, has the last word on lost writes. */
function listFacts(
  { facts, noWriteLost }: RunAccount,
  { operations, rules = [] }: OpenedResult,
): readonly string[] {
  if (operations === undefined) return facts;
  const others = noWriteLost ? facts.slice(0, -1) : facts;
  return operations.lost === 0 && haveChecksFoundAllWrites(rules) ? [...others, NO_WRITE_LOST] : others;
}
