/** The steps that "Add a step" offers: every fault of the catalogue, and the steps that usually surround a fault. */
import { FAULT_CATALOGUE, FAULT_GROUPS } from '../../../../src-main/api/index.ts';
import type {
  DelayDistribution,
  FaultCatalogueEntry,
  FaultFormField,
} from '../../../../src-main/api/index.ts';
import { hasConfigurableDuration } from '../../faults/draft.ts';

export interface StepChoice {
  readonly title: string;
  readonly does: string;
  /** Each step is one line of YAML in flow style, which is valid in any kind of list. */
  readonly steps: readonly string[];
}

interface StepGroup {
  readonly title: string;
  readonly choices: readonly StepChoice[];
}

const choice = (title: string, does: string, fields: string): StepChoice => ({
  title,
  does,
  steps: [`{ ${fields} }`],
});

export const STEP_GROUPS: readonly StepGroup[] = [
  ...FAULT_GROUPS.map((title) => ({
    title: title === 'Messages' ? 'Partitions and messages' : title,
    choices: FAULT_CATALOGUE.filter(({ group }) => group === title).map(toFaultChoice),
  })),
  {
    title: 'Recover',
    choices: [
      choice('Restart', 'Restarts the nodes that are down.', 'after: 2s, restart: all'),
      choice('Resume', 'Resumes the paused nodes.', 'after: 2s, resume: all'),
      choice('Heal', 'Ends all active faults.', 'after: 2s, heal: all'),
    ],
  },
  {
    title: 'Wait',
    choices: [
      choice('For a leader', 'Continues as soon as the cluster has a leader.', 'wait: a leader'),
      choice('For an election', 'Continues when a new leader has been elected.', 'wait: leader elected'),
      choice('For the followers', 'Continues when every node has caught up.', 'wait: everybody is caught up'),
      choice('For some time', 'Lets the cluster run.', 'wait: 5s'),
    ],
  },
  {
    title: 'Clients',
    choices: [
      choice('Write', 'Writes one value.', 'put: { key: colour, value: red }'),
      choice('Read', 'Reads one value.', 'get: { key: colour }'),
      choice(
        'Change the load',
        'Sets the rate of operations. The lab starts enough clients for it.',
        'workload: { perSecond: 20 }',
      ),
    ],
  },
  {
    title: 'Cluster',
    choices: [
      choice(
        'Transfer leadership',
        'The leader passes its role to a follower.',
        'after: 2s, transfer: follower',
      ),
      choice('Start an election', 'A follower becomes a candidate.', 'after: 2s, campaign: follower'),
      choice('Take a snapshot', 'Every node saves a snapshot.', 'after: 2s, snapshot: all'),
    ],
  },
];

function toFaultChoice(entry: FaultCatalogueEntry): StepChoice {
  const { type, keywords, title, does } = entry;
  const duration = hasConfigurableDuration(type) ? ', for: 5s' : '';
  // An old copy can only be restored if an earlier step has made one.
  const before = type === 'stale-disk' ? ['{ copyDisk: leader }'] : [];
  return {
    title,
    does,
    steps: [...before, `{ after: 2s, ${keywords[0]}: ${formatFault(entry)}${duration} }`],
  };
}

function formatFault(entry: FaultCatalogueEntry): string {
  if (entry.type === 'partition') return '{ isolate: leader }';
  const parameters = entry.fields.flatMap(formatParameter);
  const isOnNode = entry.scope === 'node';
  if (isOnNode && parameters.length === 0) return 'leader';
  return `{ ${[isOnNode ? 'node: leader' : 'on: from leader', ...parameters].join(', ')} }`;
}

/** Writes a parameter's default as a scenario does: `everyMs` of 100 becomes `every: 100ms`. */
function formatParameter(field: FaultFormField): string[] {
  if (field.kind === 'choice' || field.value === null) return [];
  const name = field.name === 'ms' || field.name === 'delay' ? 'by' : field.name.replace(/Ms$/, '');
  if (field.kind === 'distribution') return [`${name}: ${formatDistribution(field.value)}`];
  if (field.kind === 'share') return [`${name}: ${Math.round(field.value * 100)}%`];
  return [`${name}: ${field.value}${field.unit === 'ms' ? 'ms' : ''}`];
}

function formatDistribution(distribution: DelayDistribution): string {
  if (distribution.kind === 'fixed') return `${distribution.ms}ms`;
  const { kind, ...parameters } = distribution;
  const fields = Object.entries(parameters).map(([name, value]) =>
    name.endsWith('Ms') ? `${name.slice(0, -2)}: ${String(value)}ms` : `${name}: ${String(value)}`,
  );
  return `{ ${kind}: { ${fields.join(', ')} } }`;
}
