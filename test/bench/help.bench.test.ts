import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { expect, it } from 'vitest';

const CLI = path.resolve(import.meta.dirname, '../../src-main/cli/main.ts');
const REPORT_CPU =
  'data:text/javascript,process.on("exit", () => console.error(JSON.stringify(process.cpuUsage())))';
const ROUNDS = 15;

/** Leaves out npm, which would add the same time to both commands and so lower their ratio. */
function measureCpuMs(flag: string): number {
  const { status, stderr } = spawnSync(process.execPath, ['--import', REPORT_CPU, CLI, flag], {
    encoding: 'utf8',
    // The test runner sets this variable, and a user's shell does not.
    env: { ...process.env, NODE_COMPILE_CACHE: undefined },
  });
  expect(status).toBe(0);
  const { user, system } = JSON.parse(stderr) as NodeJS.CpuUsage;
  return (user + system) / 1_000;
}

it('in a checkout, --help takes at most twice the CPU time of --version', () => {
  const rounds = Array.from({ length: ROUNDS }, () => ['--version', '--help'].map(measureCpuMs));
  const [version, help] = [0, 1].map(
    (column) => rounds.map((round) => round[column]).sort((a, b) => a - b)[(ROUNDS - 1) / 2],
  );
  console.log(`median CPU time: --version ${version.toFixed(0)} ms, --help ${help.toFixed(0)} ms`);
  expect(help / version).toBeLessThanOrEqual(2);
});
