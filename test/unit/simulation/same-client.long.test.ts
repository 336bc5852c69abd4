/**
 * Checks that the transport does not affect the outcome of an operation, because real and simulated clients
 * share one session implementation.
 */
import { expect, it } from 'vitest';
import type { ClientCall } from '../../../src-main/node/node-messages.ts';
import { startScriptedNodes } from '../node/scripted-tcp-nodes.ts';
import {
  ok,
  put,
  redirect,
  type CallResult,
  type Script,
  type SessionChanges,
} from '../node/scripted-answers.ts';
import { createVirtualNodes } from './scripted-virtual-nodes.ts';

interface Case {
  readonly what: string;
  /**
   * Creates the scripts of node replies. This is a factory because scripts have state, and each transport
   * needs fresh ones.
   */
  readonly scripts: () => Record<string, Script>;
  readonly session: SessionChanges;
  readonly ends: Partial<CallResult>;
  /**
   * A second acceptable outcome over real sockets, where an attempt may still be in flight when the operation
   * times out.
   */
  readonly orUnderWay?: Partial<CallResult>;
  readonly call?: ClientCall;
}

const uncertain = { outcome: 'uncertain', reason: 'leadership was lost' } as const;
const once: SessionChanges = { timeoutMs: 400 };
const again: SessionChanges = {
  timeoutMs: 2000,
  retries: true,
  patience: { min: 100, max: 100, first: 100 },
};

/** Responds to the first request with `one` and to later requests with `then`. */
function first(one: ReturnType<Script>, then: ReturnType<Script>): Script {
  let heard = 0;
  return () => (++heard === 1 ? one : then);
}

const cases: readonly Case[] = [
  {
    what: 'that is redirected',
    scripts: () => ({ n1: () => redirect('n2'), n2: () => ok(7) }),
    session: once,
    ends: { outcome: 'ok', node: 'n2', index: 7, attempts: 2 },
  },
  {
    what: 'that is rejected until it times out',
    scripts: () => ({ n1: () => redirect(null) }),
    session: once,
    ends: { outcome: 'fail', node: null, error: 'no leader within 400 ms (n1: null leads)' },
    orUnderWay: { outcome: 'unknown', node: 'n1' },
  },
  {
    what: 'with an uncertain reply and no retries',
    scripts: () => ({ n1: () => uncertain, n2: () => ok() }),
    session: once,
    ends: { outcome: 'unknown', node: 'n1', error: 'leadership was lost', attempts: 1 },
  },
  {
    what: 'with an uncertain reply and retries',
    scripts: () => ({ n1: first(uncertain, ok(5)) }),
    session: again,
    ends: { outcome: 'ok', node: 'n1', index: 5, attempts: 2 },
  },
  {
    what: 'with no reply and no retries',
    scripts: () => ({ n1: () => 'silence', n2: () => ok() }),
    session: once,
    ends: { outcome: 'unknown', node: 'n1', error: 'no reply from n1 within 400 ms', attempts: 1 },
  },
  {
    what: 'with no reply that is retried on another node',
    scripts: () => ({ n1: () => 'silence', n2: () => ok(3) }),
    session: again,
    ends: { outcome: 'ok', node: 'n2', index: 3, attempts: 2 },
  },
  {
    what: 'with no reply at first and rejections afterwards',
    scripts: () => ({ n1: first('silence', redirect(null)) }),
    session: { ...again, timeoutMs: 600 },
    ends: { outcome: 'unknown', node: 'n1' },
  },
  {
    what: 'to a node that crashes, with no retries,',
    scripts: () => ({ n1: () => 'death', n2: () => ok() }),
    session: once,
    ends: { outcome: 'unknown', node: 'n1', attempts: 1 },
  },
  {
    what: 'to a node that crashes, with retries,',
    scripts: () => ({ n1: () => 'death', n2: () => ok(4) }),
    session: again,
    ends: { outcome: 'ok', node: 'n2', index: 4, attempts: 2 },
  },
  {
    what: 'with a late reply and no retries',
    scripts: () => ({ n1: () => ({ ...ok(6), afterMs: 200 }), n2: () => ok() }),
    session: once,
    ends: { outcome: 'ok', node: 'n1', index: 6, attempts: 1 },
  },
  {
    what: 'with a late reply after retries on other nodes',
    scripts: () => ({ n1: first({ ...ok(6), afterMs: 300 }, 'silence'), n2: () => redirect(null) }),
    session: again,
    ends: { outcome: 'ok', node: 'n1', index: 6 },
  },
  {
    what: 'for a stale read that its node rejects',
    scripts: () => ({ n1: () => ({ outcome: 'refused', reason: 'it is busy' }), n2: () => ok() }),
    session: again,
    call: { call: 'get', key: 'lamp', stale: true },
    ends: { outcome: 'fail', node: null, error: 'it is busy', attempts: 1 },
  },
];

it.each(cases)(
  'a call $what has the same outcome over sockets and in virtual time',
  async ({ scripts, session, ends, orUnderWay = ends, call: what = put }) => {
    const real = await startScriptedNodes(scripts(), session);
    const ended = await real.call('c1/1', what, 'n1');
    expect(ended).toMatchObject(ended.outcome === orUnderWay.outcome ? orUnderWay : ends);
    const simulated = createVirtualNodes(scripts(), session);
    expect(simulated.call('c1/1', what, 'n1')).toMatchObject(ends);
    // The recorded `complete` event reports the same outcome.
    const recorded = simulated.events.filter(({ kind }) => kind === 'complete');
    expect(recorded).toHaveLength(1);
    expect(recorded[0]).toMatchObject({ operation: 'c1/1', outcome: ends.outcome });
    expect(real.recorder.of('complete')).toMatchObject([{ operation: 'c1/1', outcome: ended.outcome }]);
  },
);
