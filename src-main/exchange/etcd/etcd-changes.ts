/** Expresses a leader's membership changes as etcd-io/raft configuration changes. */
import type { Configuration, NodeId } from '../../consensus/replica.ts';
import { validateFields } from '../../formats/events/field-schema.ts';
import { EVENT_FIELD_SCHEMAS } from '../../formats/events/event-field-schemas.ts';
import { toEtcdId } from '../../formats/etcd-raft/etcd-mapping.ts';

interface EtcdMembershipChange {
  readonly nid: string;
  readonly action: 'AddNewServer' | 'AddLearner' | 'RemoveServer';
}

/** Returns the configuration that a log entry holds, or undefined if it is not a configuration entry. */
export function parseConfigurationEntry(
  entry: { readonly id?: string; readonly data: string } | undefined,
): Configuration | undefined {
  if (entry === undefined || entry.id !== undefined || !entry.data.startsWith('{')) return undefined;
  try {
    const configuration: unknown = JSON.parse(entry.data);
    const flaw = validateFields(EVENT_FIELD_SCHEMAS.configuration, {
      stage: 'adopted',
      index: 0,
      configuration,
    });
    return flaw === undefined ? (configuration as Configuration) : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Compares two configurations and returns a change for each node that becomes a voter, becomes a learner or
 * is removed. Leaving a joint configuration produces no changes.
 */
export function diffConfigurations(
  before: Configuration | undefined,
  next: Configuration,
): EtcdMembershipChange[] {
  const changes: EtcdMembershipChange[] = [];
  const add = (nodes: readonly NodeId[], action: EtcdMembershipChange['action']): void => {
    for (const node of nodes) {
      const nid = toEtcdId(node);
      if (nid !== undefined) changes.push({ nid, action });
    }
  };
  const learners = (of: Configuration): NodeId[] => [...of.learners, ...of.learnersNext];
  const voted = before?.voters ?? [];
  const listened = before === undefined ? [] : learners(before);
  add(
    next.voters.filter((node) => !voted.includes(node)),
    'AddNewServer',
  );
  add(
    learners(next).filter((node) => !listened.includes(node)),
    'AddLearner',
  );
  const stays = (node: NodeId): boolean => next.voters.includes(node) || learners(next).includes(node);
  const left = [...voted, ...listened].filter((node) => !stays(node));
  add([...new Set(left)], 'RemoveServer');
  return changes;
}
