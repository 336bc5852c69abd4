/**
 * Tests repeating a run with another protocol. When the second run ends, the window compares the two, unless
 * the user has moved to another view.
 */
import { beforeEach, describe, expect, it } from 'vitest';
import type { RerunPlan } from '../../../src-main/api/index.ts';
import { useRerunStore } from '../../../src-renderer/features/runs/rerun-store.ts';
import { useNewRunNoticeStore } from '../../../src-renderer/features/runs/notices-store.ts';
import { useAnnouncer } from '../../../src-renderer/stores/announcer.ts';
import { useComparisonRunStore } from '../../../src-renderer/stores/other-run.ts';
import { useRunStore } from '../../../src-renderer/stores/run.ts';
import { useViewStore } from '../../../src-renderer/stores/view.ts';
import { openWindow, OTHER_RUN, RUN, settle, summary, type FakeLab } from './fake-lab.ts';
import { listFacts } from '../../support/facts.ts';

const LEFT_OUT = 'Options ignored because Paxos does not have them: preVote.';
const PLAN: RerunPlan = {
  protocol: 'paxos',
  profile: 'etcd',
  seed: 7,
  nodes: 3,
  simulated: false,
  notes: [LEFT_OUT],
};

let lab: FakeLab;
beforeEach(async () => {
  lab = openWindow().lab;
  lab.setRuns(summary());
  await useRunStore().open(RUN);
  lab.on('listProfiles', () => ({ profiles: [] }));
  lab.on('listScenarios', () => ({ scenarios: [] }));
  lab.on('planAgain', () => PLAN);
  lab.on('runAgain', () => {
    lab.setRuns(summary(), summary({ runId: OTHER_RUN, protocol: 'paxos', status: 'live' }));
    return { runId: OTHER_RUN, live: true, notes: PLAN.notes };
  });
});

/** Repeats the run with Paxos. */
async function runAgain(): Promise<ReturnType<typeof useRerunStore>> {
  const again = useRerunStore();
  again.begin();
  expect(again.draft?.cluster.protocol).toBe('raft');
  if (again.draft) again.draft.cluster.protocol = 'paxos';
  await settle();
  expect(again.plan).toEqual(PLAN);
  await again.start();
  await settle();
  return again;
}

async function secondEnds(): Promise<void> {
  lab.setRuns(summary(), summary({ runId: OTHER_RUN, protocol: 'paxos' }));
  await settle();
}

describe('running a run again', () => {
  it('uses the chosen protocol, and shows which options were ignored', async () => {
    await runAgain();
    expect(lab.calls.find(({ method }) => method === 'runAgain')?.params).toMatchObject({
      runId: RUN,
      protocol: 'paxos',
    });
    expect(useRunStore().runId).toBe(OTHER_RUN);
    expect(useNewRunNoticeStore().text).toBe(LEFT_OUT);
  });

  it('compares the two runs when the second has ended', async () => {
    await runAgain();
    await secondEnds();
    expect(useViewStore().name).toBe('compare');
    expect([useRunStore().runId, useComparisonRunStore().runId]).toEqual([RUN, OTHER_RUN]);
  });

  it('only offers the comparison if the user has moved to another view', async () => {
    const again = await runAgain();
    const view = useViewStore();
    view.show('home');
    await secondEnds();
    expect(view.name).toBe('home');
    expect(again.offered).toEqual({ first: RUN, second: OTHER_RUN });
    expect(listFacts(useAnnouncer().text)).toEqual(['“A run”']);
    if (again.offered) await again.show(again.offered);
    expect(view.name).toBe('compare');
    expect(again.offered).toBeNull();
  });

  it('does not start if the other protocol lacks a step of the run, and says why', async () => {
    lab.on('planAgain', () => {
      throw new Error('Paxos has no step "add".');
    });
    const again = useRerunStore();
    again.begin();
    await settle();
    expect(again.problem).toBe('Paxos has no step "add".');
    await again.start();
    expect(lab.calls.map(({ method }) => method)).not.toContain('runAgain');
  });
});

describe('a simulation whose dialog is closed', () => {
  let end: (outcome: 'simulated' | 'cancelled') => void;
  beforeEach(() => {
    lab.on('cancelAgain', () => ({}));
    lab.on('planAgain', () => ({ ...PLAN, simulated: true }));
    lab.on(
      'runAgain',
      () =>
        new Promise((resolve, reject) => {
          end = (outcome) => {
            if (outcome === 'cancelled') return reject(new Error('The simulation was cancelled.'));
            lab.setRuns(summary(), summary({ runId: OTHER_RUN, title: 'With Paxos', protocol: 'paxos' }));
            return resolve({ runId: OTHER_RUN, live: false, notes: [] });
          };
        }),
    );
  });

  /** Starts a simulation, closes its dialog while it runs, and opens the dialog again. */
  async function closed(): Promise<{ again: ReturnType<typeof useRerunStore>; over: Promise<void> }> {
    const again = useRerunStore();
    again.begin();
    await settle();
    const over = again.start();
    expect(again.busy).toBe(true);
    again.close();
    again.begin();
    await settle();
    expect(again.busy).toBe(false);
    return { again, over };
  }

  it('is cancelled, and reports nothing in a dialog that was opened later', async () => {
    const { again, over } = await closed();
    expect(lab.calls).toContainEqual({ method: 'cancelAgain', params: { runId: RUN } });
    end('cancelled');
    await over;
    expect(again).toMatchObject({ problem: null, offered: null, draft: { runId: RUN } });
  });

  it('is offered for comparison if it had just finished, without changing the view', async () => {
    const { again, over } = await closed();
    const view = useViewStore();
    const before = view.name;
    end('simulated');
    await over;
    expect(view.name).toBe(before);
    expect(again.draft).toMatchObject({ runId: RUN });
    expect(again.offered).toEqual({ first: RUN, second: OTHER_RUN });
    expect(listFacts(useAnnouncer().text)).toEqual(['“With Paxos”']);
  });
});
