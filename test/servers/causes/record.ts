/** Runs one case on a real cluster, and stores the members' logs with the truth. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as wait } from 'node:timers/promises';
import { Cluster } from '../cluster.ts';
import type { Member, Program } from '../program.ts';
import { PROGRAMS } from '../programs.ts';
import { CASES, type Case } from './cases.ts';
import { Injector } from './injector.ts';
import type { Run } from './stored-runs.ts';
import type { Action } from './truth.ts';
import { WriteLoad } from './write-load.ts';

/** The time without faults before and after a case. */
const QUIET_MS = 6_000;
/** A longer stall of this thread is a network fault that the truth would not list. */
const STALL_MS_MAX = 400;
const MISCONFIGURED_MS = 25_000;

export interface Recording {
  readonly name: string;
  readonly program: string;
  readonly version: string;
  readonly case: string;
  readonly logsJson: boolean;
  /** Arguments of every member, which override those of the case. */
  readonly flags?: readonly string[];
  readonly size?: number;
  /** Postpones the case, so that repeated runs meet the leader's timers in different phases. */
  readonly delayMs?: number;
}

export async function recordRun(
  recording: Recording,
  program = PROGRAMS.find((one) => one.name === recording.program)!,
  plan = CASES[recording.case]!,
): Promise<Run> {
  const { name, version, logsJson } = recording;
  const args: Program['args'] = (member, all) => [
    ...program.args(member, all),
    ...(plan.args?.(member, program.name) ?? []),
    ...(recording.flags ?? []),
  ];
  const folder = mkdtempSync(path.join(tmpdir(), 'causes-'));
  const startedMs = Date.now();
  let cluster: Cluster | undefined;
  let load: WriteLoad | undefined;
  try {
    cluster = await Cluster.start({ ...program, args }, folder, logsJson, recording.size);
    load = new WriteLoad(program, cluster.members);
    const injector = new Injector(program, cluster, load);
    const delay = monitorEventLoopDelay();
    delay.enable();
    await runCase(plan, injector, recording.delayMs).finally(() => delay.disable());
    if (delay.max / 1e6 > STALL_MS_MAX)
      throw new Error(
        `The link proxy stalled for ${Math.round(delay.max / 1e6)} ms. The machine is too busy.`,
      );
    const endedMs = Date.now();
    const readLog = (member: Member): string =>
      readFileSync(Cluster.logOf(member), 'utf8').replaceAll(folder, `/var/lib/${program.name}`);
    const logs = Object.fromEntries(cluster.members.map((member) => [member.name, readLog(member)]));
    const misconfigurations = (plan.misconfigured ?? []).map((member): Action => ({
      type: 'misconfigure',
      member,
      fromMs: startedMs,
      toMs: endedMs,
    }));
    const truth = structuredClone({
      system: program.name,
      version,
      case: recording.case,
      members: cluster.members.map((member) => ({
        name: member.name,
        id: program.readId(member, logs[member.name]!),
        host: member.host,
      })),
      startedMs,
      endedMs,
      actions: [...misconfigurations, ...injector.actions].toSorted((a, b) => a.fromMs - b.fromMs),
      lifetimes: cluster.lifetimes,
      leaders: cluster.reported,
      writes: load.acknowledged,
    });
    return { name, truth, logs };
  } finally {
    load?.stop();
    await cluster?.end();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function runCase(plan: Case, injector: Injector, delayMs = 0): Promise<void> {
  const { cluster, load } = injector;
  if (plan.inject === undefined) return wait(MISCONFIGURED_MS);
  await load.served(cluster.members);
  await wait(QUIET_MS + delayMs);
  const leader = await cluster.agreed();
  const [first, second] = cluster.members.filter((member) => member !== leader);
  await plan.inject(injector, { leader, followers: [first!, second!] });
  if (plan.staysBroken === true) return;
  await load.served(cluster.members);
  await wait(QUIET_MS);
  // A member that returns may force another election.
  await load.served(cluster.members);
}
