/**
 * `npm run campaign -- slurm`: submits experiments to a real single-node Slurm, with the command of the Linux packages.
 * It kills a shard, passes no environment, edits the file, watches the nodes' disks and cancels an array.
 *
 * Needs root and Debian's `slurm-wlm` and `iproute2`, and an Electron as for the package tests. By default Slurm listens on
 * all interfaces, so the campaign runs in its own network namespace, which has only loopback. Its own pid namespace
 * ends all daemons with it. The configuration, the state and the munge key are in a temporary folder.
 */
import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  watch,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { ensureBuilt } from '../../src-main/desktop/launcher/build.ts';
import { packLinuxApp } from '../../src-main/desktop/packaging/linux-app.ts';
import { stagePackageFiles } from '../../src-main/desktop/packaging/stage.ts';
import { findLocalDiskFolder } from '../../src-main/experiments/shards/local-disk.ts';
import type { SlurmSubmission } from '../../src-main/experiments/shards/slurm.ts';
import { provisionRuntime } from '../e2e/runtime/provision.ts';
import { electronForPackages } from '../package/electron.ts';
import { dumpResults } from '../support/dump-results.ts';

const ROOT = path.resolve(import.meta.dirname, '../..');
const EXPERIMENT = [
  'election-latency',
  '--trials',
  '24',
  '--quantiles',
  '50',
  '--only',
  'range=150-155,150-300,12-24',
];
const SMALL = `format: quorum-lab/experiment
version: 1
title: Small
scenario:
  cluster: { nodes: <nodes>, profile: raft-paper }
  steps: [{ after: 200ms, kill: leader }, { wait: leader elected }, { end: run }]
grid: { nodes: [3, 5] }
trials: 6
quantiles: [50]
measures: [election]
`;
const WAIT_MS = 600_000;

function run(program: string, ...args: string[]): string {
  return execFileSync(program, args, { encoding: 'utf8' }).trim();
}

async function waitUntil(what: string, holds: () => boolean): Promise<void> {
  console.log(`Waiting until ${what}`);
  const deadline = performance.now() + WAIT_MS;
  while (!holds()) {
    assert.ok(performance.now() < deadline, `Timed out waiting until ${what}`);
    await sleep(200);
  }
}

async function startSlurm(folder: string): Promise<void> {
  const at = (name: string): string => path.join(folder, name);
  run('hostname', 'localhost');
  run('ip', 'link', 'set', 'lo', 'up');
  // Slurm resolves names with AI_ADDRCONFIG, which fails if 127.0.0.1 is the only address.
  run('ip', 'address', 'add', '127.0.0.2/8', 'dev', 'lo');
  assert.equal(run('ip', '-oneline', 'link', 'show', 'up').split('\n').length, 1);
  // munged requires that everyone can reach its socket.
  chmodSync(folder, 0o755);
  for (const name of ['state', 'spool']) mkdirSync(at(name));
  writeFileSync(at('munge.key'), randomBytes(128), { mode: 0o600 });
  writeFileSync(
    at('slurm.conf'),
    `ClusterName=campaign
SlurmctldHost=localhost(127.0.0.1)
CommunicationParameters=NoCtldInAddrAny,NoInAddrAny
AuthInfo=socket=${at('munge.socket')}
StateSaveLocation=${at('state')}
SlurmdSpoolDir=${at('spool')}
SlurmctldPidFile=${at('slurmctld.pid')}
SlurmdPidFile=${at('slurmd.pid')}
SlurmctldLogFile=${at('slurmctld.log')}
SlurmdLogFile=${at('slurmd.log')}
MailProg=/bin/true
ProctrackType=proctrack/linuxproc
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
SchedulerParameters=batch_sched_delay=0,sched_interval=1
SlurmdParameters=config_overrides
NodeName=localhost NodeAddr=127.0.0.1 CPUs=2
PartitionName=main Nodes=localhost Default=YES State=UP
`,
  );
  process.env['SLURM_CONF'] = at('slurm.conf');
  const start = (program: string, ...args: string[]): void => {
    spawn(program, args, { stdio: 'ignore' })
      .on('exit', (code) => assert.fail(`${program} exited with ${code}`))
      .unref();
  };
  const files = ['key', 'log', 'pid', 'seed'].map((kind) => `--${kind}-file=${at(`munge.${kind}`)}`);
  start('munged', '--foreground', `--socket=${at('munge.socket')}`, ...files);
  await waitUntil('munge is up', () => existsSync(at('munge.socket')));
  start('slurmctld', '-D');
  start('slurmd', '-D');
  const listListeners = (): string[] => run('ss', '-Hlntu').split('\n');
  await waitUntil('Slurm listens', () => listListeners().length >= 2);
  console.log(listListeners().join('\n'));
  for (const line of listListeners()) assert.match(line.split(/\s+/)[4] ?? '', /^127\./);
  await waitUntil('the node is idle', () => run('sinfo', '--noheader', '--format=%T') === 'idle');
}

function submit(out: string, shards: number, ...args: string[]): SlurmSubmission {
  const all = ['experiment', ...args, '--submit', 'slurm', '--shards', String(shards), '--out', out];
  const submission = JSON.parse(run('quorum-lab', ...all, '--json')) as SlurmSubmission;
  console.log(`quorum-lab ${all.join(' ')}\n${JSON.stringify(submission)}`);
  return submission;
}

