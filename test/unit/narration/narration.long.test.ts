/** Tests the sentence above the cluster on simulated runs. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { describeNarration } from '../../../src-main/explain/narration/describe-narration.ts';
import { parse } from 'yaml';
import type { TraceQueryFunction } from '../../../src-main/api/index.ts';
import {
  canNarrate,
  getNarrationKey,
  loadNarration,
} from '../../../src-main/explain/narration/load-narration.ts';
import { getHoldMs, READING_MS, SETTLING_MS } from '../../../src-main/explain/narration/pacing.ts';
import { describeRefusals } from '../../../src-main/explain/narration/refusals.ts';
import { queryScenario } from '../../outages/simulate-scenario.ts';
import { bothSides, narrateRun, type Moment } from './narrate-run.ts';

function readScenario(name: string): object {
  return parse(
    readFileSync(new URL(`../../../resources/scenarios/${name}.yaml`, import.meta.url), 'utf8'),
  ) as object;
}

/** Expects sentences in this order, and that the key of a live view changes whenever a text does. */
async function expectSentences(scenario: object, expected: readonly (string | RegExp)[]): Promise<Moment[]> {
  const moments = await queryScenario(scenario, 1, narrateRun);
  const texts = moments.map(({ text }) => text);
  let at = 0;
  for (const wanted of expected) {
    at = texts.findIndex(
      (text, index) => index >= at && (typeof wanted === 'string' ? text === wanted : wanted.test(text)),
    );
    expect(at, `${String(wanted)} in\n${[...new Set(texts)].join('\n')}`).toBeGreaterThanOrEqual(0);
  }
  for (const [index, { state, narration }] of moments.entries()) {
    const before = moments[index - 1];
    const goal = before?.narration.catchUp?.goal;
    if (before && state.clients === 0 && getNarrationKey(before.state, goal) === getNarrationKey(state, goal))
      expect(narration).toMatchObject({
        happenings: before.narration.happenings.map(({ text }) => ({ text })),
        pending: before.narration.pending && { text: before.narration.pending.text },
      });
  }
  return moments;
}

function findMoment(moments: readonly Moment[], pattern: RegExp): Moment['narration'] {
  const moment = moments.find(({ text }) => pattern.test(text));
  if (moment === undefined) throw new Error(`No sentence matches ${pattern}`);
  return moment.narration;
}

