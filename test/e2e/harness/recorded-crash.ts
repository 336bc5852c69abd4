/**
 * Records the built-in leader-crash scenario, once for all test files that need it. The suite simulates it, so that
 * its tests always see the same trace. The exhaustive campaign uses real processes.
 */
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { promisify } from 'node:util';
import { inject } from 'vitest';
import { loadBuiltInScenario } from '../../../src-main/scenarios/scenario.ts';
import { withRateLimit } from '../../cluster/harness/scenario-folder.ts';
import { sized } from '../../support/full-size.ts';
import './provided.ts';

const root = path.resolve(import.meta.dirname, '../../..');
export const cli = path.join(root, 'out/main/cli.js');
const LOOK_MS = 200;
/**
 * The client rate in operations per second. It is high enough that the Timeline cannot draw every message,
 * but a higher rate would slow down every window that opens the trace.
 */
const PER_SECOND = 150;

/**
 * Returns the path of the finished trace, which callers must not modify. The first caller records it, and the
 * others wait.
 */
export async function recordedCrash(seed: number): Promise<string> {
  const folder = path.join(inject('shared'), `crash-${seed}`);
  const trace = path.join(folder, 'crash.qlab');
  while (!existsSync(trace)) {
    if (isMine(folder)) await record(folder, trace, seed);
    else await wait(LOOK_MS);
  }
  return trace;
}

async function record(folder: string, trace: string, seed: number): Promise<void> {
  const unfinished = path.join(folder, 'unfinished.qlab');
  const scenario = path.join(folder, 'leader-crash.yaml');
  writeFileSync(scenario, withRateLimit(loadBuiltInScenario('leader-crash').text, PER_SECOND));
  const engine = sized('simulation', 'process');
  const flags = [
    'run',
    scenario,
    '--engine',
    engine,
    '--trace',
    unfinished,
    '--seed',
    String(seed),
    '--json',
  ];
  try {
    await promisify(execFile)(process.execPath, [cli, ...flags], { cwd: root });
  } catch (error) {
    // Exit code 1 means that the scenario's expectations were not met, which can happen on a busy machine and
    // does not matter here.
    if ((error as { code?: unknown }).code !== 1) {
      rmSync(folder, { recursive: true });
      throw error;
    }
  }
  renameSync(unfinished, trace);
}

function isMine(folder: string): boolean {
  try {
    mkdirSync(folder);
    return true;
  } catch {
    return false;
  }
}
