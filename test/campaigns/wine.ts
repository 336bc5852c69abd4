/**
 * `npm run campaign -- wine`: installs, builds, tests and uses a clone of the last commit with Windows Node under Wine 10 (`wine64` of Debian 13, on x64).
 * This exercises the Windows code paths of the lab, Node and SQLite. Wine is not Windows, so a pass does not prove that the lab works there.
 */
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import type { CleanupResult } from '../../src-main/api/storage.ts';
import type { TraceCheckResult } from '../../src-main/checks/model/verdict.ts';
import type { FinishedStage } from '../../src-main/lab/programs/run-stages.ts';
import { getErrorMessage } from '../../src-main/runtime/error-message.ts';
import type { ScenarioResult } from '../../src-main/scenarios/evaluate-scenario.ts';
import { openDatabase } from '../../src-main/trace/sqlite.ts';
import { writeRaftNode } from '../cluster/stages/stage-trial.ts';
import { reportCheck, until } from '../installed/machine.ts';
import { CLI, WindowsClone } from '../package/windows-clone.ts';
import { inWine } from '../package/wine.ts';

const ENDLESS_PAUSE = `format: quorum-lab/scenario
version: 1
title: An endless pause
cluster: { nodes: 3, profile: etcd }
steps:
  - pause: leader
  - { after: 600s, end: run }
`;

const POWER_LOSS = `format: quorum-lab/scenario
version: 1
title: A power loss
cluster: { nodes: 3, profile: raft-paper }
workload: { clients: 2, perSecond: 100 }
steps:
  - wait: { operations: 50 }
  - powerLoss: { node: n1, kept: 0.5 }
    as: off
  - wait: n1 is down
  - heal: off
  - wait: everybody is caught up
  - copyDisk: n3
  - stop: n3
  - restart: n3
  - wait: everybody is caught up
  - end: run
expect:
  - acknowledgedWritesLost: 0
  - noFinding: true
`;

async function installAndBuild(lab: WindowsClone): Promise<void> {
  console.log(`npm ci: ${(await lab.install()).trim()}`);
  await lab.succeed('src-main/desktop/launcher/build.ts');
  await lab.succeed('src-main/desktop/packaging/package.ts', '--help');
  console.log('The build passed, and the packaging script loads.');
}

async function runQuickTests(lab: WindowsClone): Promise<void> {
  for (const stage of ['types', 'lint', 'unit', 'cluster']) {
    const { code, stdout, stderr } = await lab.run('test/run.ts', '--suites=short,long', stage);
    if (code !== 0) console.log(stdout, stderr);
    reportCheck(`npm test: ${stdout.split('\n').findLast((line) => line.startsWith(stage))}`, code === 0);
  }
}

async function saveFromTwoLabs(lab: WindowsClone): Promise<void> {
  await lab.succeed('test/run.ts', 'test/unit/lab/documents/two-labs.slow.test.ts');
  console.log('The test of two labs that save one file passed.');
}

async function recordAndCheck(lab: WindowsClone): Promise<void> {
  const run = await lab.json<ScenarioResult>('run', 'leader-crash', '--trace', 'crash.qlab');
  const { operations, elections, trace } = run;
  reportCheck(
    `run leader-crash: ${elections.length} elections, ${operations.acknowledged} operations acknowledged, ${operations.lost} lost`,
    run.ok &&
      elections.length >= 2 &&
      operations.acknowledged > 0 &&
      operations.lost === 0 &&
      trace.complete &&
      trace.gaps === 0,
  );
  const isClean = ({ rules, linearizability }: TraceCheckResult): boolean =>
    rules.every(({ verdict }) => verdict === 'holds') && linearizability.verdict === 'linearizable';
  const check = await lab.json<TraceCheckResult>('check', 'crash.qlab');
  reportCheck(`check: ${check.rules.length} rules hold, and the history is linearizable`, isClean(check));

  const exported = await lab.json<{ events: number }>(
    'trace',
    'export',
    'crash.qlab',
    '--format',
    'ndjson',
    '--out',
    'crash.ndjson',
  );
  const imported = await lab.json<{ events: number }>(
    'trace',
    'import',
    'crash.ndjson',
    '--out',
    'imported.qlab',
  );
  reportCheck(
    `trace import: ${imported.events} of ${exported.events} exported events, and the new trace passes the check`,
    imported.events === exported.events &&
      isClean(await lab.json<TraceCheckResult>('check', 'imported.qlab')),
  );
}

