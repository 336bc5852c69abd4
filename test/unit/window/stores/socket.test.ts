import { beforeEach, describe, expect, it } from 'vitest';
import { SocketBridge } from '../../../../src-renderer/bridge/socket.ts';
import type { WebSocketLike } from '../../../../src-renderer/bridge/socket.ts';
import { RUN, snapshotAt } from '../fake-lab.ts';

class TestSocket implements WebSocketLike {
  readonly sent: Record<string, unknown>[] = [];
  onopen: (() => void) | null = null;
  onclose: (() => void) | null = null;
  onmessage: ((message: { data: unknown }) => void) | null = null;
  send(text: string): void {
    this.sent.push(JSON.parse(text) as Record<string, unknown>);
  }
  close(): void {
    this.onclose?.();
  }
  receive(message: object): void {
    this.onmessage?.({ data: JSON.stringify(message) });
  }
}

let sockets: TestSocket[];
let timers: { task: () => void; ms: number }[];
let frames: (() => void)[];
let bridge: SocketBridge;
let uploaded: unknown;
const last = (): TestSocket => sockets.at(-1) as TestSocket;

beforeEach(() => {
  sockets = [];
  timers = [];
  frames = [];
  bridge = new SocketBridge({
    openSocket: () => {
      sockets.push(new TestSocket());
      return last();
    },
    upload: () => Promise.resolve(uploaded),
    afterSnapshot: (task) => frames.push(task),
    later: (task, ms) => timers.push({ task, ms }),
  });
});

describe('the WebSocket bridge', () => {
  it('queues a call until it is connected', async () => {
    const answer = bridge.call('listRuns', {});
    last().onopen?.();
    expect(last().sent).toEqual([{ t: 'call', id: 1, method: 'listRuns', params: {} }]);
    last().receive({ t: 'answer', id: 1, value: { runs: [] } });
    expect(await answer).toEqual({ runs: [] });
  });

  it('rejects with the lab’s error message', async () => {
    last().onopen?.();
    const answer = bridge.call('stopRun', { runId: RUN });
    last().receive({ t: 'error', id: 1, message: 'This run is not live.' });
    await expect(answer).rejects.toThrow('This run is not live.');
  });

  it('fails calls in flight when the connection is lost, and reports the loss', async () => {
    last().onopen?.();
    const states: string[] = [];
    bridge.onConnection((state) => states.push(state));
    const answer = bridge.call('listRuns', {});
    last().close();
    await expect(answer).rejects.toThrow(/\bmay\b.*effect/);
    expect(states).toEqual(['lost']);
  });

  it('reconnects with backoff, and renews its subscriptions', () => {
    last().onopen?.();
    const seen: unknown[] = [];
    bridge.subscribe('live', { runId: RUN }, (snapshot) => seen.push(snapshot.atNs));
    last().close();
    expect(timers.map(({ ms }) => ms)).toEqual([250]);
    timers.shift()?.task();
    last().close();
    expect(timers.map(({ ms }) => ms)).toEqual([500]);
    timers.shift()?.task();
    last().onopen?.();
    expect(last().sent).toEqual([{ t: 'subscribe', id: 1, stream: 'live', params: { runId: RUN } }]);
    last().receive({ t: 'snapshot', id: 1, value: snapshotAt(5) });
    expect(seen).toEqual([5]);
    expect(bridge.connection).toBe('connected');
  });

  it('times out a call that waits too long for the connection', async () => {
    const answer = bridge.call('listRuns', {});
    timers.shift()?.task();
    await expect(answer).rejects.toThrow(/reach/);
    last().onopen?.();
    expect(last().sent).toEqual([]);
  });

  it('acknowledges a snapshot only when the window draws', () => {
    last().onopen?.();
    bridge.subscribe('live', { runId: RUN }, () => undefined);
    last().receive({ t: 'snapshot', id: 1, value: snapshotAt(5) });
    expect(last().sent).toHaveLength(1);
    frames.shift()?.();
    expect(last().sent.at(-1)).toEqual({ t: 'ack', id: 1 });
  });

  it('neither delivers nor acknowledges snapshots after unsubscribing', () => {
    last().onopen?.();
    const seen: unknown[] = [];
    const end = bridge.subscribe('live', { runId: RUN }, (snapshot) => seen.push(snapshot));
    end();
    expect(last().sent.at(-1)).toEqual({ t: 'unsubscribe', id: 1 });
    last().receive({ t: 'snapshot', id: 1, value: snapshotAt(5) });
    expect(seen).toEqual([]);
    expect(frames).toEqual([]);
  });

  it('forwards links and the end of a stream', () => {
    last().onopen?.();
    const heard: string[] = [];
    bridge.onOpenLink((link) => heard.push(link));
    bridge.subscribe(
      'live',
      { runId: RUN },
      () => undefined,
      (reason) => heard.push(reason),
    );
    last().receive({ t: 'link', link: `quorum-lab://run/${RUN}/cluster` });
    last().receive({ t: 'end', id: 1, reason: 'stopped' });
    expect(heard).toEqual([`quorum-lab://run/${RUN}/cluster`, 'stopped']);
  });

  it('reports the lab’s response to an uploaded file', async () => {
    const file = { name: 'a.qlab', size: 0, arrayBuffer: () => Promise.resolve(new ArrayBuffer(0)) };
    uploaded = { runId: RUN };
    expect(await bridge.openFile(file)).toEqual({ runId: RUN });
    uploaded = { error: 'a.qlab is not a trace.' };
    await expect(bridge.openFile(file)).rejects.toThrow('a.qlab is not a trace.');
    uploaded = 'nonsense';
    await expect(bridge.openFile(file)).rejects.toThrow('unexpected response');
    const large = { ...file, size: 600 * 2 ** 20 };
    await expect(bridge.openFile(large, large)).rejects.toThrow('more than 1024 MiB');
  });
});
