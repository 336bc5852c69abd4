/**
 * Generates a scenario of random commands and faults whose outcome does not depend on timing. Election timers
 * are off, and every step that needs the replicas runs on a healed cluster.
 */
import { Random } from './random.ts';

type Step = Readonly<Record<string, unknown>>;

const NEVER_MS = 600_000;
const SETTLED: readonly Step[] = [{ wait: 'everybody is connected' }, { wait: 'everybody is caught up' }];

/** Returns the text of the scenario. Every third seed uses Multi-Paxos. */
export function generateCommandScenario(seed: number): string {
  const random = new Random(seed);
  const isRaft = seed % 3 !== 0;
  const steps: Step[] = [
    ...elect('n1'),
    ...changeMembers(random, isRaft),
    ...Array.from({ length: 40 }, (_, at) => drawCommand(random, `fault-${at}`)).flat(),
    { heal: 'all' },
    ...stepThroughElection(random),
    ...wipeDisk(random),
    // The addition never commits in step mode, so it must be the last step.
    ...(isRaft ? [{ stepping: 'on' }, { add: { node: 'n5', as: 'learner' }, within: '100ms' }] : []),
  ];
  return JSON.stringify({
    format: 'quorum-lab/scenario',
    version: 1,
    title: `Random commands, seed ${seed}`,
    cluster: {
      nodes: 3,
      profile: 'raft-paper',
      protocol: isRaft ? 'raft' : 'paxos',
      awaitLeader: false,
      options: { electionTimeoutMs: { min: NEVER_MS, max: NEVER_MS } },
    },
    steps: [...steps, { end: 'run' }],
  });
}

const mayFail = (step: Step): Step => ({ ...step, refused: 'allowed' });

function elect(node: string): Step[] {
  return [{ campaign: node }, { wait: `${node} is leader` }, ...SETTLED];
}

/** Adds n4 and removes it again, so that later commands can name a removed node. */
function changeMembers(random: Random, isRaft: boolean): Step[] {
  const rejected = [
    { options: { reads: 'lease' } },
    { campaign: 'n1' },
    { forgetLeader: 'n1' },
    { step: 1, within: '1ms' },
  ];
  const added = { add: { node: 'n4', as: random.pick(['learner', 'voter']) } };
  return [...rejected.map(mayFail), ...(isRaft ? [added, ...SETTLED, { remove: 'n4' }] : [])];
}

function drawCommand(random: Random, name: string): Step[] {
  const pickNode = (): string => random.pick(['n1', 'n2', 'n2', 'n3', 'n3', 'n3', 'n4']);
  const node = pickNode();
  const on = random.pick(['all', `to ${node}`, `from ${node}`, 'n2>n3']);
  const faults: Step[] = [
    { kill: node },
    { kill: { node, at: 'snapshot-before-save' } },
    { stop: node },
    { pause: node },
    { clockFreeze: node },
    { clockDrift: { node, rate: 1.01 } },
    { clockStrobe: { node, by: '5ms', every: '100ms' } },
    { clockStep: { node, by: '5ms' } },
    { slowDisk: { node, write: '2ms' } },
    { slowApply: node },
    { lyingDisk: node },
    { partition: { isolate: node } },
    { hold: { on } },
    { clog: { on } },
    { halfOpen: { on } },
    { delay: { on, by: '2ms' } },
    { fault: { type: 'loss', links: [`n1>${node === 'n1' ? 'n2' : node}`], share: 0.1 } },
  ];
  const choices: Step[][] = [
    ...Array.from({ length: 5 }, () => [random.pick(faults)]),
    [{ ...random.pick(faults), as: name }, { pause: pickNode() }, { heal: name }],
    [{ restart: node }],
    [{ resume: node }],
    [{ release: { on: node } }],
    [{ stepping: 'on' }],
    [{ stepping: random.pick(['on', 'off']) }],
    [{ heal: 'all' }],
    [{ [random.pick(['kill', 'pause'])]: node }, { [random.pick(['campaign', 'forgetLeader'])]: node }],
  ];
  return random.pick(choices).map(mayFail);
}

/** Delivers one vote request by hand, while the receiver of the other is paused. */
function stepThroughElection(random: Random): Step[] {
  const paused = random.pick(['n2', 'n3']);
  return [
    { restart: 'n1' },
    { wait: 'everybody is connected' },
    { stepping: 'on' },
    { campaign: 'n1' },
    { wait: '1 message held on n2' },
    { wait: '1 message held on n3' },
    { pause: paused },
    { step: 1 },
    { heal: 'all' },
    { wait: 'n1 is leader' },
    ...SETTLED,
  ];
}

function wipeDisk(random: Random): Step[] {
  const node = random.pick(['n2', 'n3']);
  const attempt = random.pick([{ restart: node }, { heal: 'all' }, { heal: 'wipe' }]);
  return [{ wipedDisk: node, as: 'wipe' }, mayFail(attempt), { replace: node }];
}
