/**
 * `npm run campaign -- rules [SET…]`: tries to break each variant of `test/rules/SET.tsv` (default: `tuning` and
 * `held-out`) with the command line, and runs each short counterexample on real processes.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { getHarmKind } from '../../src-main/checks/model/harms.ts';
import { WATCHABLE_MESSAGES } from '../../src-main/lab/changed-rules/search-walks.ts';
import { root } from '../cluster/harness/run-cli.ts';
import { readVariants } from '../rules/variants.ts';

const REPORT_CPU = `data:text/javascript,process.on('exit', () => console.error('cpu', Object.values(process.cpuUsage()).reduce((a, b) => a + b) / 1e6))`;
const home = mkdtempSync(path.join(tmpdir(), 'rules-campaign-'));

function lab(...args: string[]) {
  const command = ['--import', REPORT_CPU, path.join(root, 'src-main/cli/main.ts'), ...args, '--json'];
  const { stdout, stderr } = spawnSync(process.execPath, command, {
    encoding: 'utf8',
    env: { ...process.env, QUORUM_LAB_HOME: home },
  });
  if (stdout === '') throw new Error(`${args.join(' ')} failed: ${stderr}`);
  return { json: JSON.parse(stdout), seconds: Number([...stderr.matchAll(/^cpu (\S+)$/gm)].at(-1)?.[1]) };
}

function repeatsOnProcesses({ scenario, kind }): boolean {
  const { findings } = lab('run', scenario).json;
  return findings.some(({ rule }) => getHarmKind(rule) === kind);
}

for (const set of process.argv.length > 2 ? process.argv.slice(2) : ['tuning', 'held-out']) {
  const results = readVariants(set).map((variant) => {
    const { json, seconds } = lab('simulate', '--protocol', variant.protocol, ...variant.flags);
    const { harm } = json;
    const isShort =
      harm?.steps.length > 0 && harm.format === 'scenario' && harm.messages <= WATCHABLE_MESSAGES;
    const isRepeated = isShort && repeatsOnProcesses(harm);
    // A held-out variant that survives is a measurement, whereas a false accusation is always wrong.
    const isMisjudged = variant.isSafe ? harm !== null : harm === null && set !== 'held-out';
    const isWrong = isMisjudged || isShort !== isRepeated;
    if (isWrong) process.exitCode = 1;
    const found = harm
      ? `${harm.kind} in ${harm.messages} messages${isRepeated ? ', also on processes' : ''}`
      : 'no harm';
    console.log(`${isWrong ? 'WRONG ' : ''}${variant.label}: ${found} (${seconds.toFixed(1)} s)`);
    return { ...variant, harm, seconds, isShort, isRepeated };
  });
  const [safe, unsafe] = [true, false].map((isSafe) => results.filter((one) => one.isSafe === isSafe));
  const count = (some, test): string => `${some.filter(test).length} of ${some.length}`;
  const listSeconds = (some): number[] => some.map(({ seconds }) => seconds).sort((a, b) => a - b);
  const untimed = unsafe.filter(({ rules }) => !('timeout' in rules));
  console.log(
    `${set}: broke ${count(unsafe, ({ harm }) => harm)} unsafe variants, ${count(untimed, ({ isShort }) => isShort)} without a timeout in a short run,` +
      ` and accused ${count(safe, ({ harm }) => harm)} safe ones. Real processes repeated ${count(
        results.filter(({ isShort }) => isShort),
        ({ isRepeated }) => isRepeated,
      )}.` +
      ` CPU time: median ${listSeconds(unsafe)
        .at(unsafe.length >> 1)
        ?.toFixed(1)} s if unsafe, at most ${listSeconds(safe).at(-1)?.toFixed(1)} s if safe.`,
  );
}
rmSync(home, { recursive: true, force: true });
