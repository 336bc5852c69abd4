import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { missingTools, skipIfMissing } from '../../runner/missing.ts';
import { runCliWith } from '../harness/run-cli.ts';
import { listFailures, RUN_MS_MAX, SCENARIO_MS_MAX, ScenarioFolder } from '../harness/scenario-folder.ts';
import { runWipedDiskReturns } from './wiped-disk.ts';

let folder: ScenarioFolder;
beforeEach(() => void (folder = new ScenarioFolder()));
afterEach(() => folder.remove());

describe('a wiped member that returns under its old name', { timeout: SCENARIO_MS_MAX }, () => {
  it('makes etcd lose exactly the writes that the lab reports', async (context) => {
    skipIfMissing(context, missingTools({ etcd: 'etcd-server' }));
    const { result, missing } = await runWipedDiskReturns('etcd', folder.path);
    expect(listFailures(result)).toEqual([]);
    expect(missing).toBeGreaterThan(0);
    expect(result.operations.lost).toBe(missing);
  });

  it('is refused by the lab’s own nodes, which lose nothing', async () => {
    const { result, missing } = await runWipedDiskReturns('lab', folder.path);
    expect(listFailures(result)).toEqual([]);
    expect({ missing, lost: result.operations.lost }).toEqual({ missing: 0, lost: 0 });
  });

  it('solves the exercise about it', async (context) => {
    skipIfMissing(context, missingTools({ etcd: 'etcd-server' }));
    const args = ['exercise', 'run', 'wiped-etcd-member', '--trace', folder.trace(), '--json'];
    const { stdout } = await runCliWith({ timeout: RUN_MS_MAX }, ...args);
    expect(JSON.parse(stdout)).toMatchObject({ failure: null, solved: true, questions: [{ truth: 3 }] });
  });
});
