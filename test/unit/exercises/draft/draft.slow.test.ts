import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { createExercise } from '../../../../src-main/cli/exercise-new.ts';
import type { Draft } from '../../../../src-main/exercises/draft/draft.ts';
import { formatDraft, readDraftNotes } from '../../../../src-main/exercises/draft/format-draft.ts';
import { rehearseDraft } from '../../../../src-main/exercises/draft/rehearse-draft.ts';
import { parseExercise } from '../../../../src-main/exercises/exercise.ts';
import { describeNextAction } from '../../../../src-main/exercises/instructions.ts';
import { checkExercise } from '../../../../src-main/exercises/verify-exercise.ts';
import { runSimulatedAttempt } from '../../../../src-main/exercises/scripted-attempt.ts';
import {
  planExerciseFromRun,
  planExerciseFromScenario,
} from '../../../../src-main/lab/authoring/plan-exercise.ts';
import { loadBuiltInScenario } from '../../../../src-main/scenarios/scenario.ts';
import { writeTree } from '../../../support/write-tree.ts';
import { createScenario } from './generated-runs.ts';

const source = `{ format: quorum-lab/scenario, version: 1, title: A, cluster: { nodes: 1, profile: workshop }, steps: [kill: n1, end: run] }`;
const folder = writeTree({ 'a.yaml': source, 'b.yaml': 'mine' });
const after = '8s';
const plan = (steps: object[], cluster?: object) => planExerciseFromScenario(createScenario(steps, cluster));
const toExercise = (draft: Draft) => parseExercise('draft.yaml', formatDraft(draft));
const listTexts = (draft: Draft) => toExercise(draft).objectives.map(({ text }) => text);

async function countMet(draft: Draft, ...steps: object[]): Promise<number> {
  const script = { name: 'student', steps: [...steps, { say: 'Done' }].map((step) => ({ after, ...step })) };
  const { objectives, failure } = await runSimulatedAttempt(toExercise(draft), script, 7);
  expect(failure).toBeNull();
  return objectives.filter(({ verdict }) => verdict === 'met').length;
}

