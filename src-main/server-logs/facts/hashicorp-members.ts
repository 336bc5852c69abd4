/** Extracts the membership, and the server's own identity and settings, from hashicorp/raft log lines. */
import type { LogFact, MemberRef, LoggedMembers } from './facts.ts';
import type { LogFields } from '../lines/log-line.ts';
import { toMemberNameRef, getStringField } from './go-values.ts';

/**
 * A message pattern, and a function that builds facts from the line's fields, the captured groups and the
 * component that logged the line.
 */
export type MessagePattern = readonly [
  form: RegExp,
  told: (fields: LogFields, parts: readonly string[], component: string) => readonly LogFact[],
];

const UUID = /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

export const MEMBERSHIP_PATTERNS: readonly MessagePattern[] = [
  [
    /^initial configuration(?: \(index=(\d+)\): (\[.*\]))?$/i,
    (fields, [index = getStringField(fields, 'index'), servers = getStringField(fields, 'servers')]) => [
      // A server without any configuration has never been part of a cluster.
      {
        kind: 'start',
        term: index === '0' && servers === '[]' ? 0 : undefined,
        applied: undefined,
        last: undefined,
      },
      ...configurationIn(servers),
    ],
  ],
  [/^updating configuration$/i, (fields) => configurationIn(getStringField(fields, 'servers'))],
  // The first line that a Vault process logs. Its Raft instance may start much later.
  [/^proxy environment$/i, () => [{ kind: 'begin' }]],
  // The first lines of a Nomad process. On a busy machine, they come well before its Raft instance starts.
  [/^(?:Starting Nomad agent\.\.\.|setting up raft bolt store)$/, () => [{ kind: 'begin' }]],
  // Vault logs its whole Raft configuration.
  [
    /^creating Raft$/i,
    (fields) => {
      const config = getStringField(fields, 'config');
      const settings = parseVaultSettings(config);
      const [, id] = /\bLocalID:"([^"]+)"/.exec(config) ?? [];
      if (id === undefined) return settings;
      // A configured node id doubles as a display name. Skip UUIDs, which Vault generates when no id is
      // configured.
      const called: LogFact[] = UUID.test(id) ? [] : [{ kind: 'alias', refs: [id], called: id }];
      return [{ kind: 'self', member: id }, ...called, ...settings];
    },
  ],
  [
    /^(?:serf: )?EventMemberJoin: (\S+) \S+$/i,
    (_fields, [name = ''], component) => {
      const called = /\blan\b/.test(component) ? name : shortName(name);
      return [
        { kind: 'alias', refs: [toMemberNameRef(called)], called },
        { kind: 'joined', member: toMemberNameRef(called) },
      ];
    },
  ],
  [
    /^(?:adding (LAN )?server:? ?(?:(\S+) \(Addr: (\S+)\).*)?|server event)$/i,
    (fields, [lan, name, address], component) => {
      const [, told = name ?? getStringField(fields, 'name'), at = address ?? addressOf(fields['addr'])] =
        /^(\S+) \(Addr: (\S+)\)/.exec(getStringField(fields, 'server')) ?? [];
      if (told === '' || at === '') return [];
      const called = lan !== undefined || component === 'consul' ? told : shortName(told);
      return [{ kind: 'alias', refs: [at.replace(/^tcp\//, ''), toMemberNameRef(called)], called }];
    },
  ],
  [
    /^new leader elected(?:: (\S+))?$/i,
    (fields, [name]) => {
      const leader = name ?? getStringField(fields, 'payload');
      const ref = toMemberNameRef(leader);
      return leader === '' ? [] : [{ kind: 'leader', leader: ref, term: undefined, isHearsay: true }];
    },
  ],
];

/** Go prints an unsigned field in hexadecimal. */
const VAULT_COUNTS = {
  snapshotEveryEntries: /\bSnapshotThreshold:(0x[\da-f]{1,8})\b/,
  snapshotKeepEntries: /\bTrailingLogs:(0x[\da-f]{1,8})\b/,
  maxEntriesPerMessage: /\bMaxAppendEntries:(\d{1,9})\b/,
} as const;

/**
 * Reads the timers from the leader's lease, which is half of the election timeout. The logged `ElectionTimeout` and
 * `HeartbeatTimeout` would mislead, because Vault triples them while it starts.
 */
function parseVaultSettings(config: string): LogFact[] {
  const [, leaseNs] = /\bLeaderLeaseTimeout:([1-9]\d{6,14}),/.exec(config) ?? [];
  if (leaseNs === undefined) return [];
  const electionTimeoutMs = (2 * Number(leaseNs)) / 1e6;
  const [, disabled] = /\bPreVoteDisabled:(true|false)\b/.exec(config) ?? [];
  const preVote = disabled !== undefined && { preVote: disabled === 'false' };
  const counts = Object.entries(VAULT_COUNTS).flatMap(([name, pattern]) => {
    const [, count] = pattern.exec(config) ?? [];
    return count === undefined ? [] : [[name, Number(count)] as const];
  });
  return [
    {
      kind: 'settings',
      settings: {
        electionTimeoutMs,
        heartbeatMs: electionTimeoutMs / 10,
        ...preVote,
        ...Object.fromEntries(counts),
      },
    },
  ];
}

/**
 * Removes the suffix from a name such as `alpha.global`. Nomad appends the region, and Consul appends the
 * data centre in its WAN pool. An IP address without a suffix stays whole.
 */
function shortName(name: string): string {
  return /^\d+(?:\.\d+){3}$/.test(name) ? name : name.replace(/\.[\w-]+$/, '');
}

/** Returns an address such as `10.0.0.1:4647`. JSON logs have the IP and port as separate fields. */
function addressOf(value: unknown): string {
  if (typeof value === 'string') return value;
  const { IP, Port } = (value ?? {}) as LogFields;
  return typeof IP === 'string' && typeof Port === 'number' ? `${IP}:${Port}` : '';
}

/** Parses a server list: `[{Suffrage:Voter ID:… Address:…} …]`. */
function configurationIn(servers: string): LogFact[] {
  const voters: MemberRef[] = [];
  const learners: MemberRef[] = [];
  const aliases: LogFact[] = [];
  for (const [, suffrage, id = '', address = ''] of servers.matchAll(
    /\{Suffrage:(\w+) ID:(\S+) Address:([^\s}]+)\}/g,
  )) {
    (suffrage === 'Voter' ? voters : learners).push(id);
    aliases.push({ kind: 'alias', refs: [id, address] });
  }
  const members: LoggedMembers = { voters, outgoing: [], learners, learnersNext: [], autoLeave: false };
  return [...aliases, { kind: 'members', members }];
}
