/** Generates runs with overlapping kills, pauses and partitions, and judges the exercises drafted from them. */
import { buildSolution, getHoldSeconds } from '../../../../src-main/exercises/draft/build-exercise.ts';
import type { Draft } from '../../../../src-main/exercises/draft/draft.ts';
import { formatDraft } from '../../../../src-main/exercises/draft/format-draft.ts';
import { rehearseDraft } from '../../../../src-main/exercises/draft/rehearse-draft.ts';
import { parseExercise } from '../../../../src-main/exercises/exercise.ts';
import { runSimulatedAttempt } from '../../../../src-main/exercises/scripted-attempt.ts';
import { checkExercise } from '../../../../src-main/exercises/verify-exercise.ts';
import { planExerciseFromScenario } from '../../../../src-main/lab/authoring/plan-exercise.ts';
import { createSeededRandom } from '../../../../src-main/node/random.ts';
import { createInitialNodeIds } from '../../../../src-main/scenarios/language/names.ts';
import { toShuffled } from '../../../../src-main/scenarios/performing/fault-step-runner.ts';
import { scenarioSchema, type Scenario } from '../../../../src-main/scenarios/scenario.ts';

export function createScenario(steps: readonly object[], cluster: object = {}): Scenario {
  return scenarioSchema.parse({
    format: 'quorum-lab/scenario',
    version: 1,
    title: 'Generated',
    cluster: { nodes: 5, profile: 'workshop', ...cluster },
    workload: { clients: 4, perSecond: 5 },
    steps: [...steps, { after: '10s', end: 'run' }],
  });
}

/** Returns a scenario with one step per action. Some actions come before the cluster has reacted to the last. */
export function generateScenario(seed: number, actions: number): Scenario {
  const random = createSeededRandom(seed);
  const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)]!;
  const nodes = createInitialNodeIds(pick([3, 3, 4, 5, 5, 7]));
  const halted = new Map<string, 'restart' | 'resume'>();
  let cuts: string[] = [];
  const act = (at: number): object => {
    const kind = pick(['kill', 'kill', 'pause', 'revive', 'revive', 'partition', 'reconnect', 'heal']);
    const able = nodes.filter((one) => halted.has(one) === (kind === 'revive'));
    // n1 is the first leader, so favouring it gives more failovers.
    const node = pick([able[0], pick(able)]);
    if (kind === 'partition' && cuts.length < 2) {
      cuts.push(`cut-${at}`);
      return {
        partition: { groups: [toShuffled(nodes, random).slice(0, pick([1, 2])), ['rest']] },
        as: cuts.at(-1),
      };
    }
    if (kind === 'reconnect' && cuts.length > 0) return { heal: cuts.pop() };
    if (kind === 'heal' && halted.size + cuts.length > 0) {
      halted.clear();
      cuts = [];
      return { heal: 'all' };
    }
    if (node === undefined || !['kill', 'pause', 'revive'].includes(kind)) return act(at);
    const step = { [halted.get(node) ?? kind]: node };
    if (!halted.delete(node)) halted.set(node, kind === 'kill' ? 'restart' : 'resume');
    return step;
  };
  const steps = Array.from({ length: actions }, (_, at) => ({
    after: pick(['500ms', '5s', '10s', '20s']),
    ...act(at),
  }));
  const profile = pick(['workshop', 'workshop', 'etcd', 'raft-paper']);
  return createScenario([{ campaign: 'n1', refused: 'allowed' }, ...steps], {
    nodes: nodes.length,
    profile,
    awaitLeader: false,
    protocol: seed % 4 === 0 ? 'paxos' : 'raft',
  });
}

/** Returns the rehearsed draft of a generated run. `formatDraft` turns it into text. */
export async function generateDraft(seed: number, actions: number): Promise<Draft> {
  return rehearseDraft(await planExerciseFromScenario(generateScenario(seed, actions), seed));
}

/** Drafts an exercise from a generated run, checks it with `seeds`, and lists what is wrong with it. */
export async function judgeGeneratedDraft(
  seed: number,
  actions: number,
  seeds: readonly number[],
): Promise<{ draft: Draft; problems: string[] }> {
  const draft = await generateDraft(seed, actions);
  const exercise = parseExercise('draft.yaml', formatDraft(draft));
  const problems = [...(await checkExercise(exercise, seeds)).problems];
  if (draft.objectives.length !== actions)
    problems.push(`${actions} actions gave ${draft.objectives.length} objectives.`);
  for (const other of seeds.slice(0, 5).map((one) => one + 1000)) {
    const script = { name: 'solution', steps: buildSolution(draft, 2 + (other % 7)) };
    if (!(await runSimulatedAttempt(exercise, script, other)).solved)
      problems.push(`The unrehearsed seed ${other} fails.`);
  }
  for (const [at, { kind, sides }] of draft.objectives.entries()) {
    const node = sides[0]?.[0];
    const role = node && 'role' in node ? node.role : undefined;
    const wrongNode = role === 'healthy-follower' ? 'leader' : 'healthy-follower';
    const wrong =
      role === 'healthy-node' || node === undefined
        ? { [kind === 'kill' ? 'pause' : 'kill']: '$wrong' }
        : { [kind]: kind === 'partition' ? { isolate: '$wrong' } : '$wrong' };
    const steps = [
      ...buildSolution({ ...draft, objectives: draft.objectives.slice(0, at) }, getHoldSeconds(draft)),
      { let: { $wrong: wrongNode } },
      wrong,
      { after: '20s', say: 'Done' },
    ];
    const { objectives } = await runSimulatedAttempt(exercise, { name: 'wrong', steps }, 1);
    const met = objectives.filter(({ verdict }) => verdict === 'met').length;
    if (met !== at) problems.push(`${at} right actions and a wrong one met ${met} objectives.`);
  }
  return { draft, problems };
}
