/** Scenarios whose last election fails in a known way. No timer expires, so real processes behave like the simulation. */

export function plantElection(
  steps: readonly object[],
  cluster: { options?: object; nodes?: number; protocol?: string } = {},
): object {
  const options = { electionTimeoutMs: { min: 60_000, max: 60_000 }, ...cluster.options };
  return {
    cluster: { nodes: 3, profile: 'raft-paper', awaitLeader: false, ...cluster, options },
    steps: [
      { campaign: 'n1' },
      { wait: 'n1 is leader' },
      put('first'),
      { wait: 'everybody is caught up' },
      ...steps,
      { end: 'run' },
    ],
  };
}

function put(key: string): object {
  return { put: { key, value: '1', node: 'leader', outcome: 'ok' } };
}

export const N2_WINS = [{ after: '1s', campaign: 'n2' }, { wait: 'n2 is leader' }, put('last')];

/** The steps, by the outcome of the first round. */
export const PLANTED_ROUNDS = {
  split: [
    { kill: 'n1' },
    { hold: { on: 'all' }, as: 'held' },
    { campaign: 'n2' },
    { campaign: 'n3' },
    { heal: 'held' },
    ...N2_WINS,
  ],
  'log-behind': [
    { partition: { links: ['n1>n3'] } },
    put('missed'),
    { kill: 'n1' },
    { campaign: 'n3' },
    ...N2_WINS,
  ],
  'no-quorum': [
    { kill: 'n1' },
    { kill: 'n3' },
    { campaign: 'n2' },
    { after: '1s', restart: 'n3' },
    ...N2_WINS,
  ],
};
