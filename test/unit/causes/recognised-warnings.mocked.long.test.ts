/** Plants each kind of warning in a calm log, so that a kind is covered as soon as it is added. */
import { expect, it, vi } from 'vitest';
import { formatDiagnosis } from '../../../src-main/cli/traces/format-diagnosis.ts';
import { getNextCheck } from '../../../src-main/explain/causes/next-checks.ts';
import { getWarningCheck } from '../../../src-main/explain/causes/warning-checks.ts';
import { WARNING_WORDS } from '../../../src-main/trace/wording/describe-server-warning.ts';
import { diagnose } from '../../servers/causes/diagnose.ts';
import { zapLine } from '../server-logs/zap-lines.ts';

vi.mock('../../../src-main/server-logs/facts/log-system.ts', async (importOriginal) => {
  const original = await importOriginal();
  return {
    ...original,
    recognizeLine(line, ...rest) {
      if (line.message !== 'planted') return original.recognizeLine(line, ...rest);
      return {
        system: 'etcd',
        isIdentifying: true,
        facts: [{ kind: 'complaint', about: line.fields.about }],
      };
    },
  };
});

const KINDS = Object.keys(WARNING_WORDS);

it.each(KINDS)('a warning of the kind %s is never called unexplained', async (about) => {
  // One warning in passing, and errors that last until the log ends.
  for (const [level, seconds] of [
    ['warn', [300]],
    ['error', [400, 450, 500, 550, 599]],
  ]) {
    const { summary, info } = await diagnose({
      elm: [
        zapLine(0, 'info', 'starting an etcd server', { name: 'elm' }),
        zapLine(0.1, 'info', 'a1 became leader at term 4'),
        ...seconds.map((second) => zapLine(second, level, 'planted', { about })),
        zapLine(600, 'info', 'compacted'),
      ].join('\n'),
    });
    const { evidence, harmless, other } = summary.lineCounts;
    expect(evidence + harmless + other).toBe(seconds.length);
    expect(summary.otherWarnings.filter(({ explanation }) => !explanation)).toEqual([]);
    expect(summary.headline).not.toMatch(/no incident$/);
    expect(formatDiagnosis(summary, info, []).replaceAll(/\s+/g, ' ')).not.toMatch(
      /cannot explain|unexplained/,
    );
  }
});

it('has a check of its own for every warning that is more than a consequence', () => {
  const general = getNextCheck('unknown', 'etcd');
  expect(KINDS.filter((about) => getWarningCheck(about, 'etcd') === general).sort()).toEqual([
    'no-leader',
    'not-joined',
  ]);
});
