/**
 * `npm run campaign -- kills [ROUNDS [PART…]]`: stress tests that take too long for the suites. Runs the named
 * parts, or all of them, for ROUNDS rounds (default: 50).
 *
 * - `kills`: repeats the kill tests. `kills-together` kills the lab and the recorder together, for twice as
 *   many rounds.
 * - `failpoints`: crashes a node at each failpoint, 20 times per 50 rounds.
 * - `hostile`: opens 200 damaged or malicious traces, once.
 * - `power-loss`: simulates a power loss at 1,000 random byte offsets per 50 rounds.
 * - `commands`: interrupts long commands with Ctrl+C and SIGKILL, at ten points in time each per 50 rounds.
 * - `scenarios`: runs a leader crash at full speed 20 times, and each membership scenario five times.
 *
 * Exits with 0 if everything passed.
 */
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { EXHAUSTIVE_RUN } from '../runner/scripts.ts';
import { TEST_SEED } from '../support/seed.ts';

const root = path.resolve(import.meta.dirname, '../..');
const rounds = Number(process.argv[2] ?? '50');
const asked = process.argv.slice(3);

/** Runs a test file with the given number of rounds (repetitions), and returns true if it passed. */
function hold(file: string, times: number): boolean {
  const { status } = spawnSync(process.execPath, [...EXHAUSTIVE_RUN, file], {
    cwd: root,
    stdio: 'inherit',
    env: { ...process.env, QUORUM_LAB_ROUNDS: String(times) },
  });
  return status === 0;
}

/** Runs a scenario, prints its result, and returns true if it passed. */
function runScenario(name: string, run: number, runs: number): boolean {
  const args = ['run', name, '--seed', String(TEST_SEED + run), '--json'];
  const lab = spawnSync(process.execPath, [path.join(root, 'src-main/cli/main.ts'), ...args], {
    cwd: root,
    encoding: 'utf8',
  });
  const { ok, seed, elections, operations, trace } = JSON.parse(lab.stdout || '{"ok":false}') as {
    ok: boolean;
    seed?: number;
    elections?: { downtimeMs: number | null }[];
    operations?: { acknowledged: number; lost: number };
    trace?: { gaps: number; events: number };
  };
  const held = ok && lab.status === 0;
  console.log(
    `${name} ${run}/${runs}: ${held ? 'ok' : 'FAILED'} seed ${seed} acknowledged ${operations?.acknowledged} lost ${operations?.lost} gaps ${trace?.gaps} ` +
      `events ${trace?.events} downtime ${elections?.at(-1)?.downtimeMs?.toFixed(0)} ms${held ? '' : `\n${lab.stderr}`}`,
  );
  return held;
}

function runScenarios(): boolean {
  const times = { 'test/bench/busy-leader-crash.yaml': 20, membership: 5, 'membership-crashes': 5 };
  let failed = 0;
  for (const [name, runs] of Object.entries(times))
    for (let run = 1; run <= runs; run++) if (!runScenario(name, run, runs)) failed++;
  return failed === 0;
}

const parts: Readonly<Record<string, () => boolean>> = {
  kills: () => hold('test/cluster/crashes/kills.slow.test.ts', rounds),
  'kills-together': () => hold('test/cluster/crashes/killed-together.slow.test.ts', 2 * rounds),
  failpoints: () => hold('test/cluster/faults/failpoints.slow.test.ts', Math.ceil(rounds / 2.5)),
  hostile: () => hold('test/cluster/hostile/hostile.slow.test.ts', 1),
  'power-loss': () => hold('test/unit/node/power-loss.long.test.ts', 20 * rounds),
  commands: () => {
    const moments = String(Math.ceil(rounds / 5));
    const file = path.join(root, 'test/campaigns/ended-commands.ts');
    return spawnSync(process.execPath, [file, moments], { cwd: root, stdio: 'inherit' }).status === 0;
  },
  scenarios: runScenarios,
};

const unknown = asked.find((part) => !(part in parts));
if (unknown !== undefined) {
  console.error(`Unknown part "${unknown}". Available parts: ${Object.keys(parts).join(', ')}.`);
  process.exit(2);
}
const failed = Object.entries(parts)
  .filter(([part]) => asked.length === 0 || asked.includes(part))
  .filter(([, holds]) => !holds())
  .map(([part]) => part);
console.log(failed.length === 0 ? 'campaign passed' : `campaign FAILED: ${failed.join(', ')}`);
process.exitCode = failed.length === 0 ? 0 : 1;
