/**
 * The table of abilities: what a cluster cannot do because of its system, its protocol or its engine,
 * and why. Scenario checks, the nemesis, commands and the window all read this table.
 */
import type { ProtocolId } from '../../../consensus/protocols.ts';
import type { OperatorInput } from '../../../consensus/replica.ts';
import {
  BASIC_PAXOS_UNSUPPORTED_COMMANDS,
  PAXOS_UNSUPPORTED_COMMANDS,
} from '../../../consensus/unsupported-commands.ts';
import type { Command } from '../commands/commands.ts';
import type { DelayDistribution, Fault } from '../faults/fault.ts';

/**
 * Something that a cluster may be unable to do: a command, an input to a replica, a fault type, or a feature
 * of a run. `crash-points` is killing a node at a named place in its code. `random-disk-delays` is a
 * slow disk whose delay is not fixed. `read-modes` is a workload that chooses how it reads.
 */
export type Ability =
  | Command['kind']
  | OperatorInput['kind']
  | Fault['type']
  | 'crash-points'
  | 'random-disk-delays'
  | 'read-modes'
  | 'planted-bugs'
  | 'fork'
  | 'simulation';

/**
 * Maps each missing ability to the reason. An ability that is not listed is available. A reason is a clause
 * without a final period, such as `Windows has no SIGSTOP`, so that it can be embedded in a sentence.
 */
export type Abilities = Readonly<Partial<Record<Ability, string>>>;

/** What limits a cluster. A part that is omitted sets no limits. */
interface AbilitySources {
  readonly systemAbilities?: Abilities | undefined;
  readonly protocol?: string | undefined;
  readonly engine?: 'process' | 'simulation' | undefined;
}

/** Returns a table in which all the given abilities are missing for the same reason. */
export function withoutAbilities(abilities: readonly Ability[], reason: string): Abilities {
  return Object.fromEntries(abilities.map((ability) => [ability, reason]));
}

const MEMBER_COMMANDS = ['add-node', 'promote', 'demote', 'remove-node', 'replace-node'] as const;

/** If an ability on the left is missing, those on the right are missing too, by default for the same reason. */
const DEPENDENT_ABILITIES: readonly (readonly [Ability, readonly Ability[]])[] = [
  ['change-membership', [...MEMBER_COMMANDS, 'leave-joint', 'force-new-cluster']],
  ['transfer', ['transfer-leadership']],
  ['transfer-leadership', ['transfer']],
  ['stepping', ['step', 'stop-at-finding']],
  ['copy-disk', ['stale-disk']],
];

const FIXED_MEMBERS = withoutAbilities(
  MEMBER_COMMANDS,
  'membership in Paxos is fixed when the cluster starts',
);

const BY_PROTOCOL: Readonly<Record<ProtocolId, Abilities>> = {
  raft: {},
  paxos: {
    ...PAXOS_UNSUPPORTED_COMMANDS,
    ...FIXED_MEMBERS,
    transfer: 'Paxos has no leadership transfer; any node that times out can win, however far behind it is',
  },
  'basic-paxos': {
    ...BASIC_PAXOS_UNSUPPORTED_COMMANDS,
    ...FIXED_MEMBERS,
    transfer: 'basic Paxos has no leader; every node proposes for its own clients',
  },
};

const IN_SIMULATION: Abilities = Object.fromEntries(
  (['failing-sync', 'full-disk', 'bit-rot', 'stale-disk'] as const).map((type) => [
    type,
    `The simulation does not support ${type}, which needs real disks`,
  ]),
);

/** What a simulated cluster with many Raft groups cannot do. It is that cluster's `systemAbilities`. */
export const MANY_GROUPS_ABILITIES: Abilities = {
  'change-membership': 'with many groups, the replicas of each range are fixed when the cluster starts',
  'copy-disk': 'the simulation cannot copy a disk that many groups share',
  ...withoutAbilities(
    ['transfer', 'campaign', 'forget-leader', 'snapshot', 'set-options'],
    'this command addresses one Raft group, but the cluster has many',
  ),
  ...withoutAbilities(
    ['hold', 'release', 'stepping'],
    'messages can be held and released one by one only in a cluster with one Raft group',
  ),
  ...withoutAbilities(
    ['rate', 'slice'],
    'the simulation cannot divide a limited bandwidth among many groups',
  ),
};

/** Combines the limits of a cluster. If several parts lack an ability, the system's reason takes precedence. */
export function getAbilities({ systemAbilities, protocol = '', engine }: AbilitySources): Abilities {
  const missing: Partial<Record<Ability, string>> = {
    ...(engine === 'simulation' && IN_SIMULATION),
    ...(Object.hasOwn(BY_PROTOCOL, protocol) && BY_PROTOCOL[protocol as ProtocolId]),
    ...systemAbilities,
  };
  for (const [needed, dependents] of DEPENDENT_ABILITIES) {
    const reason = missing[needed];
    if (reason !== undefined) for (const dependent of dependents) missing[dependent] ??= reason;
  }
  return missing;
}

/** Returns the reason why a fault cannot be injected, or undefined if it can. */
export function explainMissingFault(
  missing: Abilities,
  {
    type,
    point,
    write,
  }: {
    readonly type: Fault['type'];
    readonly point?: string | undefined;
    readonly write?: DelayDistribution;
  },
): string | undefined {
  if (missing[type] !== undefined) return missing[type];
  if (point !== undefined) return missing['crash-points'];
  return write === undefined || write.kind === 'fixed' ? undefined : missing['random-disk-delays'];
}
