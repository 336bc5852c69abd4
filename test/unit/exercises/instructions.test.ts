import { expect, it } from 'vitest';
import { loadBuiltInExercise } from '../../../src-main/exercises/course.ts';
import { describeNextAction } from '../../../src-main/exercises/instructions.ts';
import { buildExercise, objectiveYaml, playSteps } from './exercise-fixtures.ts';

const reasonAfter = async (moments: string[], ...steps: object[]) => {
  const exercise = buildExercise(objectiveYaml(...moments));
  return (await playSteps(exercise, ...steps, { after: '100ms', say: '.' })).objectives[0]?.reason;
};
const kill = (...nodes: string[]) => nodes.map((node) => ({ kill: node }));

it('says how many more nodes to kill', async () => {
  expect(await reasonAfter(['did: kill', 'when: 2 nodes are down'], ...kill('n1'))).toMatch(
    /^Next: kill one node: click a node, then choose “Kill”\. Waiting until exactly 2 nodes are down\./,
  );
});

it('says how many nodes to restart after too many were killed', async () => {
  const moments = [
    'did: kill',
    'when: 1 node is down',
    'when: 999 operations acknowledged, while: 1 node is down',
  ];
  expect(await reasonAfter(moments, ...kill('n1'), { after: '1s', kill: 'n2' })).toMatch(
    /Next: restart 2 nodes: click a node that is down, then choose “Restart”\./,
  );
});

it('describes every tool if an objective names no action', async () => {
  expect(await reasonAfter(['when: leader elected'])).toMatch(
    /^Next: click a node, then choose “Kill”; or click a node that is down, then choose “Restart”\./,
  );
});

it('gives no instruction while the student only has to wait', async () => {
  expect(await reasonAfter(['did: kill', 'when: 999 operations acknowledged'], ...kill('n1'))).toMatch(
    /^Waiting /,
  );
});

it.each([
  ['ask-the-old-leader', 'click n1, then choose “Isolate”'],
  ['nobody-can-lead', 'click “Partition…”'],
])('names the kind of partition that solves %s', (id, instruction) => {
  const exercise = loadBuiltInExercise(id);
  expect(
    describeNextAction(exercise.objectives[0]!.moments, 0, exercise, { nodes: [], faults: [] }),
  ).toContain(instruction);
});
