/** Follows a forced new cluster through the commands: its verdict, the diagnosis, an export and a fork. */
import { afterAll, describe, expect, it } from 'vitest';
import { loadIncidents } from '../../../src-main/explain/summary/load-incidents.ts';
import type { ScenarioResult } from '../../../src-main/scenarios/evaluate-scenario.ts';
import { readForcedChanges } from '../../../src-main/trace/forced-changes.ts';
import { withTraceQueries } from '../../../src-main/trace/reader/open.ts';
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

const unwrap = (text: string): string => text.replaceAll(/\s+/g, ' ');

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

/** Exports the trace of a run as text, imports it again, and checks the copy. */
async function checkExportedCopy(name: string, ...flags: string[]) {
  const [file, copy] = [`${folder.path}/${name}.ndjson`, folder.trace(`${name}-copy`)];
  await callCli('trace', 'export', folder.trace(name), '--format', 'ndjson', '--out', file);
  await callCli('trace', 'import', file, '--out', copy);
  return callCli('check', copy, ...flags);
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
      '--no-repeat',
      '--for',
      '1s',
      '--trace',
      folder.trace('fork'),
      '--json',
    ];
    const { code, stdout } = await callCli('fork', folder.trace('wrong'), ...flags);
    expect([code, JSON.parse(stdout)]).toMatchObject([0, { nodes: 1, findings: [] }]);
  });

  it('is named as the cause of the lost writes, in the diagnosis and in an exported copy', async () => {
    const lost = await runAndCompare('simulated', { survivor: 'n1', options }, SIMULATED);
    const writes = `${lost} acknowledged writes`;
    const diagnosis = await callCli('diagnose', folder.trace('simulated'));
    expect(diagnosis.stdout.split('\n')[0]).toBe(`Forcing n1 to form a new cluster lost ${writes}`);
    expect(unwrap(diagnosis.stdout)).toContain(
      'n3, n4 and n5 were killed, and an operator forced n1 to form a new cluster.',
    );
    const { code, stdout } = await checkExportedCopy('simulated');
    expect([code, unwrap(stdout)]).toEqual([
      1,
      expect.stringContaining(
        `The operator forced n1 to form a new cluster, and that choice lost ${writes}: `,
      ),
    ]);
  });

  it('reports the lost writes on real processes, and in an exported copy', async () => {
    const lost = await runAndCompare('real', { survivor: 'n1', options }, []);
    expect(lost).toBeGreaterThan(0);
    const diagnosis = await callCli('diagnose', folder.trace('real'), '--json');
    expect(JSON.parse(diagnosis.stdout)).toMatchObject({ lostWrites: lost });
    const { incidents } = await withTraceQueries(folder.trace('real'), { foreign: false }, loadIncidents);
    expect(incidents.flatMap(({ claims }) => claims)).toContainEqual(
      expect.objectContaining({ type: 'leader-elected', node: 'n1', forced: true }),
    );
    const { code, stdout } = await checkExportedCopy('real', '--json');
    expect(code).toBe(1);
    expect(JSON.parse(stdout).rules.flatMap(({ findings }) => findings)).toMatchObject([
      { forcedLoss: { node: 'n1', writes: lost, isLowerBound: false } },
    ]);
  });
});
