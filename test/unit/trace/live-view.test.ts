import { expect, it } from 'vitest';
import { LiveView } from '../../../src-main/trace/recorder/live-view.ts';

it('A live view counts an operation that is recorded after its stretch was shown', () => {
  const view = new LiveView('raft');
  const head = { source: 'load', incarnation: 1, seq: 1, step: 0 };
  const served = (operation: string, tookNs: number): void => {
    view.event({ ...head, atNs: 0, kind: 'invoke', operation, client: 'c1', call: 'get', key: 'k' });
    view.event({ ...head, atNs: tookNs, kind: 'complete', operation, outcome: 'ok', attempts: 1 });
  };
  expect(view.snapshot(1e9).operations[0]).toMatchObject({ invoked: 0, acknowledged: 0, maxMs: null });
  served('c1/1', 2e6);
  expect(view.snapshot(1e9).operations[0]).toMatchObject({ invoked: 1, acknowledged: 1, maxMs: 2 });
  served('c1/2', 7e6);
  expect(view.snapshot(1e9).operations[0]).toMatchObject({ invoked: 2, acknowledged: 2, maxMs: 7 });
});
