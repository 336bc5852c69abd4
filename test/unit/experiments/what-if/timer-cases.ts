/** Inputs for which it is known which timers What if must print. */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { writeScenario } from './models.ts';

interface TimerCase {
  /** Without `scenario`, this is a folder in `tuned-logs`, which has logs of a real etcd 3.4. */
  readonly name: string;
  readonly scenario?: string;
  /** The only timers that may be printed, even if every change helps. */
  readonly flags: string | null;
}

const SLOW =
  'nodes: 3, profile: etcd, options: { heartbeatMs: 500, electionTimeoutMs: { min: 5000, max: 10000 } }';
const DISTANT = `${SLOW}, zones: { nodes: { a: 1, b: 1, c: 1 }, roundTrips: { a: { b: 80ms, c: 150ms }, b: { c: 200ms } }, clients: a }`;
const CONSUL = 'nodes: 3, profile: consul';

const crash = (cluster: string, fault = 'say: No fault'): string =>
  writeScenario(`{ at: 2s, ${fault} }, { at: 20s, kill: leader }, { at: 40s, say: Over }`, cluster);
const etcd = (heartbeatMs: number, timeoutMs: number): string =>
  `--heartbeat-interval=${heartbeatMs} --election-timeout=${timeoutMs}`;

export const TIMER_CASES: readonly TimerCase[] = [
  { name: 'distant', scenario: crash(DISTANT), flags: etcd(200, 2_000) },
  { name: 'break', scenario: crash(SLOW, 'isolate: leader, for: 3800ms'), flags: null },
  { name: 'pause', scenario: crash(SLOW, 'pause: leader, for: 3800ms'), flags: null },
  { name: 'clog', scenario: crash(SLOW, 'clog: { on: all }, for: 3800ms'), flags: null },
  { name: 'brief-break', scenario: crash(SLOW, 'isolate: leader, for: 1500ms'), flags: etcd(100, 1_700) },
  { name: 'break-above-timeout', scenario: crash(SLOW, 'isolate: leader, for: 7s'), flags: etcd(100, 8_000) },
  { name: 'long-break', scenario: crash(SLOW, 'isolate: leader, for: 15s'), flags: null },
  {
    name: 'lasting-partition',
    scenario: writeScenario('{ isolate: leader }', SLOW),
    flags: etcd(100, 1_000),
  },
  { name: 'consul', scenario: crash(CONSUL), flags: 'performance {\n  raft_multiplier = 1\n}' },
  { name: 'consul-break', scenario: crash(CONSUL, 'isolate: leader, for: 1s'), flags: null },
  // The timers are 250 and 2,500 ms.
  { name: 'crash', flags: etcd(100, 1_000) },
  // The timers are 500 and 5,000 ms, and the leader survives a break of 3.8 s.
  { name: 'break-then-crash', flags: null },
];

/** Returns the path to give to `what-if`. A scenario is written to `folder`. */
export function writeTimerCase(folder: string, { name, scenario }: TimerCase): string {
  if (scenario === undefined) return path.join(import.meta.dirname, 'tuned-logs', name);
  const file = path.join(folder, `${name}.yaml`);
  mkdirSync(folder, { recursive: true });
  writeFileSync(file, scenario);
  return file;
}