describe('the sentence above the cluster', () => {
  it('follows a write to each side of a partition in Raft', async () => {
    await expectSentences(bothSides('raft'), [
      'A partition cut n1 and n2 off from n3, n4 and n5. n1 is still the leader, but cannot reach a quorum.',
      /n(\d) timed out and asked for votes in term 3\. n\d and n\d voted for it\./,
      /^n1 lost its quorum, and (n\d) took over after [\d.]+ s\. \1 had timed out and won term 3 with votes from n\d and n\d\. n1 still acts as the leader of term 2\.$/,
      'n1 received lamp=red and stored it on two of five nodes. n1 cannot commit it without a quorum.',
      /^n\d committed lamp=green on three of five nodes\. n1 still cannot commit lamp=red\.$/,
      /^The partition healed\. n1 stepped down: it had received \w+ for term 3 from n\d\. n1 and n2 removed lamp=red, which was not committed\. n1 and n2 caught up\.$/,
    ]);
  });

  it('uses the words of Paxos for the same steps', async () => {
    const moments = await expectSentences(bothSides('paxos'), [
      /n\d timed out and prepared ballot 2\.n\d\. n\d and n\d promised\./,
      'n1 proposed lamp=red for slot 1, and two of five nodes accepted it. n1 cannot get it chosen without a quorum.',
      /^n\d's value lamp=green was chosen for slot 1, and stored on three of five nodes\. n1 still cannot get lamp=red chosen\.$/,
      /^The partition healed\. n1 stepped down.* n1 and n2 replaced lamp=red, which was not chosen, with lamp=green\./,
    ]);
    for (const { text } of moments) expect(text).not.toMatch(/\b(term|vote|commit|entr)/);
  });

  it('names the value that a new Multi-Paxos leader adopted', async () => {
    const steps = [
      { campaign: 'n1' },
      { wait: 'n1 is leader' },
      { partition: { groups: [['n1', 'n2']] }, as: 'cut' },
      { put: { key: 'x', value: 1, node: 'n1', only: true, awaited: false } },
      { after: '50ms', kill: 'n1' },
      { kill: 'n5' },
      { heal: 'cut' },
      { campaign: 'n3' },
      { after: '200ms', end: 'run' },
    ];
    const cluster = { nodes: 5, protocol: 'paxos', profile: 'workshop', awaitLeader: false };
    await expectSentences({ cluster, steps }, [/n3 adopted x=1 from an earlier ballot\./, /x=1 was chosen/]);
  });

  it('follows duelling proposers', async () => {
    await expectSentences(readScenario('duel'), [
      'n2 prepared ballot 1.n2 for slot 1.',
      /n2 and n3 rejected n1's Prepare: ballot 1\.n1 is lower than the promised ballot 1\.n2\.$/,
      "n1 and n2 are competing for slot 1. n1 adopted n2's value colour=green, but was preempted by ballot 2.n2. n1 prepared ballot 3.n1.",
      /backed off for [\d.]+ ms/,
      /^n2's value colour=green was chosen for slot 1/,
      "n1's value colour=red was chosen for slot 2, and stored on all three nodes.",
    ]);
  });

  it('does not call an entry on a majority committed, in Figure 8', async () => {
    const moments = await expectSentences(readScenario('figure-8'), [
      /n5 asked for votes in term 3\. n3 and n4 voted for it\. n2 refused, because its log was more up to date\./,
      /x=2 is on three of five nodes, but is not committed\.$/,
      /n2 and n3 removed x=2: entry 2 has term 2 here, but term 3 on n5\./,
      /n5 committed x=3 and y=5 on four of five nodes\./,
      /n1, n2 and n3 removed x=2, which was not committed\. n1 caught up\./,
    ]);
    for (const { text } of moments) expect(text).not.toMatch(/committed x=2/);
  });

  it('does not offer to deliver held messages to a cluster that is down', () =>
    queryScenario(
      {
        cluster: { nodes: 3 },
        steps: [{ hold: { on: 'all' } }, { kill: 'all' }, { after: '1s', end: 'run' }],
      },
      1,
      async (ask) => {
        const info = await ask('info', {});
        const state = await ask('stateAt', { atNs: info.durationNs - 1e8 });
        const text = describeNarration({ info, state, narration: null, incident: null, isHeld: true });
        expect(text).toMatch(/^Only 0 of 3 voters are running/);
      },
    ));

  it('says who voted for whom in a split vote', async () => {
    await expectSentences(readScenario('split-vote'), [
      'n1 and n2 asked for votes in term 1. n3 voted for n1.',
      'n1 and n2 asked for votes in term 1. n3 voted for n1, and n4 voted for n2. The vote was split.',
    ]);
  });

  it('says that a node caught up from a snapshot', async () => {
    const cluster = { nodes: 3, options: { snapshotEveryEntries: 50, snapshotKeepEntries: 5 } };
    const steps = [
      { kill: 'follower' },
      { wait: { operations: 200 } },
      { restart: 'killed' },
      { after: '500ms', end: 'run' },
    ];
    await expectSentences({ cluster, workload: { clients: 1, pause: '2ms to 12ms' }, steps }, [
      /^(n\d) restarted\. \1 caught up from a snapshot\./,
    ]);
  });

  it('keeps following manual writes when there are more than one query lists', async () => {
    const steps = [
      { repeat: { times: 210, every: '10ms', steps: [{ put: { key: 'x', value: 1 } }] } },
      { put: { key: 'last', value: 2 } },
      { after: '1s', end: 'run' },
    ];
    const { happenings } = await queryScenario({ cluster: { nodes: 3 }, steps }, 1, async (ask) => {
      const info = await ask('info', {});
      return loadNarration(ask, info, await ask('stateAt', { atNs: info.durationNs - 0.5e9 }));
    });
    expect(happenings.at(-1)?.text).toMatch(/^n\d committed last=2 on all three nodes\.$/);
  });

  it('skips single writes under load, and loads nothing for them', async () => {
    const workload = { clients: 2, perSecond: 100 };
    await queryScenario({ ...readScenario('leader-crash'), workload }, 1, async (ask) => {
      const info = await ask('info', {});
      const asked = new Set<string>();
      const spy: TraceQueryFunction = (name, params) => {
        asked.add(name);
        return ask(name, params);
      };
      const [early, late] = [await ask('stateAt', { atNs: 5e9 }), await ask('stateAt', { atNs: 6e9 })];
      const { happenings, catchUp } = await loadNarration(spy, info, late);
      expect([happenings.at(-1)?.text, catchUp?.text]).toEqual(['n5 restarted.', 'n5 caught up.']);
      expect(asked).not.toContain('fates');
      expect(late.operations.acknowledged).toBeGreaterThan(early.operations.acknowledged);
      expect(getNarrationKey(late, catchUp?.goal)).toBe(getNarrationKey(early, catchUp?.goal));
      expect(canNarrate(info)).toBe(true);
      expect(canNarrate({ ...info, coverage: { ...info.coverage, votes: 'partial' } })).toBe(false);
    });
  });
});

