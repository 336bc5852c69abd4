import { expect, it } from 'vitest';
import { LiveActivityTracker } from '../../../../src-main/trace/recorder/live-view.ts';
import { createTrackedMessage } from '../../../../src-main/trace/recorder/tracked-message.ts';

const head = { source: 'load', incarnation: 1, seq: 1, step: 0 };

it('A live view counts an operation that is recorded after its time range was shown', () => {
  const view = new LiveActivityTracker('raft');
  const served = (operation: string, tookNs: number): void => {
    view.event({ ...head, atNs: 0, kind: 'invoke', operation, client: 'c1', call: 'get', key: 'k' });
    view.event({ ...head, atNs: tookNs, kind: 'complete', operation, outcome: 'ok', attempts: 1 });
  };
  expect(view.snapshot(1e9, 1e9).operations[0]).toMatchObject({ invoked: 0, acknowledged: 0, maxMs: null });
  served('c1/1', 2e6);
  expect(view.snapshot(1e9, 1e9).operations[0]).toMatchObject({ invoked: 1, acknowledged: 1, maxMs: 2 });
  served('c1/2', 7e6);
  expect(view.snapshot(1e9, 1e9).operations[0]).toMatchObject({ invoked: 2, acknowledged: 2, maxMs: 7 });
});

/**
 * Creates a view in which, for two seconds, n2 receives a message from n1 and an operation is acknowledged
 * every 10 ms.
 */
function steadyView(): LiveActivityTracker {
  const view = new LiveActivityTracker('raft');
  for (let atNs = 0; atNs < 2e9; atNs += 1e7) {
    const message = { message: 'n1/1/1', from: 'n1', type: 'AppendEntries', term: 1 };
    view.event({ ...head, source: 'n2', atNs, kind: 'deliver', ...message });
    view.event({ ...head, atNs, kind: 'complete', operation: `c1/${atNs}`, outcome: 'ok', attempts: 1 });
  }
  return view;
}

it.for([1.5e9, 1.55e9, 1.99e9])(
  'A live view reports the rate of a link over a whole second, at %d ns',
  (atNs) => {
    expect(steadyView().snapshot(atNs, atNs).links).toEqual([{ from: 'n1', to: 'n2', perSecond: 100 }]);
  },
);

it('A live view lets rates fall while nothing is recorded', () => {
  const view = steadyView();
  const rates = (reachedNs: number) => {
    const { links, operations } = view.snapshot(1.99e9, reachedNs);
    return [links[0]?.perSecond, operations.at(-2)?.acknowledged];
  };
  expect(rates(2e9)).toEqual([100, 25]);
  expect(rates(2.5e9)).toEqual([50, 0]);
  expect(rates(3e9)).toEqual([0, 0]);
});

/** Sends a message on `link` at `atMs`, as the recorder reports it. */
function send(view: LiveActivityTracker, link: string, type: string, atMs: number, entries = 0): void {
  const [sender = '', receiver = ''] = link.split('>');
  const known = { sender, receiver, type, entries, sentNs: atMs * 1e6 };
  view.message({ ...createTrackedMessage(`${link} ${atMs}`), ...known });
}

it('A live view samples one heartbeat per link and second, with its reply, and every kind of vote request', () => {
  const view = new LiveActivityTracker('raft');
  for (let atMs = 0; atMs < 2_000; atMs += 50) {
    send(view, 'n1>n2', 'AppendEntries', atMs);
    send(view, 'n2>n1', 'AppendEntriesReply', atMs + 1);
  }
  send(view, 'n2>n3', 'PreVote', 1_990);
  send(view, 'n2>n3', 'RequestVote', 1_991);
  expect(view.snapshot(2e9, 2e9).traffic.messages.map(({ id }) => id)).toEqual([
    'n1>n2 0',
    'n2>n1 1',
    'n1>n2 1000',
    'n2>n1 1001',
    'n2>n3 1990',
    'n2>n3 1991',
  ]);
});

it('A live view samples the workload, but keeps every operation from the console', () => {
  const view = new LiveActivityTracker('raft');
  for (let atMs = 0; atMs < 2_400; atMs++) {
    const client = atMs === 700 ? 'console' : `c${atMs % 3}`;
    const [atNs, operation] = [atMs * 1e6, `${client}/${atMs}`];
    view.event({ ...head, atNs, kind: 'invoke', operation, client, call: 'put', key: 'k', value: 'v' });
    view.event({ ...head, source: 'n2', atNs, kind: 'request', operation });
    if (atMs < 2_000)
      view.event({ ...head, atNs, kind: 'complete', operation, outcome: 'ok', node: 'n1', attempts: 2 });
  }
  expect(view.snapshot(2.4e9, 2.4e9).traffic.operations).toMatchObject([
    { id: 'c0/0', node: 'n1', outcome: 'ok' },
    { id: 'console/700' },
    { id: 'c0/2001', node: 'n2', outcome: 'open' },
  ]);
});
