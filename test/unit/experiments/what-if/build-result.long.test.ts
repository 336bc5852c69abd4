/** Gives the answer trials whose outcome is known. */
import { expect, it } from 'vitest';
import { planExperiment } from '../../../../src-main/experiments/what-if/plan-experiment.ts';
import { addRuleVerdicts } from '../../../../src-main/experiments/trials/rule-checks.ts';
import type { TrialResult } from '../../../../src-main/experiments/trials/trial.ts';
import { layoutWhatIf } from '../../../../src-main/explain/summary-layout/what-if-table.ts';
import { listIncidentEntries } from '../../../../src-main/scenarios/catalogue/gallery-entries.precomputed.ts';
import { loadBuiltInScenario } from '../../../../src-main/scenarios/scenario.ts';
import { answer } from './known-trials.ts';
import { createModel, SLOW_TIMERS, writeScenario } from './models.ts';
import { formatWhatIf } from '../../../../src-main/cli/experiments/format-what-if.ts';

const violating = (id: string, seed?: number) => (trial: TrialResult) =>
  addRuleVerdicts(trial, [{ id, verdict: (seed ?? trial.seed) === trial.seed ? 'violated' : 'holds' }]);

it('recommends the change that helps, with its price, its flags and its median run', async () => {
  const result = await answer(createModel({}, SLOW_TIMERS), {
    'shorter-timeout': 700,
    'longer-timeout': 3_000,
  });
  expect(result.headline).toBe(
    'A shorter election timeout would have cut the modelled outage from 1.50 s to 719 ms, if your fsyncs take under 249 ms',
  );
  expect(result.changes.map(({ verdict }) => verdict)).toEqual(['helps', 'same', 'same', 'hurts']);
  expect(result.changes[0]).toMatchObject({
    flags: '--heartbeat-interval=100 --election-timeout=1000',
    price: expect.stringContaining('900 ms instead of 1.90 s'),
    typicalSeed: 20,
  });
});

it('prefers the cheaper of two equally good changes', async () => {
  expect((await answer(createModel(), { 'pre-vote': 5, 'more-members': 0 })).recommended).toBe('pre-vote');
});

it.each([
  { slowestSyncMs: 4_000 },
  { roundTripMs: 120 },
  { slowestSyncMs: 300 },
  { stallsMs: [850] },
  { stallsMs: [7_000] },
  { breaksMs: [850] },
  { breaksMs: [7_000] },
  { breaksMs: [null] },
])('keeps the verdict of a shorter timeout, but does not recommend it with %o', async (seen) => {
  const model = createModel(
    { cause: 'slow-disk', delays: { ...createModel().delays, ...seen } },
    SLOW_TIMERS,
  );
  const result = await answer(model, { 'shorter-timeout': 700 });
  expect(result).toMatchObject({
    headline: 'None of the usual changes would have safely shortened this outage; fix the disk',
    recommended: null,
  });
  expect(result.changes[0]).toMatchObject({ verdict: 'helps', flags: null, isWithinLimits: false });
});

it.each([
  [2_900, false, 0, true],
  [3_100, false, 0, false],
  [700, false, 0, false],
  [3_100, true, 0, false],
  [700, true, 0, true],
  [61_500, true, 60_000, true],
])(
  'compares 1,500 ms with %d ms (lower bound: %s, skipped: %d)',
  async (ms, isLowerBound, skippedMs, agrees) => {
    const result = await answer(createModel({ observed: { ms, isLowerBound }, skippedMs }), {
      'pre-vote': 0,
    });
    expect([result.modelAgrees, result.recommended, result.find('pre-vote')?.flags]).toEqual(
      agrees ? [true, 'pre-vote', '--pre-vote=true'] : [false, null, null],
    );
  },
);

it('calls a change unsafe for one violation, but not for a missed time limit', async () => {
  const outcomes = { 'pre-vote': violating('election-safety', 7), 'more-members': violating('liveness') };
  const result = await answer(createModel(), outcomes);
  expect(result.find('pre-vote')).toMatchObject({ verdict: 'unsafe', typicalSeed: 7, flags: null });
  expect(result.recommended).toBe('more-members');
});

it('does not blame a change for a rule that was already broken, or recommend timers against it', async () => {
  const broken = violating('linearizability');
  const outcomes = { baseline: broken, 'pre-vote': broken, 'more-members': broken };
  const result = await answer(createModel({ violatedRules: ['linearizability'] }), outcomes);
  expect([result.find('pre-vote')?.verdict, result.find('longer-timeout')?.verdict]).toEqual([
    'same',
    'helps',
  ]);
  expect(result.recommended).toBeNull();
});

