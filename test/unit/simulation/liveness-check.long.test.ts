/** Each test breaks one thing that only the end of a run can notice. */
import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { KeyValueStore } from '../../../src-main/consensus/kv/store.ts';
import { BUG_FREE_RAFT_DECISION_LOGIC as RULES } from '../../../src-main/consensus/raft/rules.ts';
import { sendReply } from '../../../src-main/consensus/raft/state.ts';
import { PersistentStateMachineData } from '../../../src-main/simulation/engine/virtual-state-machine.ts';
import { parseSchedule } from '../../../src-main/simulation/schedule/read.ts';
import type { LivenessCheckPhase } from '../../../src-main/simulation/schedule/schedule.ts';
import {
  createFaultAction,
  eventsOf,
  MS,
  plainSchedule,
  runWithTrace,
  writer,
  type Plan,
} from './plain-schedule.ts';

afterEach(() => void vi.restoreAllMocks());

function run(plan: Plan = {}, rest: LivenessCheckPhase['rest'] = []) {
  const stable = {
    atNs: 1_000 * MS,
    rest,
    commitWithinNs: 3_000 * MS,
    settleWithinNs: 4_000 * MS,
    calmNs: 900 * MS,
    probeNs: 200 * MS,
  };
  const actions = [
    { atNs: 0, kind: 'operator', command: { kind: 'campaign', node: 'n1' } } as const,
    ...(plan.actions ?? []),
  ];
  return runWithTrace({
    ...plainSchedule({ clients: [writer('c1', 10)], untilMs: 600_000, ...plan, actions }),
    stable,
  });
}

/** Makes n3 send this many copies of each reply to AppendEntries. */
function repeatReplies(copies: number): void {
  vi.spyOn(RULES, 'sendAppendReply').mockImplementation((raft, message) => {
    for (let copy = 0; copy < (raft.id === 'n3' ? copies : 1); copy++) sendReply(raft, message);
  });
}

describe('the end of a schedule', () => {
  it.each([[[]], [['crash']], [['cut']]] as const)(
    'heals %j, restarts every node and commits again',
    (rest) => {
      const result = run({}, rest);
      expect(result.finding).toBeUndefined();
      const restarts = eventsOf(result, 'node-started').slice(-3);
      expect(restarts.map(({ source, incarnation }) => [source, incarnation > 1])).toEqual([
        ['n1', true],
        ['n2', true],
        ['n3', true],
      ]);
      const applied = eventsOf(result, 'apply').filter(({ atNs }) => atNs > restarts[2]!.atNs);
      expect(new Set(applied.map(({ source }) => source)).size).toBe(3);
    },
  );

  it('reports a node that does not catch up, although the others commit', () => {
    repeatReplies(0);
    expect(run().finding).toMatchObject({
      rule: 'liveness',
      text: expect.stringMatching(/^n3 made no progress .* every fault had healed$/),
    });
  });

  it('waits for a snapshot that takes longer than the time limit but keeps arriving', () => {
    const result = run({
      options: { snapshotEveryEntries: 5, snapshotKeepEntries: 0, snapshotChunkBytes: 1 },
      environment: { links: { delayNs: { min: 20 * MS, max: 20 * MS }, loss: 0, duplicate: 0, straggle: 0 } },
      actions: [createFaultAction(1, { type: 'kill', node: 'n3' })],
    });
    expect(result.finding).toBeUndefined();
    expect(eventsOf(result, 'restore')[0]!.atNs).toBeGreaterThan(6_000 * MS);
  });

  it('writes again if a leader without a no-op cannot know what its removed predecessor committed', () => {
    const text = readFileSync(new URL('leader-without-no-op.schedule.json', import.meta.url), 'utf8');
    const result = runWithTrace(parseSchedule(text));
    expect(result.finding).toBeUndefined();
    // The recovery has two probes instead of one, and the restart has the third.
    expect(eventsOf(result, 'complete').at(-1)).toMatchObject({ operation: 'probe3/1', outcome: 'ok' });
  });

  it('does not wait for a node that has lost its disk', () => {
    expect(
      run({ actions: [createFaultAction(500 * MS, { type: 'wiped-disk', node: 'n3' })] }).finding,
    ).toBeUndefined();
  });

  it('reports a link that never becomes idle', () => {
    repeatReplies(3);
    expect(run().finding).toMatchObject({
      rule: 'liveness',
      text: expect.stringMatching(/^the link n3>n1 still carried 18 messages/),
    });
  });

  it('stops at a flood of messages', () => {
    repeatReplies(10_000);
    const { finding } = run();
    expect(finding).toMatchObject({
      rule: 'liveness',
      text: expect.stringMatching(/^the messages multiply/),
    });
    expect(finding!.atNs).toBeLessThan(100 * MS);
  });

  it('reports a node that cannot start again', () => {
    vi.spyOn(PersistentStateMachineData.prototype, 'catchUp').mockImplementation(function (
      this: PersistentStateMachineData,
    ) {
      if (this.store.applied > 0) throw new Error('unreadable');
    });
    expect(run().finding).toMatchObject({ rule: 'replica-failed', text: 'n1: unreadable' });
  });

  it('reports state machines that differ in a way that no client has seen', () => {
    const stores: KeyValueStore[] = [];
    const { apply } = KeyValueStore.prototype;
    vi.spyOn(KeyValueStore.prototype, 'apply').mockImplementation(function (this: KeyValueStore, entry) {
      if (stores.length === 0) (this.pairs as Map<string, string>).set('stray', 'value');
      stores.push(this);
      return apply.call(this, entry);
    });
    expect(run().finding).toMatchObject({
      rule: 'state-machine-safety',
      text: expect.stringMatching(/their state machines differ$/),
    });
  });
});
