import { beforeEach, describe, expect, it } from 'vitest';
import { useImportExportStore } from '../../../src-renderer/features/exchange/exchange-store.ts';
import { createShareCommands } from '../../../src-renderer/features/exchange/share-commands.ts';
import { useRunStore } from '../../../src-renderer/stores/run.ts';
import { useRunsStore } from '../../../src-renderer/stores/runs.ts';
import { openWindow, RUN, summary } from './fake-lab.ts';
import type { FakeLab } from './fake-lab.ts';

let lab: FakeLab;
beforeEach(() => ({ lab } = openWindow()));

const run = (protocol: string) => ({ runId: RUN, title: 'A run', protocol });

describe('exporting a run', () => {
  it('offers the formats that support its protocol', () => {
    const exchange = useImportExportStore();
    const offered = (): string[] => exchange.formats.map(({ format }) => format);
    exchange.open(run('raft'));
    expect(offered()).toContain('etcd-ndjson');
    exchange.format = 'etcd-ndjson';
    exchange.open(run('paxos'));
    expect(offered()).not.toContain('etcd-ndjson');
    expect(exchange.format).toBe('ndjson');
  });

  it('exports a replay page by default, for a time range if one is given', async () => {
    lab.on('exportReport', () => null);
    const exchange = useImportExportStore();
    exchange.open(run('raft'));
    await exchange.start();
    Object.assign(exchange.range, { isLimited: true, fromS: 1.5, toS: 4 });
    await exchange.start();
    const params = { runId: RUN, format: 'replay', redact: false, sections: [] };
    expect(lab.calls.slice(-2)).toEqual([
      { method: 'exportReport', params },
      { method: 'exportReport', params: { ...params, range: { fromNs: 1.5e9, toNs: 4e9 } } },
    ]);
  });

  it('exports a report of any run, with the chosen format and sections', async () => {
    lab.on('exportReport', () => null);
    const exchange = useImportExportStore();
    exchange.open(run('raft'), 'report');
    Object.assign(exchange.report, { format: 'markdown', sections: ['findings'] });
    await exchange.start();
    expect(lab.calls.at(-1)).toEqual({
      method: 'exportReport',
      params: { runId: RUN, format: 'markdown', redact: false, sections: ['findings'] },
    });
  });

  it('exports the trace file, and can show it in its folder', async () => {
    const answer = { name: 'a-run.qlab', bytes: 9, events: 3, download: null, shownAs: 'that-file' };
    lab.on('exportTrace', () => answer);
    lab.on('showExport', () => {
      throw new Error('The file is not there any more.');
    });
    const exchange = useImportExportStore();
    exchange.open(run('raft'));
    exchange.way = 'qlab';
    await exchange.start();
    expect(lab.calls).toContainEqual({
      method: 'exportTrace',
      params: { runId: RUN, format: 'qlab', redact: false },
    });
    expect(exchange.done).toContain('a-run.qlab');
    await exchange.show();
    expect(lab.calls.at(-1)).toEqual({ method: 'showExport', params: { shownAs: 'that-file' } });
    expect(exchange.error).toBe('The file is not there any more.');
  });
});

it.each([
  [{}, true, true],
  [{ system: { id: 'etcd' } }, true, true],
  [{ system: { id: 'program' } }, true, false],
  [{ gaps: 1 }, true, false],
  [{ profile: 'imported' }, false, false],
  [{ groups: {}, scenario: 'steps: []' }, true, false],
  [{ groups: {} }, false, false],
])('for a run with %j, offers a scenario (%s) and an exercise (%s)', async (changes, ...offered) => {
  lab.setRuns(summary());
  useRunsStore().profiles = [{ name: 'workshop' } as never];
  const opened = useRunStore();
  await opened.open(RUN);
  opened.info = { ...opened.info, ...changes } as never;
  const commands = createShareCommands().filter(({ id }) => /scenario|exercise/.test(id));
  expect(commands.map(({ when }) => when?.())).toEqual(offered);
});
