import { expect, it } from 'vitest';
import { parseTimes, runScript } from '../../runner/run-script.ts';

const run = (code) => runScript(['-e', code], { cwd: import.meta.dirname, output: 'pipe' });

it('returns the exit code and the output', async () => {
  expect(await run('console.error("a $b"); process.exitCode = 3')).toMatchObject({
    exitCode: 3,
    output: 'a $b\n',
  });
});

it.skipIf(process.platform === 'win32')("counts the CPU time of the script's children", async () => {
  const child = 'while (process.cpuUsage().user < 300_000);';
  const { cpuSeconds } = await run(`child_process.execFileSync(process.execPath, ['-e', '${child}'])`);
  expect(cpuSeconds).toBeGreaterThanOrEqual(0.29);
});

it.each([
  ['0m0.000000s 0m0.000000s\n2m1.500000s 0m3.000000s\n', 124.5],
  ['0m0,000s 0m0,000s\n0m1,250s 0m0,250s\n', 1.5],
  ['', undefined],
])('reads the times %j', (text, seconds) => {
  expect(parseTimes(text)).toBe(seconds);
});
