/** Breaks real clusters whose timers are not the defaults, and checks what `what-if` says about parts of their logs. */
import { setTimeout as wait } from 'node:timers/promises';
import type { WhatIfResult } from '../../../src-main/experiments/model/what-if.ts';
import { etcd } from '../etcd.ts';
import { versionOf } from '../programs.ts';
import { createVault } from '../vault.ts';
import type { Case } from './cases.ts';
import { readLines, toLogs } from './log-lines.ts';
import { recordRun } from './record.ts';
import type { Run } from './stored-runs.ts';

/** etcd is slower than its defaults and Vault is faster, so advice from the defaults would point the wrong way. */
const CLUSTERS = [
  {
    program: etcd,
    timers: '300ms/3s',
    timeoutMs: 3_000,
    flags: ['--heartbeat-interval=300', '--election-timeout=3000'],
  },
  { program: createVault(2), timers: '2', timeoutMs: 2_000, flags: [] },
];
const DOWN_MS = 25_000;
const CASES: Readonly<Record<string, Case>> = {
  'kill-leader': { inject: (to, { leader }) => to.kill(leader, DOWN_MS) },
  'member-stays-down': {
    staysBroken: true,
    async inject(to, { leader, followers: [first, second] }) {
      await Promise.all([to.kill(first, DOWN_MS), to.cluster.crash(second)]);
      await to.load.served([leader, first]);
      await wait(5_000);
    },
  },
};

export async function* recordTunedRuns(): AsyncGenerator<Run> {
  for (const { program, flags } of CLUSTERS)
    for (const [name, plan] of Object.entries(CASES)) {
      const recording = {
        program: program.name,
        version: versionOf(program)!,
        case: name,
        logsJson: true,
        flags,
      };
      yield await recordRun({ ...recording, name: `${program.name}-${name}` }, program, plan);
    }
}

/** @param ask Returns a `reason` in place of the answer if there is no model. */
export function checkTunedRun(
  run: Run,
  ask: (run: Run, ...flags: string[]) => WhatIfResult & { reason?: string },
): boolean {
  const { truth, logs } = run;
  const { timers, timeoutMs } = CLUSTERS.find(({ program }) => program.name === truth.system)!;
  // The excerpt also lacks the line in which a restarted member states its timers.
  const excerpt = toLogs(
    readLines(logs).filter(
      ({ fromMs, text }) =>
        fromMs > truth.actions[0]!.fromMs - 3_000 && !/election-timeout|creating Raft/.test(text),
    ),
  );
  const views = [
    { name: 'whole', logs, flags: [], needsTimers: true },
    { name: 'excerpt-with-timers', logs: excerpt, flags: ['--timers', timers], needsTimers: true },
    { name: 'excerpt', logs: excerpt, flags: [], needsTimers: false },
    ...Object.entries(logs).map(([name, log]) => ({
      name,
      logs: { [name]: log },
      flags: [],
      needsTimers: false,
    })),
  ];
  const outcomes = views.map((view) => {
    const name = `${run.name}-${view.name}`;
    const { headline, reason, inputs, changes, modelAgrees } = ask(
      { name, truth, logs: view.logs },
      '--trials',
      '10',
      ...view.flags,
    );
    const { certainty, min = 0, max = Infinity } = inputs?.electionTimeoutMs ?? {};
    const printed = changes.filter(({ flags }) => flags !== null);
    const isWrongWay = printed.some((change) => {
      const [, ms, multiplier] = /election-timeout=(\d+)|multiplier = (\d+)/.exec(change.flags!) ?? [];
      const direction = Math.sign(Number(ms ?? 1_000 * Number(multiplier)) - timeoutMs) || 0;
      return direction !== ({ 'longer-timeout': 1, 'shorter-timeout': -1 }[change.name] ?? 0);
    });
    const holds =
      !isWrongWay &&
      (inputs?.size.value ?? truth.members.length) === truth.members.length &&
      (certainty === 'assumed' || (min <= timeoutMs && timeoutMs <= max)) &&
      (!view.needsTimers || (certainty === 'known' && modelAgrees !== false));
    const timeout = inputs ? ` [${certainty}: ${min} to ${max} ms]` : '';
    console.log(
      `${holds ? 'ok ' : 'NOT'} ${name}${timeout}: ${reason ?? headline}`,
      ...printed.map(({ flags }) => flags),
    );
    return holds;
  });
  return outcomes.every(Boolean);
}
