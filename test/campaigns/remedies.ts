/**
 * Breaks real etcd clusters, and checks that the commands of `diagnose --steps` work and change nothing. It then
 * repairs each cluster by etcd's procedure, after which the lab must print no steps.
 *
 * `npm run campaign -- remedies [CASE…]` runs the named cases of `test/servers/remedies/cases.ts`, or all of them. It
 * listens on loopback addresses, and needs Linux, `etcd`, `etcdctl` and `zsh`. The logs and the output of each case are
 * kept in `test/.results/remedies`. Exits with 1 if a case fails.
 */
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import path from 'node:path';
import { etcd } from '../servers/etcd.ts';
import { versionOf } from '../servers/programs.ts';
import { CASES } from '../servers/remedies/cases.ts';
import { runCase } from '../servers/remedies/run-case.ts';

const RESULTS = path.resolve(import.meta.dirname, '../.results/remedies');

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(CASES);
const unknown = names.find((name) => !Object.hasOwn(CASES, name));
const version = versionOf(etcd);

if (unknown !== undefined) {
  console.error(`Unknown case ${unknown}. Available cases: ${Object.keys(CASES).join(', ')}.`);
  process.exitCode = 2;
} else if (version === undefined || spawnSync('zsh', ['-fc', 'etcdctl version']).status !== 0) {
  console.error(
    'Put etcd, etcdctl and zsh on the PATH. On Debian, install etcd-server, etcd-client and zsh.',
  );
  process.exitCode = 2;
} else {
  console.log(`etcd ${version}`);
  for (const name of names) {
    const folder = path.join(RESULTS, version, name);
    rmSync(folder, { recursive: true, force: true });
    try {
      console.log(`ok  ${name}: ${await runCase(CASES[name]!, folder)}`);
    } catch (error) {
      console.log(`NOT ${name}: ${error instanceof Error ? error.message : String(error)}`);
      process.exitCode = 1;
    }
  }
  if (!process.exitCode) console.log('campaign passed');
}
