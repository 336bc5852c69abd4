import { toRunVerdict } from '../../src-main/checks/model/run-verdict.ts';
import type { RuleVerdict } from '../../src-main/checks/model/verdict.ts';
import { checkTrace } from '../../src-main/checks/trace/check-trace.ts';

export type Verdicts = Record<string, Pick<RuleVerdict, 'verdict' | 'violations'>>;

const checked = new Map<string, Promise<Verdicts>>();

/** Checks a trace, once per file, and returns the verdict of each rule, including `linearizability`. */
export function readVerdicts(file: string): Promise<Verdicts> {
  const verdicts =
    checked.get(file) ??
    checkTrace(file).then((check) =>
      Object.fromEntries(
        toRunVerdict(check).rules.map(({ id, verdict, violations }) => [id, { verdict, violations }]),
      ),
    );
  checked.set(file, verdicts);
  return verdicts;
}
