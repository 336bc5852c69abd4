import { describe, expect, it } from 'vitest';
import type { LogFact } from '../../../src-main/server-logs/facts/facts.ts';
import { recognizeLine } from '../../../src-main/server-logs/facts/log-system.ts';
import type { LogSourceSystem } from '../../../src-main/server-logs/facts/log-system.ts';
import { LineClock } from '../../../src-main/server-logs/reading/line-clock.ts';
import { unwrapLine } from '../../../src-main/server-logs/reading/unwrap.ts';

function unwrap(text: string) {
  const found = unwrapLine(text);
  if (found === undefined) throw new Error(`no line: ${text}`);
  return found;
}

function told(system: LogSourceSystem, text: string): { at: string | null; facts: readonly LogFact[] } {
  const { line, stamp, wrapper } = unwrap(text);
  const time = new LineClock(Date.UTC(2026, 5), () => undefined).next(stamp, wrapper.stamp);
  const at = time === undefined ? null : new Date(time.atUs / 1_000).toISOString();
  return { at, facts: recognizeLine(line, system)?.facts ?? [] };
}

const LEADS = [
  { kind: 'self', member: 'c4' },
  { kind: 'role', to: 'leader', term: 7 },
];

describe('an etcd log line', () => {
  it.each([
    [
      'JSON',
      '{"level":"info","ts":"2026-05-01T12:00:03.250+0200","logger":"raft","msg":"c4 became leader at term 7"}',
    ],
    ['zap’s text format', '2026-05-01T10:00:03.250Z\tinfo\traft\traft/raft.go:9\tc4 became leader at term 7'],
    ['the older text format', '2026-05-01 10:00:03.250000 I | raft: c4 became leader at term 7'],
    ['journald', 'May 01 10:00:03.250 host1 etcd[812]: c4 became leader at term 7'],
    [
      'a container log',
      '2026-05-01T10:00:03.251Z stderr F {"level":"info","ts":"2026-05-01T10:00:03.250Z","msg":"c4 became leader at term 7"}',
    ],
    [
      'Docker’s JSON log',
      '{"log":"{\\"ts\\":\\"2026-05-01T10:00:03.250Z\\",\\"msg\\":\\"c4 became leader at term 7\\"}\\n","stream":"stderr","time":"2026-05-01T10:00:04Z"}',
    ],
    [
      'journald in JSON',
      '{"__REALTIME_TIMESTAMP":"1777629603250000","MESSAGE":"c4 became leader at term 7"}',
    ],
  ])('gives the same facts in %s', (_how, text) => {
    expect(told('etcd', text)).toEqual({ at: '2026-05-01T10:00:03.250Z', facts: LEADS });
  });

  it('gives the reason for a rejected vote, and both log positions', () => {
    const text =
      '{"ts":"2026-05-01T10:00:00Z","msg":"c4 [logterm: 3, index: 9, vote: 0] rejected MsgVote from d5 [logterm: 3, index: 7] at term 4"}';
    expect(told('etcd', text).facts[1]).toEqual({
      kind: 'cast',
      pre: false,
      candidate: 'd5',
      term: 4,
      granted: false,
      last: { index: 7, term: 3 },
      reason: 'the candidate’s log (index 7, term 3) is behind its own (index 9, term 3)',
      behind: { candidate: { index: 7, term: 3 }, voter: { index: 9, term: 3 } },
    });
  });

  it('gives no term for an ignored vote request, because the logged one is the voter’s', () => {
    const text =
      '{"ts":"2026-05-01T10:00:00Z","msg":"c4 [logterm: 3, index: 9, vote: 0] ignored MsgVote from d5 [logterm: 3, index: 9] at term 3: lease is not expired"}';
    expect(told('etcd', text).facts[1]).toMatchObject({ kind: 'cast', term: undefined });
  });

  it('gives the members of a joint configuration, which etcd writes in decimal', () => {
    const text =
      '{"ts":1777629600.5,"msg":"c4 switched to configuration voters=(196 213)&&(196) learners=(255) autoleave"}';
    expect(told('etcd', text).facts[1]).toEqual({
      kind: 'members',
      members: {
        voters: ['c4', 'd5'],
        outgoing: ['c4'],
        learners: ['ff'],
        learnersNext: [],
        autoLeave: true,
      },
    });
  });
});

