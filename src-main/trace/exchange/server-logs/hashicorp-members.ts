/** Extracts the membership and the server's own identity from hashicorp/raft log lines. */
import type { Fact, MemberRef, ToldMembers } from './facts.ts';
import type { Fields } from './log-line.ts';
import { nameRef, textIn } from './values.ts';

/** A message pattern, and a function that builds facts from the line's fields and the captured groups. */
export type Sentence = readonly [
  form: RegExp,
  told: (fields: Fields, parts: readonly string[]) => readonly Fact[],
];

const UUID = /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

export const MEMBER_SENTENCES: readonly Sentence[] = [
  [
    /^initial configuration(?: \(index=\d+\): (\[.*\]))?$/i,
    (fields, [servers]) => [
      { kind: 'start', term: undefined, applied: undefined, last: undefined },
      ...configurationIn(servers ?? textIn(fields, 'servers')),
    ],
  ],
  [/^updating configuration$/i, (fields) => configurationIn(textIn(fields, 'servers'))],
  // Vault's first log line. Its Raft instance may start much later.
  [/^proxy environment$/i, () => [{ kind: 'begin' }]],
  // Vault logs its whole Raft configuration.
  [
    /^creating Raft$/i,
    (fields) => {
      const [, id] = /\bLocalID:"([^"]+)"/.exec(textIn(fields, 'config')) ?? [];
      if (id === undefined) return [];
      // Vault generates a UUID if no node id is configured.
      const called: Fact[] = UUID.test(id) ? [] : [{ kind: 'alias', refs: [id], called: id }];
      return [{ kind: 'self', member: id }, ...called];
    },
  ],
  [
    /^serf: EventMemberJoin: (\S+) \S+$/i,
    (_fields, [name = '']) => {
      const called = shortName(name);
      return [
        { kind: 'alias', refs: [nameRef(called)], called },
        { kind: 'joined', member: nameRef(called) },
      ];
    },
  ],
  [
    /^adding (?:LAN )?server:? ?(?:(\S+) \(Addr: (\S+)\).*)?$/i,
    (fields, [name, address]) => {
      const [, told = name ?? textIn(fields, 'name'), at = address ?? addressOf(fields['addr'])] =
        /^(\S+) \(Addr: (\S+)\)/.exec(textIn(fields, 'server')) ?? [];
      if (told === '' || at === '') return [];
      const called = shortName(told);
      return [{ kind: 'alias', refs: [at.replace(/^tcp\//, ''), nameRef(called)], called }];
    },
  ],
  [
    /^new leader elected(?:: (\S+))?$/i,
    (fields, [name]) => {
      const leader = name ?? textIn(fields, 'payload');
      const ref = nameRef(shortName(leader));
      return leader === '' ? [] : [{ kind: 'leader', leader: ref, term: undefined, isHearsay: true }];
    },
  ],
];

/**
 * Removes the suffix from a name such as `alpha.global`. Nomad appends the region, and Consul appends the
 * data centre if there are several.
 */
function shortName(name: string): string {
  return name.replace(/\.[\w-]+$/, '');
}

/** Returns an address such as `10.0.0.1:4647`. JSON logs have the IP and port as separate fields. */
function addressOf(value: unknown): string {
  if (typeof value === 'string') return value;
  const { IP, Port } = (value ?? {}) as Fields;
  return typeof IP === 'string' && typeof Port === 'number' ? `${IP}:${Port}` : '';
}

/** Parses a server list: `[{Suffrage:Voter ID:… Address:…} …]`. */
function configurationIn(servers: string): Fact[] {
  const voters: MemberRef[] = [];
  const learners: MemberRef[] = [];
  const aliases: Fact[] = [];
  for (const [, suffrage, id = '', address = ''] of servers.matchAll(
    /\{Suffrage:(\w+) ID:(\S+) Address:([^\s}]+)\}/g,
  )) {
    (suffrage === 'Voter' ? voters : learners).push(id);
    aliases.push({ kind: 'alias', refs: [id, address] });
  }
  const members: ToldMembers = { voters, outgoing: [], learners, learnersNext: [], autoLeave: false };
  return [...aliases, { kind: 'members', members }];
}
