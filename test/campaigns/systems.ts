/**
 * `npm run campaign -- systems SYSTEM[=FILE]… [--rounds N] [--only TEXT]`: runs the campaign in
 * `cluster/systems/real-systems.campaign.test.ts` on each named system, N times over (default: 1). FILE is the program to use
 * instead of the one on the PATH, so one call can cover several versions: `etcd etcd=/opt/etcd-3.5/etcd consul nomad`.
 * `--only` selects the tests whose name contains TEXT. Exits with 0 if everything passed.
 */
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { EXHAUSTIVE_RUN } from '../runner/scripts.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { rounds: { type: 'string', default: '1' }, only: { type: 'string', default: '' } },
});

/** The test files of each system. */
const TESTS: Readonly<Record<string, readonly string[]>> = {
  etcd: ['real-systems'],
  consul: ['hashicorp', 'real-systems'],
  nomad: ['hashicorp', 'nomad', 'real-systems'],
};

const failed = (positionals.length > 0 ? positionals : ['etcd', 'consul', 'nomad']).filter((named) => {
  const [system = '', file] = named.split('=');
  const tests = (TESTS[system] ?? [system]).map((name) => `test/cluster/systems/${name}.campaign.test.ts`);
  const { status } = spawnSync(process.execPath, [...EXHAUSTIVE_RUN, ...tests], {
    cwd: path.resolve(import.meta.dirname, '../..'),
    stdio: 'inherit',
    env: {
      ...process.env,
      ...(file === undefined ? {} : { [`QUORUM_LAB_${system.toUpperCase()}`]: path.resolve(file) }),
      QUORUM_LAB_CAMPAIGN_SYSTEM: system,
      QUORUM_LAB_CAMPAIGN_ONLY: values.only,
      QUORUM_LAB_ROUNDS: values.rounds,
      QUORUM_LAB_MAY_SKIP: 'nothing',
    },
  });
  return status !== 0;
});
console.log(failed.length === 0 ? 'campaign passed' : `campaign FAILED: ${failed.join(', ')}`);
process.exitCode = failed.length === 0 ? 0 : 1;
