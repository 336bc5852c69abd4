import { expect, it } from 'vitest';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { readProfile } from '../../../src-main/scenarios/profile.ts';
import { VirtualTimeScenarioRun } from '../../../src-main/scenarios/virtual-run.ts';
import type { TraceEvent } from '../../../src-main/trace/model/events.ts';

const SCENARIO = `{ format: quorum-lab/scenario, version: 1, title: Recorded, cluster: { nodes: 3, profile: raft-paper },
  workload: { clients: 1, perSecond: 50 }, steps: [
  { add: [{ node: n4, as: learner }] }, { promote: [n4] }, { workload: { clients: 0 } }, { workload: { clients: 2 } }, { kill: n1 },
  { resume: n2, refused: allowed }, { heal: all }, { options: { electionTimeoutMs: { max: 400 }, preVote: true } },
  { parallel: [[{ resume: n2, refused: allowed }], [{ resume: n3, refused: allowed }]] }, { remove: [n4] }, { end: run }] }`;

it('records the command of each step, and again if it is rejected', async () => {
  const events: TraceEvent[] = [];
  const { options } = readProfile('raft-paper');
  const scenario = parseScenario('recorded.yaml', SCENARIO);
  const run = new VirtualTimeScenarioRun({ scenario, nodes: ['n1', 'n2', 'n3'], options, seed: 2 }, (event) =>
    events.push(event),
  );
  expect((await run.perform()).performed.failure).toBeNull();
  const asked = events.flatMap((event) =>
    event.kind === 'operator' && event.source === 'lab' ? [{ ...event.command, refused: event.refused }] : [],
  );
  const busy = { kind: 'workload', perSecond: 50, keys: 100, valueBytes: 128, readRatio: 0 };
  const change = (kind: string) => ({
    kind: 'change-membership',
    changes: [{ kind, node: 'n4' }],
    transition: 'auto',
  });
  expect(asked).toEqual([
    { ...busy, clients: 1 },
    change('add-learner'),
    change('add-voter'),
    { kind: 'workload', clients: 0 },
    { ...busy, clients: 2 },
    { kind: 'kill', node: 'n1' },
    { kind: 'resume', node: 'n2' },
    { kind: 'resume', node: 'n2', refused: 'n2 is not paused.' },
    { kind: 'heal' },
    { kind: 'set-options', options: { preVote: true, electionTimeoutMs: { max: 400 } } },
    { kind: 'resume', node: 'n2' },
    { kind: 'resume', node: 'n3' },
    { kind: 'resume', node: 'n2', refused: 'n2 is not paused.' },
    { kind: 'resume', node: 'n3', refused: 'n3 is not paused.' },
    change('remove'),
    { kind: 'end' },
  ]);
});
