/** Follows a forced new cluster through the commands: its verdict, the diagnosis, an export and a fork. */
import { afterAll, describe, expect, it } from 'vitest';
import type { ScenarioResult } from '../../../src-main/scenarios/evaluate-scenario.ts';
import { readForcedChanges } from '../../../src-main/trace/forced-changes.ts';
import { readEventsOfKinds } from '../../../src-main/trace/reader/rows.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { callCli } from '../../support/call-cli.ts';
import {
  findLostWrites,
  writeRecoveryScenario,
  type Recovery,
} from '../../unit/scenarios/recovery/lost-quorum.ts';
import { ScenarioFolder } from '../harness/scenario-folder.ts';

const folder = new ScenarioFolder();
afterAll(() => folder.remove());

const options = { snapshotEveryEntries: 10, snapshotKeepEntries: 2 };
const SIMULATED = ['--engine', 'simulation'];

/** Runs a recovery, and checks its verdict against the logs. Returns the number of lost writes. */
async function runAndCompare(name: string, recovery: Recovery, flags: string[]): Promise<number> {
  const { result } = await folder.run(
    folder.write(`${name}.yaml`, writeRecoveryScenario(recovery)),
    flags,
    name,
  );
  const trace = openDatabase(folder.trace(name), { readonly: true });
  const events = [
    ...readEventsOfKinds(trace, new Set(['append', 'commit', 'role', 'invoke', 'complete'] as const)),
  ];
  trace.close();
  const lost = findLostWrites(events).length;
  expect(result).toMatchObject({ failure: null, operations: { lost, underReplicated: 0 } });
  expect(listBrokenRules(result)).toEqual(lost === 0 ? [] : ['acknowledged-never-lost']);
  expect(result.findings).toHaveLength(Math.min(lost, 1));
  return lost;
}

function listBrokenRules({ rules }: ScenarioResult): string[] {
  return rules.filter(({ verdict }) => verdict !== 'holds').map(({ id }) => id);
}

describe('a forced new cluster', () => {
  it('loses nothing with the right survivor', async () => {
    expect(await runAndCompare('right', { survivor: 'n2', isQuiet: true, options }, SIMULATED)).toBe(0);
  });

  it('can be forked onto real processes after the change', async () => {
    expect(await runAndCompare('wrong', { survivor: 'n1', options }, SIMULATED)).toBeGreaterThan(0);
    const trace = openDatabase(folder.trace('wrong'), { readonly: true });
    const [forced] = readForcedChanges(trace);
    trace.close();
    // At this time, the new cluster has committed fewer entries than the old one.
    const at = `${Math.ceil(forced!.atNs / 1e6) + 10}ms`;
    const flags = [
      '--at',
      at,
      '--engine',
      'process',
      '--for',
      '1s',
      '--trace',
      folder.trace('fork'),
      '--json',
    ];
    const { code, stdout } = await callCli('fork', folder.trace('wrong'), ...flags);
    expect([code, JSON.parse(stdout)]).toMatchObject([0, { nodes: 1, findings: [] }]);
  });

  it('reports the lost writes on real processes, and in an exported copy', async () => {
    const lost = await runAndCompare('real', { survivor: 'n1', options }, []);
    expect(lost).toBeGreaterThan(0);
    const diagnosis = await callCli('diagnose', folder.trace('real'));
    expect(diagnosis.stdout).toContain(`Forcing n1 to form a new cluster lost ${lost} acknowledged write`);
    // The table wraps its cells at places that depend on the timing of the run.
    const json = await callCli('diagnose', folder.trace('real'), '--json');
    expect(json.stdout).toContain('an operator forced n1 to form a new cluster');
    const file = `${folder.path}/real.ndjson`;
    await callCli('trace', 'export', folder.trace('real'), '--format', 'ndjson', '--out', file);
    await callCli('trace', 'import', file, '--out', folder.trace('copy'));
    const { code, stdout } = await callCli('check', folder.trace('copy'));
    expect([code, stdout.replace(/\s+/g, ' ')]).toEqual([
      1,
      expect.stringContaining(`that choice lost ${lost} `),
    ]);
  });
});
