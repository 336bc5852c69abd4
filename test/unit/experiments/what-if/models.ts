import type { IncidentModel } from '../../../../src-main/experiments/what-if/incident-model.ts';

export function writeScenario(
  steps: string,
  cluster = 'nodes: 3, profile: etcd, options: { preVote: false }',
) {
  return `format: quorum-lab/scenario
version: 1
title: An incident
cluster: { ${cluster} }
workload: { clients: 2, perSecond: 10 }
steps: [${steps}, { after: 1s, end: run }]
`;
}

export function createModel(
  fields: Partial<IncidentModel> = {},
  text = writeScenario('{ kill: n1 }'),
): IncidentModel {
  return {
    source: 'logs',
    incident: 1,
    scenarios: [{ text, assumptions: [] }],
    famous: null,
    system: 'etcd',
    names: { n1: 'fir', n2: 'oak', n3: 'elm' },
    description: '',
    cause: 'restart',
    observed: null,
    skippedMs: 0,
    isEndless: false,
    isSlowdown: false,
    violatedRules: [],
    delays: { slowestSyncMs: 0, roundTripMs: 0, stallsMs: [], breaksMs: [] },
    ...fields,
  };
}

/** A crash in an etcd whose timeout can be halved without falling below the default. */
export const SLOW_TIMERS = writeScenario(
  '{ kill: n1 }',
  'nodes: 3, profile: etcd, options: { preVote: false, electionTimeoutMs: { min: 2000, max: 4000 } }',
);