describe('the counts and reasons of a narration', () => {
  const MANUAL = {
    awaitLeader: false,
    options: { electionTimeoutMs: { min: 60_000, max: 60_000 }, heartbeatMs: 50 },
  };
  const ELECT_N1 = [{ campaign: 'n1' }, { wait: 'n1 is leader' }, { wait: '100ms' }];
  const END = { after: '500ms', end: 'run' };
  const put = (fields: object = {}) => ({
    after: '200ms',
    put: { key: 'k', value: 1, node: 'n1', only: true, ...fields },
  });

  it('leave out a node that was removed', async () => {
    const steps = [...ELECT_N1, { remove: 'n4' }, { after: '200ms', kill: 'n2' }, put(), END];
    const moments = await expectSentences({ cluster: { nodes: 4, ...MANUAL }, steps }, [
      /n1 committed k=1 on two of three voters\./,
    ]);
    expect(findMoment(moments, /committed k=1/).happenings.at(-1)?.counts).toMatchObject([
      { isQuorum: true, sets: [{ voters: ['n1', 'n2', 'n3'], needed: 2, counted: ['n1', 'n3'] }] },
    ]);
  });

  it('leave out a learner that has the write', async () => {
    const steps = [
      ...ELECT_N1,
      { add: { node: 'n4', as: 'learner' } },
      { after: '200ms', kill: 'n2' },
      { kill: 'n3' },
      put({ awaited: false }),
      END,
    ];
    const moments = await expectSentences({ cluster: { nodes: 3, ...MANUAL }, steps }, [
      /stored it on one of three voters\./,
    ]);
    const stored = moments.filter(({ text }) => text.includes('stored it on'));
    expect(stored.at(-1)?.state.nodes.at(-1)?.lastIndex).toBe(stored.at(-1)?.state.nodes[0]?.lastIndex);
    for (const { text } of stored) expect(text).toContain('one of three voters');
  });

  it('keep the voters with which a write was committed', async () => {
    const steps = [...ELECT_N1, put(), { after: '100ms', remove: 'n3' }, END];
    const moments = await expectSentences({ cluster: { nodes: 3, ...MANUAL }, steps }, [
      /committed k=1 on all three nodes/,
    ]);
    expect(moments.findLast(({ text }) => text.includes('k=1'))?.text).toContain('on all three nodes');
  });

  it('use the quorum sizes of flexible Paxos', async () => {
    const options = { ...MANUAL.options, quorums: { prepare: 4, accept: 2 } };
    const steps = [...ELECT_N1, { partition: { groups: [['n1', 'n2']] } }, put(), END];
    const moments = await expectSentences(
      { cluster: { nodes: 5, protocol: 'paxos', ...MANUAL, options }, steps },
      [/k=1 was chosen for slot \d, and stored on two of five nodes\.$/],
    );
    const getCount = (pattern: RegExp) => findMoment(moments, pattern).happenings.at(-1)?.counts?.[0];
    expect(getCount(/became the leader/)).toMatchObject({
      isQuorum: true,
      name: 'quorum',
      sets: [{ needed: 4 }],
    });
    expect(getCount(/was chosen/)).toMatchObject({
      isQuorum: true,
      sets: [{ needed: 2, counted: ['n1', 'n2'] }],
    });
  });

  it('give the recorded reason for a truncation', async () => {
    const steps = [
      ...ELECT_N1,
      { workload: { clients: 1, perSecond: 20 } },
      { after: '300ms', kill: 'n2' },
      { kill: 'n3' },
      { after: '300ms', forceNewCluster: 'n1' },
      END,
    ];
    const moments = await expectSentences({ cluster: { nodes: 3, ...MANUAL }, steps }, [
      /n1 removed \d+ entr\w+: an operator forced a new cluster\./,
    ]);
    const { happenings } = findMoment(moments, /n1 removed/);
    expect(happenings.find(({ topic }) => topic === 'removed')?.reasons).toEqual([
      { node: 'n1', reason: 'an operator forced a new cluster' },
    ]);
    for (const { text } of moments) expect(text).not.toMatch(/conflict/);
  });

  it('quote a refusal that the standard rule would not have made', () => {
    const quoted = { node: 'n2', reason: 'the candidate has an odd number' };
    expect(describeRefusals([quoted], 'refused')).toBe('n2 refused: the candidate has an odd number.');
    const heard = (node: string, ms: number) => ({ node, reason: `heard from leader n1 ${ms} ms ago` });
    expect(describeRefusals([heard('n2', 31), heard('n4', 9)], 'refused')).toBe(
      'n2 and n4 refused: they had heard from leader n1 9 to 31 ms ago.',
    );
  });
});

describe('the sentence of a live run', () => {
  it('skips a step that ends at once, and never delays a result', async () => {
    const moments = await queryScenario(bothSides('raft'), 1, narrateRun);
    const cut = findMoment(moments, /^A partition cut/);
    const asked = findMoment(moments, /asked for votes in term 3/);
    expect(getHoldMs(cut, asked, 10_000)).toBe(SETTLING_MS);
    expect(getHoldMs(cut, findMoment(moments, /took over after/), 0)).toBe(0);
    // The sentence that is shown would no longer be true.
    expect(
      getHoldMs(findMoment(moments, /cannot commit it/), findMoment(moments, /received lamp=green/), 0),
    ).toBe(0);
  });

  it('stays to be read while ballots follow each other', async () => {
    const moments = await queryScenario(readScenario('duel'), 1, narrateRun);
    const [shown, next] = [
      findMoment(moments, /prepared ballot 2\.n2/),
      findMoment(moments, /prepared ballot 3\.n1/),
    ];
    expect(getHoldMs(shown, next, 1_000)).toBe(READING_MS - 1_000);
    expect(getHoldMs(shown, findMoment(moments, /was chosen for slot 2/), 0)).toBe(0);
  });
});
