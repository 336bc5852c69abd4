/** The diagnosis of real logs must be useful even if the lab does not know the lines that state the cause. */
import { describe, expect, it, vi } from 'vitest';
import { formatDiagnosis } from '../../../src-main/cli/traces/format-diagnosis.ts';
import { diagnose } from '../../servers/causes/diagnose.ts';
import { KEPT_RUNS, readRuns } from '../../servers/causes/stored-runs.ts';

const forgotten = vi.hoisted(() => ({ pattern: undefined }));
vi.mock('../../../src-main/server-logs/facts/log-system.ts', async (importOriginal) => {
  const original = await importOriginal();
  return {
    ...original,
    recognizeLine: (line, ...rest) =>
      forgotten.pattern?.test(JSON.stringify(line)) ? undefined : original.recognizeLine(line, ...rest),
  };
});

/** The words that show the cause, by the end of a run's name. */
const SIGNS = {
  'disruptive-member': /i\/o timeout|newer term/,
  'partition-leader': /i\/o timeout/,
  'full-disk': /no space left/,
  'slow-disk-leader': /slow fdatasync/,
  quota: /no space|quota; raising|alarm raised/,
  'kill-leader': /connection refused/,
  'pause-leader': /heartbeat on time/,
  'wrong-token': /cluster ID mismatch/,
  'damaged-wal': /out of range/,
  'port-in-use': /address already in use/,
  'remove-leader': /permanently removed/,
  'out-of-memory': /out of memory/,
};
/** The marks of a warning or a graver line in these logs, written without the importer's parsers. */
const WARNING =
  /"@?level":"(?:warn|error|fatal|panic)"|\[(?:WARN|WARNING|ERROR)\]| [WEC] \| | WARN: |^raft\S+ \S+ tocommit|^==> (?:WARNING|Error)|^(?:panic|fatal error):|^Error /;

describe.each(readRuns(KEPT_RUNS))('$name', ({ name, logs }) => {
  const warnings = Object.values(logs).flatMap((log) => log.split('\n').filter((line) => WARNING.test(line)));
  const sign = Object.entries(SIGNS).find(([ending]) => name.endsWith(ending))?.[1];

  it('has each warning in exactly one list', async () => {
    forgotten.pattern = undefined;
    const { lineCounts, otherWarnings } = (await diagnose(logs)).summary;
    expect(lineCounts.evidence + lineCounts.harmless + lineCounts.other).toBe(warnings.length);
    if (/healthy|rolling-restart/.test(name)) expect(otherWarnings).toEqual([]);
  });

  if (warnings.some((line) => sign?.test(line)))
    it('shows the cause on the first screen without the rows that match it', async () => {
      forgotten.pattern = sign;
      const { summary, info } = await diagnose(logs);
      const screen = formatDiagnosis(summary, info, [])
        .split('\n')
        .slice(0, 40)
        .join(' ')
        .replace(/ +/g, ' ');
      expect(screen.split('Other errors and warnings:')[1]).toMatch(sign);
      expect(summary.headline).not.toMatch(/no (?:incident|outage)$/);
    });
});
