/** Tests what a fork says about the state that no disk holds. */
import { afterAll, expect, it } from 'vitest';
import { restoreDisksFromTrace } from '../../../../src-main/node/restore/restore.ts';
import { ExchangeFolder, withTrace } from '../../exchange/exchange-helpers.ts';
import { simulate } from '../../report/report-helpers.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

it('counts the client operations that were in flight', async () => {
  const put = (key: string) => ({ after: '10ms', put: { key, value: 1, node: 'leader', awaited: false } });
  const traceFile = await simulate(folder, {
    steps: [{ pause: 'followers' }, put('a'), put('b'), { after: '10ms', end: 'run' }],
  });
  const { operations } = withTrace(traceFile, (trace) =>
    trace.query('operations', { fromNs: 0, toNs: 1e12, limit: 2 }),
  );
  const [first, second] = operations.map(({ invokedNs }) => invokedNs);
  const describeOperations = (atNs: number): string[] => {
    const { restoration } = restoreDisksFromTrace({
      kind: 'restore',
      traceFile,
      atNs,
      folder: folder.file('disks'),
    });
    return restoration.notRestored.filter((sentence) => sentence.includes('client'));
  };
  expect([first - 1, first, second].map(describeOperations)).toEqual([
    [],
    [
      '1 client operation was in flight. No client is waiting for it any more, but an operation that is already in a log may still be committed.',
    ],
    [
      '2 client operations were in flight. No client is waiting for them any more, but an operation that is already in a log may still be committed.',
    ],
  ]);
});

it('names a time at which the nodes have started, if the fork is too early', async () => {
  const traceFile = await simulate(folder, { steps: [{ after: '10ms', end: 'run' }] });
  const restoreAt = (atNs: number) =>
    restoreDisksFromTrace({ kind: 'restore', traceFile, atNs, folder: folder.file('disks') });
  expect(() => restoreAt(0)).toThrow('at 0.000 s: it did not start until 0.001 s. Fork the run at that time');
  expect(() => restoreAt(1e6)).not.toThrow();
});