async function simulateAndSolve(lab: WindowsClone): Promise<void> {
  const { schedules, violations } = await lab.json<{ schedules: number; violations: unknown[] }>(
    'simulate',
    '--schedules',
    '50',
  );
  reportCheck(
    `simulate: ${schedules} schedules, ${violations.length} violations`,
    schedules === 50 && violations.length === 0,
  );
  const { solved } = await lab.json<{ solved: boolean }>('exercise', 'run', 'see-an-election');
  reportCheck('exercise run see-an-election: solved on real processes', solved);
}

async function pauseLeaders(lab: WindowsClone): Promise<void> {
  const { ok, elections } = await lab.json<ScenarioResult>('run', 'paused-reads', '--system', 'lab');
  reportCheck(
    `run paused-reads: ${elections.length} elections while the leaders were paused in turn`,
    ok && elections.length > 3,
  );
}

async function passStages(lab: WindowsClone): Promise<void> {
  const program = path.basename(writeRaftNode(lab.folder));
  const { stages } = await lab.json<{ stages: FinishedStage[] }>(
    'test',
    '--stages',
    '--bin',
    'node',
    program,
  );
  const weakened = stages.filter(({ notices }) => notices?.some(({ about }) => about === 'no-pauses'));
  const names = weakened.map(({ name }) => name).join(' and ');
  reportCheck(
    `test --stages: a correct Raft passes ${stages.length} stages, ${names} without pauses`,
    stages.every(({ ok }) => ok) && names === 'remembers and storm',
  );
}

async function freeSpace(lab: WindowsClone): Promise<void> {
  const { deleted, kept } = await lab.json<CleanupResult>('runs', '--free', '--older-than', '0', '--yes');
  reportCheck(
    `runs --free: ${deleted.length} deleted, ${kept.length} kept`,
    deleted.length > 0 && kept.length === 0,
  );
}

async function losePower(lab: WindowsClone): Promise<void> {
  writeFileSync(lab.path('power-loss.yaml'), POWER_LOSS);
  const { ok } = await lab.json<ScenarioResult>('run', 'power-loss.yaml', '--trace', 'power-loss.qlab');
  const trace = openDatabase(lab.path('power-loss.qlab'), { readonly: true });
  try {
    const reasons = trace
      .prepare(
        "SELECT body ->> 'reason' FROM event WHERE kind = 'process-exited' AND body ->> 'node' = 'n1' ORDER BY at_ns",
      )
      .pluck()
      .all()
      .join(', ');
    reportCheck(
      `a power loss is recorded as a kill, not a crash: n1 was ${reasons}`,
      ok && reasons === 'killed, stopped',
    );
  } finally {
    trace.close();
  }
}

/**
 * On Windows the lab has no reaper (the helper process that kills its children), so the children must detect
 * on their own that the lab has died.
 */
async function killTheLab(lab: WindowsClone): Promise<void> {
  writeFileSync(lab.path('pause.yaml'), ENDLESS_PAUSE);
  const child = lab.start(CLI, 'run', 'pause.yaml');
  await until('a second leader', () => /is the leader.*is the leader/s.test(lab.read('stderr')));
  const running = lab.processes.length;
  child.kill('SIGKILL');
  await lab.allExited('run pause.yaml');
  reportCheck(
    `no command left a process behind, nor did a lab that was killed with ${running} processes, one of them paused`,
    running > 4,
  );
}

await inWine(async (wine) => {
  const lab = await WindowsClone.create(wine);
  await installAndBuild(lab);
  const parts = [
    runQuickTests,
    saveFromTwoLabs,
    recordAndCheck,
    simulateAndSolve,
    pauseLeaders,
    losePower,
    passStages,
    freeSpace,
    killTheLab,
  ];
  for (const part of parts)
    await part(lab).catch((error: unknown) => reportCheck(getErrorMessage(error), false));
});
