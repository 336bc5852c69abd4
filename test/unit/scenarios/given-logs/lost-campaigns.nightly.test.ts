/** Tests what `run` says about the campaigns of a scenario that were not won. */
import { expect, it } from 'vitest';
import { loadLostCampaigns } from '../../../../src-main/explain/elections/load-lost-campaigns.ts';
import { planScenarioRun } from '../../../../src-main/scenarios/planning/plan-scenario-run.ts';
import { withSimulatedTrace } from '../../../../src-main/scenarios/run-simulated.ts';
import { parseScenario } from '../../../../src-main/scenarios/scenario.ts';
import { withTraceQueries } from '../../../../src-main/trace/reader/open.ts';
import { logsOf } from './raft-model.ts';
import { scenarioOf } from './scenario-text.ts';

async function listLost(logs: string, steps: object[]) {
  const text = scenarioOf(logsOf(logs), steps);
  const plan = planScenarioRun(parseScenario('t.yaml', text), { seed: 1, text });
  const { lost } = await withSimulatedTrace(plan, ({ traceFile }) =>
    withTraceQueries(traceFile, { foreign: false }, loadLostCampaigns),
  );
  return lost;
}

const listTexts = async (logs: string, steps: object[]) =>
  (await listLost(logs, steps)).map(({ text }) => text);

it('reports the loser, but not the winner after it or the history before it', async () => {
  expect(await listLost('1 1 4 / 1 1 4 / 1', [{ campaign: 'n3' }, { after: '1s', campaign: 'n1' }])).toEqual([
    {
      candidate: 'n3',
      term: 5,
      granted: [],
      refused: ['n1', 'n2'],
      text: 'n3 loses the election of term 5. It needs 2 votes, and gets only its own. n1 and n2 refuse: the log of n3 ends in an older term (1, not 4).',
    },
  ]);
});

it('gives each of several overlapping campaigns its own answers', async () => {
  const lost = await listLost('1 2 / 1 2 / 1 / 1 / 1 2', [
    { campaign: 'n3' },
    { campaign: 'n3' },
    { campaign: 'n4' },
  ]);
  expect(
    lost
      .map(({ candidate, term, granted, refused }) => `${candidate} ${term} ${granted} / ${refused}`)
      .sort(),
  ).toEqual(['n3 3  / n1,n2,n4,n5', 'n3 4 n4 / n1,n2,n5', 'n4 3  / n1,n2,n3,n5']);
});

it('names the nodes that are down or do not answer', async () => {
  expect(await listTexts('1 / 1 / 1', [{ kill: 'n2' }, { isolate: 'n3' }, { campaign: 'n1' }])).toEqual([
    'n1 loses the election of term 2. It needs 2 votes, and gets only its own. n3 has not answered. n2 is not running.',
  ]);
});

it('says so if the votes were given but did not arrive', async () => {
  const [text] = await listTexts('1 / 1 / 1', [
    { hold: { on: 'to n1' } },
    { campaign: 'n1' },
    { after: '1s', end: 'run' },
  ]);
  expect(text).toContain('gets 3, including its own. Too few of them reached it while it was a candidate.');
});

it('reports a lost PreVote, even if another node then wins that term', async () => {
  const steps = [{ options: { preVote: true } }, { campaign: 'n3' }, { after: '1s', campaign: 'n1' }];
  expect(await listTexts('1 1 / 1 1 / 1', steps)).toEqual([
    'n3 loses the PreVote for term 2. It needs 2 votes, and gets only its own. n1 and n2 refuse: the log of n3 ends in the same term, but is shorter (index 1, not 2).',
  ]);
});

it('leaves out elections that a timer started', async () => {
  const timers = { options: { electionTimeoutMs: { min: 150, max: 300 } } };
  expect(await listLost('1 1 / 1 1 / 1', [{ isolate: 'n3' }, timers, { after: '3s', end: 'run' }])).toEqual(
    [],
  );
});