describe('an exercise draft', () => {
  it('states the effect of each action, and counts it only on the right node', async () => {
    const start = [{ let: { $a: 'follower', $b: 'leader' } }, { kill: '$a' }, { after, kill: '$b' }];
    const draft = await plan([...start, { after, restart: '$a' }], { nodes: 3 });
    expect(listTexts(draft)).toEqual([
      'Kill a healthy follower. Check that writes succeed and the leader stays the same.',
      'Kill the leader. Check that the cluster stays without a leader and no write succeeds.',
      'Restart the follower that you killed in step 1. Check that the cluster has a leader again, the node catches up and writes succeed.',
    ]);
    expect(await countMet(draft, { kill: 'leader' })).toBe(0);
    expect(await countMet(draft, ...start, { after: '9s', restart: '$b' })).toBe(1);
    expect(await countMet(draft, ...start, { after: '9s', restart: '$a' })).toBe(3);
  });

  it('does not accept another leader as the same one, or the old leader as a new one', async () => {
    const same = await plan([{ kill: 'follower' }]);
    expect(await countMet(same, { kill: 'follower' })).toBe(1);
    expect(
      await countMet(same, { kill: 'follower' }, { after: '100ms', kill: 'leader' }, { say: 'Wait' }),
    ).toBe(0);
    const back = [{ kill: 'leader' }, { after: '10ms', restart: 'killed' }];
    expect(await countMet(await plan([{ kill: 'leader' }]), ...back)).toBe(0);
  });

  it('accepts an added node under any id', async () => {
    const draft = await plan([{ add: { node: 'n7' } }, { after, promote: 'n7' }], { nodes: 3 });
    expect(await countMet(draft, { add: { node: 'n4' } }, { promote: 'n4' })).toBe(2);
    expect((await checkExercise(toExercise(draft), [1])).problems).toEqual([]);
  });

  it.each([{ remove: ['follower'] }, { campaign: 'follower' }])('can be solved after %j', async (step) => {
    const draft = await plan([{ after: '1s', ...step }], { nodes: 3 });
    expect((await checkExercise(toExercise(draft), [1])).problems).toEqual([]);
  });

  it('keeps the role of a node that lost power', async () => {
    const draft = await plan([{ powerLoss: { node: 'leader' } }, { after, restart: 'all' }], { nodes: 3 });
    expect(listTexts(draft).join('|')).toMatch(/^Kill the leader[^|]*\|Restart the old leader[^|]*$/);
  });

  it('takes any punctuation in the texts that a teacher rewrites', async () => {
    const goal = `"Fault #3": who's left?`;
    const text = formatDraft(await plan([{ kill: 'n1' }], { nodes: 1 })).replace(/A cluster makes.*/, goal);
    expect(parseExercise('draft.yaml', text).goal).toBe(goal);
  });

  it('requires the same sides of a partition, and Reconnect while a node must stay down', async () => {
    const cut = (...side: string[]) => ({ partition: { groups: [side, ['rest']] }, as: 'cut' });
    const start = [cut('leader', 'follower'), { after, kill: 'leader' }];
    const draft = await plan([...start, { after, heal: 'cut' }]);
    expect(toExercise(draft).tools).toEqual(['kill', 'restart', 'partition', 'heal']);
    expect(await countMet(draft, cut('leader'))).toBe(0);
    expect(await countMet(draft, ...start, { heal: 'all' })).toBe(0);
    expect(await countMet(draft, ...start, { heal: 'cut' })).toBe(3);
  });

  it('takes a replaced partition as one action, and the end of a timed fault as another', async () => {
    const { objectives } = await plan([
      { partition: { isolate: 'n1' }, as: 'old' },
      { after: '1s', partition: { isolate: 'n2' }, for: '1s' },
      { heal: 'old' },
    ]);
    expect(objectives.map(({ kind, sides }) => [kind, sides.length])).toEqual([
      ['partition', 1],
      ['partition', 1],
      ['heal', 0],
    ]);
  });

  it('asks for a second Isolate, and for the dialog only if the first isolation ended', async () => {
    const isolate = (as: string) => [
      { after, let: { [`$${as}`]: 'healthy-follower' } },
      { after: '1ms', partition: { isolate: `$${as}` }, as },
    ];
    const both = ['first', 'second'].flatMap(isolate);
    const describeSecond = (draft: Draft) => {
      const exercise = toExercise(draft);
      return describeNextAction(exercise.objectives[1].moments, 0, exercise, { nodes: [], faults: [] });
    };
    const draft = await plan([...both, { after, heal: 'first' }]);
    expect(listTexts(draft)[1]).toMatch(/^Cut off a healthy follower from the other nodes\./);
    expect(describeSecond(draft)).toContain('Isolate');
    expect(await countMet(draft, ...both, { heal: 'second' })).toBe(1);
    expect(await countMet(draft, ...both, { heal: 'first' })).toBe(3);
    expect((await checkExercise(toExercise(draft), [1])).problems).toEqual([]);
    expect(describeSecond(await plan([...both, { heal: 'first' }]))).toContain('Partition…');
  });

  it('gives each write a button, with the reply that it got', async () => {
    const put = { key: 'a', value: 'red', awaited: false };
    const draft = await plan([{ put }, { after: '1s', kill: 'follower' }, { after: '1s', put }], {
      nodes: 2,
    });
    const [first, , last] = listTexts(draft);
    expect(first).toBe('Set “a” to “red”. Check that the request succeeds.');
    expect(last).toBe('Set “a” to “red”. Check that the request is not acknowledged without a majority.');
    expect((await checkExercise(toExercise(draft), [1])).problems).toEqual([]);
  });

  it('transfers the leadership to whichever follower the student chooses', async () => {
    const draft = await plan([{ after: '1s', transfer: 'follower' }], { nodes: 3 });
    expect(listTexts(draft)[0]).toContain('it becomes the leader');
    expect(await countMet(draft, { transfer: 'follower' })).toBe(1);
  });

  it('is written by `exercise new`, which replaces a file only with --force', async () => {
    const [from, file] = [path.join(folder, 'a.yaml'), path.join(folder, 'b.yaml')];
    await expect(createExercise(file, { from })).rejects.toThrow('already exists');
    expect(readFileSync(file, 'utf8')).toBe('mine');
    await createExercise(file, { from, force: true });
    expect(parseExercise(file, readFileSync(file, 'utf8')).objectives).toHaveLength(1);
  });

  it('names what it leaves out, and keeps the text of the run inside its comment', async () => {
    const text = formatDraft(
      await plan([
        { put: { key: 'a\rtools: []', value: 'b\nc' } },
        { slowDisk: { node: 'n2', write: '5ms' } },
        { repeat: { times: 6, steps: [{ pause: 'n3' }, { resume: 'n3' }] } },
      ]),
    );
    expect(readDraftNotes(text).filter((note) => note.startsWith('Left out'))).toEqual(
      [/disk/, /put/, /at most 10.*Pause n3/, /Resume n3/].map((part) => expect.stringMatching(part)),
    );
    expect(parseExercise('draft.yaml', text).objectives).toHaveLength(10);
  });

  it('drops an effect that the students do not get, and says so', async () => {
    const draft = await plan([{ kill: 'follower' }], { nodes: 3 });
    const effects = [{ condition: 'leader elected', words: 'a new leader is elected' }];
    const rehearsed = await rehearseDraft({
      ...draft,
      workload: undefined,
      objectives: [{ ...draft.objectives[0]!, effects }],
    });
    expect(listTexts(rehearsed)).toEqual(['Kill a healthy follower.']);
    expect(rehearsed.notes).toEqual([
      expect.stringContaining('Step 1 does not check that a new leader is elected'),
    ]);
  });

  it('does not count a rejected action, even if the objective has no effect to wait for', async () => {
    const draft = await plan([{ kill: 'n1' }], { nodes: 3 });
    const resume = {
      kind: 'resume',
      origin: '',
      sides: [[{ name: 'n1', words: 'n1' }]],
      effects: [],
    } as const;
    const objectives = [resume, ...draft.objectives];
    expect(await countMet({ ...draft, objectives }, { resume: 'n1', refused: 'expected' })).toBe(0);
  });

  it('is refused with the reason if no student could repeat the run', async () => {
    await expect(plan([{ partition: { bridge: 'n3' } }])).rejects.toThrow(/no action.*bridge n3/);
    await expect(plan([{ resume: 'n1' }])).rejects.toThrow('the scenario stops early');
    await expect(planExerciseFromRun(async () => ({ profile: 'imported' }) as never)).rejects.toThrow(
      'imported',
    );
    const { scenario } = loadBuiltInScenario('node-loss-in-many-ranges');
    await expect(planExerciseFromScenario(scenario)).rejects.toThrow('many ranges');
  });
});
