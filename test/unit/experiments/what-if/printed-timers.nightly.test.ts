/** Checks which timers are printed for scenarios and for the logs of real servers. */
import { afterAll, expect, it } from 'vitest';
import { formatWhatIf } from '../../../../src-main/cli/experiments/format-what-if.ts';
import { modelInputs } from '../../../../src-main/cli/experiments/what-if-inputs.ts';
import { KEPT_RUNS, readRuns, writeLogs } from '../../../servers/causes/stored-runs.ts';
import { ExchangeFolder } from '../../exchange/exchange-helpers.ts';
import { answer } from './known-trials.ts';
import { TIMER_CASES, writeTimerCase } from './timer-cases.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

it.each(TIMER_CASES)('prints $flags for $name', async (one) => {
  const { model } = await modelInputs([writeTimerCase(folder.file('cases'), one)], { format: 'auto' }, {});
  const result = await answer(
    { ...model, scenarios: model.scenarios.slice(0, 1), observed: null },
    { 'shorter-timeout': 0, 'longer-timeout': 0 },
  );
  expect(result.changes.flatMap(({ flags }) => flags ?? [])).toEqual(one.flags === null ? [] : [one.flags]);
  expect(formatWhatIf(result, true).text).toContain(
    one.flags?.replaceAll('\n', '\n    ') ?? 'Helps, not recommended',
  );
  if (one.flags === null) expect(result.find('shorter-timeout')?.isWithinLimits).toBe(false);
});

it.each([
  ['consul-1.7-json-disruptive-member', [null]],
  ['etcd-3.4-text-partition-leader', [null]],
  ['etcd-3.4-text-rolling-restart', []],
  ['nomad-1.11-json-kill-leader', []],
  ['vault-2.0-json-seal-leader', []],
])('tells a break of the network from a node that is down in %s', async (name, breaksMs) => {
  const files = writeLogs(folder.file(name), readRuns(`${KEPT_RUNS}/${name}`)[0]!.logs);
  expect((await modelInputs(files, { format: 'auto' }, {})).model.delays.breaksMs).toEqual(breaksMs);
});
