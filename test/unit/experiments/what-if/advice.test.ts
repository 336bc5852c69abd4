/** Checks what may be recommended, and in which words, for trials whose outcome is known. */
import { expect, it } from 'vitest';
import type { TrialResult } from '../../../../src-main/experiments/trials/trial.ts';
import type { IncidentModel } from '../../../../src-main/experiments/what-if/incident-model.ts';
import { createKnown } from '../../../../src-main/explain/reproduction/cluster-settings.ts';
import { layoutWhatIf } from '../../../../src-main/explain/summary-layout/what-if-table.ts';
import type { ModelInputs } from '../../../../src-main/formats/model/reproduction.ts';
import { answer } from './known-trials.ts';
import { createModel, SLOW_TIMERS, writeScenario } from './models.ts';

function fromLogs(inputs: Partial<ModelInputs>, fields: Partial<IncidentModel['logged']> = {}) {
  const known = {
    size: createKnown(3),
    electionTimeoutMs: createKnown(2_000),
    preVote: createKnown(false),
    faultsMs: [],
  };
  const logged = { inputs: { ...known, ...inputs }, bounds: [], caveats: [], ...fields };
  return createModel({ logged: logged as IncidentModel['logged'] }, SLOW_TIMERS);
}
const assume = <Value>(value: Value) => ({ ...createKnown(value), certainty: 'assumed' as const });
const elections = (leaderChanges: number, unavailable: number) => (trial: TrialResult) => ({
  ...trial,
  readings: { leaderChanges, unavailable },
});

it('asks for assumed timers, and prints no value for a change', async () => {
  const model = fromLogs(
    { electionTimeoutMs: assume(2_000) },
    { timers: { form: 'durations', given: null } },
  );
  const result = await answer(model, { 'shorter-timeout': 700 });
  expect(result.headline).toBe('A shorter election timeout may have helped, but that depends on your timers');
  expect(result.changes[0]).toMatchObject({
    flags: null,
    detail: '50% of the current one',
    price: 'More needless elections.',
  });
  expect(layoutWhatIf(result).summary[0]).toContain('--timers');
});

it('recommends no timers if the cluster has changed them since', async () => {
  expect(
    (await answer(fromLogs({}, { laterTimeoutMs: 9_000 }), { 'longer-timeout': 0 })).recommended,
  ).toBeNull();
});

it.each([
  [{ 'pre-vote': 0 }, 'PreVote would have prevented this outage'],
  [{ 'pre-vote': 0, baseline: 0 }, 'PreVote would have prevented this outage'],
  [{ 'pre-vote': 700 }, 'PreVote would have made this outage less likely'],
  [{}, 'PreVote may have helped, but that depends on how long the fault of fir lasted'],
])('checks a change at the bounds: %o', async (upper, headline) => {
  const model = fromLogs({ faultsMs: [{ server: 'fir', certainty: 'bounded', value: 5, min: 0, max: 9 }] });
  const result = await answer(model, { 'pre-vote': 0 }, undefined, upper);
  expect([result.headline, result.changes[0]?.flags === null]).toEqual([headline, headline.includes('may')]);
});

it('puts the conditions into the headline', async () => {
  expect(
    (await answer(fromLogs({}, { timersLogged: 'after' }), { 'shorter-timeout': 700 })).headline,
  ).toMatch(
    /, if the timers were the same before the restart, your fsyncs take under 200 ms and your round trips under 100 ms$/,
  );
  expect((await answer(fromLogs({ size: assume(3) }), { 'more-members': 0 })).headline).toBe(
    'Five nodes would have prevented this outage, if the cluster had 3 nodes and the fault had spared the new nodes',
  );
});

it.each([
  [{ distribution: 'k3s' }, '--etcd-arg=pre-vote=true'],
  [{ distribution: 'rke2' }, 'etcd-arg:\n  - pre-vote=true'],
  [{ distribution: 'kubeadm' }, '- --pre-vote=true'],
  [{ distribution: 'talos' }, 'pre-vote: "true"'],
  [{ lacksPreVote: true }, null],
] as const)('prints the setting for %o', async (fields, flags) => {
  expect((await answer(fromLogs({}, fields), { 'pre-vote': 0 })).changes[0]?.flags).toBe(flags);
});

it.each([
  ['etcd', 0, 'shorter-timeout', /below etcd's default/],
  ['nomad', 300, 'longer-timeout', /may elect no leader.*multiplier of 8/],
])('follows the planner for %s with fsyncs of %d ms', async (system, slowestSyncMs, name, note) => {
  const delays = { ...createModel().delays, slowestSyncMs };
  const result = await answer(
    createModel({ system, delays }, writeScenario('{ kill: n1 }', `nodes: 3, profile: ${system}`)),
    { [name]: 600 },
  );
  expect([result.recommended, result.find(name)?.flags]).toEqual([null, null]);
  expect(result.find(name)?.notes.join(' ')).toMatch(note);
});

it('says to reboot the nodes of Talos', async () => {
  const { changes } = await answer(fromLogs({}, { distribution: 'talos' }), { 'pre-vote': 0 });
  expect(changes[0]?.notes.at(-1)).toContain('Reboot one node at a time');
});

it('states the conditions of a shorter timeout if the headline names another change', async () => {
  const { find } = await answer(fromLogs({}), { 'more-members': 0, 'shorter-timeout': 700 });
  expect(find('shorter-timeout')?.notes[0]).toContain('your round trips under 100 ms');
});

it.each([
  [1_000, '--heartbeat-interval=100 --election-timeout=1000', /Restart one node/],
  [1_500, null, /chooses a timeout of 1.00 s.*no setting to paste/],
  [3_000, null, /^There is no setting to paste/],
])('prints your own timeout of %d ms only if the planner chooses it', async (min, flags, note) => {
  const options = { electionTimeoutMs: { min, max: 2 * min } };
  const { changes } = await answer(createModel({}, SLOW_TIMERS), { custom: 0 }, { options });
  expect([changes[0]?.flags, changes[0]?.notes.join(' ')]).toEqual([flags, expect.stringMatching(note)]);
});

it('says that a change prevents the election, unless the cluster elects no leader at all', async () => {
  const stuck = (trial: TrialResult) => ({ ...elections(0, 9_000)(trial), unmet: [{ text: 'No commit' }] });
  const result = await answer(createModel(), {
    baseline: elections(1, 1_000),
    'longer-timeout': elections(0, 1_700),
    'pre-vote': stuck,
  });
  expect(result.find('longer-timeout')).toMatchObject({
    verdict: 'hurts',
    effects: ['Prevents the election'],
  });
  expect(result.find('pre-vote')?.effects).toEqual([]);
});

it('judges the recovery from a lost quorum, but changes no timer for it', async () => {
  const model = createModel(
    {},
    SLOW_TIMERS.replace('{ kill: n1 }', '{ kill: n1 }, { kill: n2 }, { after: 9s, restart: n2 }'),
  );
  const result = await answer(model, {
    baseline: 9_800,
    'pre-vote': 9_300,
    'shorter-timeout': 9_100,
    'longer-timeout': 9_800,
    'more-members': 9_800,
  });
  expect(result.headline).toBe('PreVote would have sped up only the recovery from this outage');
  expect(result.changes[0]?.effects?.[0]).toBe('Recovery: 319 ms instead of 819 ms');
  expect(result.find('shorter-timeout')).toMatchObject({ verdict: 'helps', flags: null });
});