describe('a hashicorp/raft log line', () => {
  it.each([
    [
      'text',
      '2026-05-01T10:00:03.250Z [INFO]  agent.server.raft: entering candidate state: node="Node at 10.0.0.4:8300 [Candidate]" term=5',
    ],
    [
      'the older text format',
      '2026/05/01 10:00:03.250 [INFO] raft: Node at 10.0.0.4:8300 [Candidate] entering Candidate state in term 5',
    ],
  ])('gives the same facts in %s', (_how, text) => {
    expect(told('hashicorp/raft', text)).toEqual({
      at: '2026-05-01T10:00:03.250Z',
      facts: [
        { kind: 'self', member: '10.0.0.4:8300' },
        { kind: 'role', to: 'candidate', term: 5, mayBePre: true },
      ],
    });
  });

  it('gives votes at debug level', () => {
    const text = '2026-05-01T10:00:03.250Z [DEBUG] storage.raft: vote granted: from=x2 term=5 tally=2';
    expect(told('hashicorp/raft', text).facts).toEqual([
      { kind: 'answer', pre: false, voter: 'x2', term: 5, granted: true },
    ]);
  });

  it.each([
    [
      'Nomad in JSON',
      '{"@message":"adding server","@module":"nomad","@timestamp":"2026-05-01T10:00:03Z","addr":{"IP":"10.0.0.4","Port":4647,"Zone":""},"dc":"dc1","name":"ada.global"}',
      '10.0.0.4:4647',
    ],
    [
      'Nomad in text',
      '2026-05-01T10:00:03Z [INFO]  nomad: adding server: name=ada.global addr=10.0.0.4:4647 dc=dc1',
      '10.0.0.4:4647',
    ],
    [
      'Consul',
      '2026-05-01T10:00:03Z [INFO]  agent.server: Adding LAN server: server="ada (Addr: tcp/10.0.0.4:8300) (DC: dc1)"',
      '10.0.0.4:8300',
    ],
  ])('gives the name of a node for %s', (_who, text, address) => {
    expect(told('hashicorp/raft', text).facts).toEqual([
      { kind: 'alias', refs: [address, 'name ada'], called: 'ada' },
    ]);
  });

  it('gives a rejected pre-vote, which is not a vote', () => {
    const text =
      '2026-05-01T10:00:03Z [WARN]  nomad.raft: rejecting pre-vote request since we have a leader: from=10.0.0.4:4647 leader=10.0.0.5:4647 leader-id=x5';
    expect(told('hashicorp/raft', text).facts).toContainEqual(
      expect.objectContaining({ kind: 'cast', pre: true, candidate: '10.0.0.4:4647', granted: false }),
    );
    // Other servers may know only the id of a leader whose log is missing.
    expect(told('hashicorp/raft', text).facts).toContainEqual({
      kind: 'alias',
      refs: ['x5', '10.0.0.5:4647'],
    });
  });

  it('gives the members after a change and, for Vault, the server that wrote it', () => {
    const changed =
      '2026-05-01T10:00:03Z [INFO]  storage.raft: updating configuration: command=AddNonvoter server-id=bob servers="[{Suffrage:Voter ID:ada Address:10.0.0.4:8201} {Suffrage:Nonvoter ID:bob Address:10.0.0.5:8201}]"';
    expect(told('hashicorp/raft', changed).facts.at(-1)).toMatchObject({
      kind: 'members',
      members: { voters: ['ada'], learners: ['bob'] },
    });
    const created =
      '{"@message":"creating Raft","@timestamp":"2026-05-01T10:00:03Z","config":"&raft.Config{ProtocolVersion:3, LocalID:\\"bob\\"}"}';
    expect(told('hashicorp/raft', created).facts).toEqual([
      { kind: 'self', member: 'bob' },
      { kind: 'alias', refs: ['bob'], called: 'bob' },
    ]);
  });

  it('does not identify its server in JSON', () => {
    const text =
      '{"@level":"info","@message":"entering candidate state","@module":"nomad.raft","@timestamp":"2026-05-01T10:00:03.250000Z","node":{},"term":5}';
    expect(told('hashicorp/raft', text).facts).toEqual([
      { kind: 'role', to: 'candidate', term: 5, mayBePre: true },
    ]);
  });
});

it.each([
  ['2026-05-01 10:00:03 I | raft: c4 became leader at term 7', { system: 'etcd', product: undefined }],
  [
    '2026-05-01T10:00:03Z [WARN]  storage.raft: heartbeat timeout reached, starting election: last-leader=',
    { system: 'hashicorp/raft', product: 'Vault' },
  ],
  [
    '2019-12-03T09:15:02.020Z [INFO]  nomad: raft: Election won. Tally: 2',
    { system: 'hashicorp/raft', product: 'Nomad' },
  ],
])('recognises which system wrote %s', (text, program) => {
  expect(recognizeLine(unwrap(text).line)).toMatchObject({ ...program, isIdentifying: true });
});

it.each([
  ['etcd', '2026-05-01 10:00:03 I | etcdserver: c4 finished leadership transfer from c4 to d5 (took 1ms)'],
  [
    'hashicorp/raft',
    '2026-05-01T10:00:03Z [INFO]  nomad.operator: transferred leadership: from_peer_id=c4 to_peer_id=d5',
  ],
] as const)('finds the end of a leadership transfer of %s', (system, text) => {
  expect(told(system, text).facts.at(-1)).toMatchObject({ kind: 'transfer', stage: 'ended', to: 'd5' });
});

it('finds no facts in the lines of other programs', () => {
  for (const text of ['2026-05-01T10:00:03Z [INFO] web: started', '{"msg":"hello","ts":1}'])
    expect(recognizeLine(unwrap(text).line)).toBeUndefined();
});