function drain(): Promise<void> {
  return waitUntil('the queue is empty', () => run('squeue', '--noheader') === '');
}

/** Keeps all jobs waiting during the action, and then waits until they have ended. */
async function withWaitingJobs(action: () => void): Promise<void> {
  run('scontrol', 'update', 'PartitionName=main', 'State=DOWN');
  action();
  run('scontrol', 'update', 'PartitionName=main', 'State=UP');
  await drain();
}

function readLog(out: string, name: string): string {
  const log = readFileSync(path.join(out, 'logs', `${name}.log`), 'utf8');
  console.log(log);
  return log;
}

async function checkKilledShard(): Promise<void> {
  const study = `it's a "$study" 100%j`;
  const submitStudy = (): SlurmSubmission => submit(study, 8, ...EXPERIMENT);
  const first = submitStudy();
  assert.deepEqual(first.submitted, [1, 2, 3, 4, 5, 6, 7, 8]);
  const second = submitStudy();
  assert.deepEqual([second.submitted, second.mergeJob], [[], first.mergeJob]);
  await waitUntil('shard 7 has started', () => existsSync(path.join(study, 'shards/7/results.db')));
  run('scancel', '--signal=KILL', '--full', `${first.arrayJob}_7`);
  await drain();
  assert.match(readLog(study, 'merge'), /(Incomplete|Missing): shard 7\/8/);

  assert.deepEqual(submitStudy().submitted, [7]);
  await drain();
  const last = submitStudy();
  assert.deepEqual([last.arrayJob, last.mergeJob], [null, null]);
  run('quorum-lab', 'experiment', ...EXPERIMENT, '--out', 'whole');
  assert.deepEqual(dumpResults(study), dumpResults('whole'));
}

async function checkStartWithoutEnvironment(): Promise<void> {
  submit('bare', 1, 'small.yaml');
  await drain();
  assert.deepEqual(dumpResults('bare'), dumpResults('small'));
}

async function checkEditedFile(): Promise<void> {
  writeFileSync('edited.yaml', SMALL);
  await withWaitingJobs(() => {
    submit('edited', 2, 'edited.yaml');
    writeFileSync('edited.yaml', SMALL.replace('[3, 5]', '[3, 7]'));
  });
  assert.deepEqual(dumpResults('edited'), dumpResults('small'));
}

async function checkLocalDisks(): Promise<void> {
  const created = new Set<string>();
  const watcher = watch(findLocalDiskFolder(['/tmp', '/var/tmp']) ?? '/tmp', (_, name) => {
    if (name?.startsWith('quorum-lab-disks-') === true) created.add(name);
  });
  submit('real', 2, 'small.yaml', '--engine', 'process');
  await drain();
  watcher.close();
  assert.match(readLog('real', 'shard-1'), /The nodes' disks are in /);
  assert.deepEqual([created.size, dumpResults('real').trial.length], [12, 12]);
}

async function checkCancelledArray(): Promise<void> {
  await withWaitingJobs(() => run('scancel', submit('cancelled', 2, 'small.yaml').arrayJob ?? ''));
  assert.match(readLog('cancelled', 'merge'), /Missing: shard 1\/2\nMissing: shard 2\/2\n.*Submit again/);
  assert.deepEqual(submit('cancelled', 2, 'small.yaml').submitted, [1, 2]);
  await drain();
  assert.deepEqual(dumpResults('cancelled'), dumpResults('small'));
}

async function runCampaign(folder: string): Promise<void> {
  process.env['QUORUM_LAB_HOME'] = path.join(folder, 'home');
  process.chdir(folder);
  await startSlurm(folder);
  await checkKilledShard();
  writeFileSync('small.yaml', SMALL);
  run('quorum-lab', 'experiment', 'small.yaml', '--out', 'small');
  process.env['SBATCH_EXPORT'] = 'NONE';
  await checkStartWithoutEnvironment();
  await checkEditedFile();
  await checkLocalDisks();
  await checkCancelledArray();
  console.log('campaign passed');
}

/** Builds the app of the `deb` and `tar` packages, and returns the folder that contains its command. */
async function buildApp(folder: string): Promise<string> {
  const runtime = await provisionRuntime(console.log);
  if (!runtime.available) throw new Error(runtime.reason);
  await ensureBuilt(ROOT, console.log);
  const staged = path.join(folder, 'stage');
  stagePackageFiles(ROOT, staged);
  return packLinuxApp(ROOT, staged, folder, await electronForPackages(runtime));
}

const [, , given] = process.argv;
if (given === undefined) {
  const folder = mkdtempSync(path.join(tmpdir(), 'slurm-campaign-'));
  process.env['PATH'] = `${await buildApp(folder)}:${process.env['PATH']}`;
  const namespaces = ['--net', '--uts', '--pid', '--mount-proc', '--kill-child'];
  const { status } = spawnSync('unshare', [...namespaces, process.execPath, import.meta.filename, folder], {
    stdio: 'inherit',
  });
  if (status === 0) rmSync(folder, { recursive: true });
  else console.log(`campaign FAILED: the logs are in ${folder}`);
  process.exitCode = status === 0 ? 0 : 1;
} else {
  assert.equal(process.pid, 1, 'Run this campaign without arguments.');
  await runCampaign(given);
}