it('gives no verdict if the runs of a change fail', async () => {
  const result = await answer(createModel(), {
    'pre-vote': (trial) => ({ ...trial, failure: 'Step 2 failed.' }),
  });
  expect([result.find('pre-vote'), result.recommended]).toEqual([undefined, null]);
  expect(result.skipped[0]?.reason).toContain('Step 2 failed.');
});

it('does not call a setting fast because it answers fewer writes', async () => {
  const writes = (commitLatencyP99: object | number, unansweredShare: number) => (trial: TrialResult) => ({
    ...trial,
    readings: { unavailable: 0, commitLatencyP99, unansweredShare },
  });
  const outcomes = { baseline: writes(200, 0), custom: writes({ atLeast: 5 }, 0.5) };
  const result = await answer(createModel({ isSlowdown: true }), outcomes, { nodes: 5 });
  expect([result.measure.id, result.changes[0]?.verdictText]).toEqual([
    'write-latency',
    'Not compared: runs did not recover',
  ]);
});

it('offers only the multipliers that the system has', async () => {
  const of = (system: string) =>
    createModel({ system }, writeScenario('{ kill: n1 }', `nodes: 3, profile: ${system}`));
  expect((await answer(of('nomad'), {})).changes.map(({ name }) => name)).toEqual([
    'longer-timeout',
    'more-members',
  ]);
  expect((await answer(of('consul'), { 'shorter-timeout': 600 })).changes[0]?.flags).toBe(
    'performance {\n  raft_multiplier = 1\n}',
  );
});

it('marks a helpful change as not recommended in text if the model does not match', async () => {
  const result = await answer(createModel({ observed: { ms: 9_000, isLowerBound: true } }), {
    'pre-vote': 0,
  });
  expect(layoutWhatIf(result).rows[1]?.at(-1)).toBe('Helps, not recommended');
});

it('does not price a protocol by the options that it lacks', async () => {
  const result = await answer(createModel(), { custom: 0 }, { protocol: 'basic-paxos' });
  expect(result.changes[0]?.price).toBe('The lab does not know the price of another protocol.');
});

it.each(listIncidentEntries())('runs exactly the scenarios of $name', async ({ name, fixedName }) => {
  const { experiment } = await planExperiment({ model: createModel({ famous: name }), change: 'fix' });
  expect(experiment.points.map(({ scenario }) => scenario)).toEqual(
    [name, fixedName].map((one) => loadBuiltInScenario(one).scenario),
  );
});

it.each([
  ['cloudflare-2020', 0, 'prevented this incident'],
  ['stalled-leader', 700, 'shortened this outage, but not prevented it'],
  ['roblox-2021', 0, 'ended this incident'],
])('says how much of %s its fix removes', async (name, fix, benefit) => {
  const { headline } = await answer(createModel({ famous: `incidents/${name}` }), { fix }, 'fix');
  expect(headline).toBe(`The fix would have ${benefit}`);
});

it('says in the terminal which of several incidents it answers for', async () => {
  const result = await answer(createModel({ incident: 2, incidentCount: 3 }), {});
  expect(result.summary.join(' ')).not.toContain('incident 2');
  expect(layoutWhatIf(result, false).summary).toContain('This answer is for incident 2 of 3.');
});

it('prints the advice and every warning on one screen, and the assumptions only with the details', async () => {
  const model = createModel({ delays: { ...createModel().delays, stallsMs: [7_000] } }, SLOW_TIMERS);
  const result = await answer(model, {
    'pre-vote': 0,
    'shorter-timeout': 700,
    'more-members': violating('election-safety'),
  });
  const brief = formatWhatIf(result, false).text;
  expect(brief).toMatch(/^PreVote would have(.{0,100}\n){1,29}.{1,100}$/);
  for (const text of ['--pre-vote=true', 'Shorter timeout. Not recommended.', '40 of 40 runs violated'])
    expect(brief).toContain(text);
  expect(
    [brief, formatWhatIf(result, true).text].map((text) => text.includes('A difference counts')),
  ).toEqual([false, true]);
});

it.each([
  ['{ loss: { on: all, share: 20% } }', 'etcd', 'packet loss into delay'],
  ['{ slowDisk: { node: all, write: 2s } }', 'etcd', undefined],
])('names the limit of %s with the profile %s', async (step, system, limit) => {
  const { summary } = await answer(
    createModel({ system }, writeScenario(step, `nodes: 3, profile: ${system}`)),
    {},
  );
  expect(/packet loss into delay/.exec(summary.join())?.[0]).toBe(limit);
});
