/**
 * Extracts facts from the log lines of servers built on hashicorp/raft: Consul, Nomad and Vault. Since
 * version 1.1 the library logs most values as fields. Older versions put them in the message, which starts
 * with the same words.
 */
import type { Fact, MemberRef } from './facts.ts';
import { MEMBER_SENTENCES, type Sentence } from './hashicorp-members.ts';
import type { Fields, LogLine } from './log-line.ts';
import { countIn, countOf, durationMs, signalOf, textIn } from './values.ts';

const NO_LEADER_HEARD = 'it did not hear from a leader in time';
const NO_QUORUM = 'it did not hear from a quorum before its lease expired';

/** The message patterns, mostly case-insensitive. The older forms include their values in the message. */
const SENTENCES: readonly Sentence[] = [
  ...MEMBER_SENTENCES,
  [
    /^(?:Node at (\S+) \[Follower\] )?entering follower state(?: \(Leader: "(.*)"\))?$/i,
    (fields, [self, leader]) => [
      ...selfAt(self ?? addressIn(fields, 'follower')),
      { kind: 'role', to: 'follower', term: undefined },
      ...leaderNamesIn(fields, 'leader'),
      ...following(leader ?? leaderIn(fields, 'leader')),
    ],
  ],
  [
    /^heartbeat timeout (?:from "(.*)" )?reached, starting election$/i,
    (fields, [leader]) => [
      ...leaderNamesIn(fields, 'last-leader'),
      ...following(leader ?? leaderIn(fields, 'last-leader')),
      { kind: 'leader', leader: undefined, term: undefined },
      ...because(NO_LEADER_HEARD),
    ],
  ],
  [
    /^election timeout reached, restarting election$/i,
    () => because('no candidate won the election in time'),
  ],
  [
    /^(?:Node at (\S+) \[Candidate\] )?entering candidate state(?: in term (\d+))?$/i,
    (fields, [self, term]) => [
      ...selfAt(self ?? addressIn(fields, 'node')),
      { kind: 'role', to: 'candidate', term: countOf(term) ?? countIn(fields, 'term'), mayBePre: true },
    ],
  ],
  [
    /^pre-vote successful, starting election$/,
    (fields) => [
      { kind: 'preVotes' },
      ...because(`pre-votes: ${textIn(fields, 'tally')}`),
      { kind: 'role', to: 'candidate', term: countIn(fields, 'term') },
    ],
  ],
  [/^pre-vote campaign failed/, () => [{ kind: 'preVotes' }]],
  [
    /^vote granted(?: from (\S+) in term (\d+)\..*)?$/i,
    (fields, [voter, term]) => [
      {
        kind: 'answer',
        pre: false,
        voter: voter ?? textIn(fields, 'from'),
        term: countOf(term) ?? countIn(fields, 'term') ?? 0,
        granted: true,
      },
    ],
  ],
  [
    /^election won(?:\. Tally: (\d+))?$/i,
    (fields, [tally]) => because(`votes: ${tally ?? textIn(fields, 'tally')}`),
  ],
  [
    /^(?:Node at (\S+) \[Leader\] )?entering leader state$/i,
    (fields, [self]) => [
      ...selfAt(self ?? addressIn(fields, 'leader')),
      { kind: 'role', to: 'leader', term: undefined },
    ],
  ],
  [/^voting for self$/, (fields) => [{ kind: 'self', member: textIn(fields, 'id') }]],
  [
    /^asking for vote$/,
    (fields) => [
      { kind: 'alias', refs: [textIn(fields, 'from'), textIn(fields, 'address')] },
      {
        kind: 'ask',
        pre: false,
        to: textIn(fields, 'from'),
        term: countIn(fields, 'term') ?? 0,
        last: undefined,
      },
    ],
  ],
  [/^added peer (\S+), starting replication$/i, (_fields, [peer = '']) => [{ kind: 'other', member: peer }]],
  [/^added peer, starting replication$/i, (fields) => [{ kind: 'other', member: textIn(fields, 'peer') }]],
  [
    /^failed to contact(?: (\S+) in (\S+))?$/i,
    (fields, [peer, took]) => {
      const member = peer ?? textIn(fields, 'server-id');
      return [
        { kind: 'other', member },
        { kind: 'link', peer: member, isUp: false, reason: `no response for ${silence(fields, took)}` },
      ];
    },
  ],
  [
    /^pipelining replication(?: to peer \{\w+ (\S+) (\S+)\})?$/i,
    (fields, [id, address]) => {
      const peer = serverIn(fields, 'peer', id, address);
      return [
        ...peer.facts,
        { kind: 'link', peer: peer.ref, isUp: true, reason: 'the peer is accepting entries' },
        { kind: 'follower', follower: peer.ref },
      ];
    },
  ],
  [
    /^failed to (?:make requestVote RPC|appendEntries to|heartbeat to)(?: \{\w+ (\S+) (\S+)\}.*)?$/i,
    (fields, [id, address]) => {
      const name = 'target' in fields ? 'target' : 'peer';
      const peer = serverIn(fields, name, id, address);
      const ref = peer.ref || textIn(fields, name);
      return ref === ''
        ? []
        : [
            ...peer.facts,
            { kind: 'link', peer: ref, isUp: false, reason: textIn(fields, 'error') || 'no response' },
          ];
    },
  ],
  [/^failed to contact quorum of nodes, stepping down$/i, () => because(NO_QUORUM, { isAlone: true })],
  [
    /^(?:peer .* has newer term|peer has newer term), stopping replication/i,
    () => because('another server is in a later term'),
  ],
  [/^new leader elected, stepping down$/i, () => because('another server is leader of a later term')],
  [
    /^lost leadership because received a requestVote with a newer term$/,
    () => because('another server requested votes in a later term'),
  ],
  [
    /^rejecting (pre-)?vote request (?:from (\S+) )?since (we have a leader|our last (?:term|index) is greater|node is not (?:in configuration|a voter))(?:: (\S+))?/i,
    (fields, [pre, from, why = '', leader]) => {
      const candidate = from ?? (textIn(fields, 'from') || textIn(fields, 'candidate'));
      const loyalTo = leader ?? textIn(fields, 'leader');
      return [
        { kind: 'other', member: candidate },
        ...leaderNamesIn(fields, 'leader'),
        ...following(loyalTo),
        {
          kind: 'cast',
          pre: pre !== undefined,
          candidate,
          term: undefined,
          granted: false,
          reason: refusal(why, loyalTo),
        },
      ];
    },
  ],
  [
    /^(?:snapshot complete up to|snapshot to (\d+) complete)$/i,
    (fields, [index]) => savedAt(countOf(index) ?? countIn(fields, 'index')),
  ],
  [
    /^installing snapshot on$/i,
    (fields) => {
      const [, term, index] = /^(\d+)-(\d+)-\d+$/.exec(textIn(fields, 'id')) ?? [];
      const peer = textIn(fields, 'peer');
      return [
        { kind: 'other', member: peer },
        { kind: 'snapshot', stage: 'sending', index: countOf(index) ?? 0, term: countOf(term), peer },
      ];
    },
  ],
  [
    /^(?:==> )?(?:caught\b(.*)|gracefully shutting down agent.*|vault shutdown triggered.*|vault is sealed)$/i,
    (fields, [signal = '']) => [{ kind: 'stop', signal: signalOf(signal + textIn(fields, 'signal')) }],
  ],
];

/** Returns the facts in a line. Most lines have none. */
export function hashicorpFacts({ message, fields }: LogLine): readonly Fact[] {
  for (const [form, told] of SENTENCES) {
    const found = form.exec(message);
    if (found !== null) return told(fields, found.slice(1));
  }
  return [];
}

/** Extracts the address from `Node at 10.0.0.1:8300 [Follower]`. JSON logs omit it. */
function addressIn(fields: Fields, name: string): string | undefined {
  return /^Node at (\S+) \[/.exec(textIn(fields, name))?.[1];
}

/** Ignores wildcard addresses, because they do not distinguish servers. */
function selfAt(address: string | undefined): Fact[] {
  if (address === undefined || /^(?:\[::\]|0\.0\.0\.0|):/.test(address)) return [];
  return [{ kind: 'self', member: address }];
}

/** Parses a server given as `{Voter ID ADDRESS}` or as the equivalent object. */
function serverIn(
  fields: Fields,
  name: string,
  toldId?: string,
  toldAddress?: string,
): { ref: MemberRef; facts: Fact[] } {
  const value = fields[name];
  const told = typeof value === 'object' && value !== null ? (value as Fields) : {};
  const [, id = toldId ?? textIn(told, 'ID'), address = toldAddress ?? textIn(told, 'Address')] =
    /^\{\w+ (\S+) (\S+)\}$/.exec(textIn(fields, name)) ?? [];
  if (id === '') return { ref: '', facts: [] };
  const refs = address === '' ? [id] : [id, address];
  return {
    ref: id,
    facts: [
      { kind: 'alias', refs },
      { kind: 'other', member: id },
    ],
  };
}

/**
 * Returns the leader's id if the line has one, and its address otherwise. An address may be reused by another
 * server.
 */
function leaderIn(fields: Fields, name: string): string {
  return textIn(fields, `${name}-id`) || leaderAddressIn(fields, name);
}

function leaderAddressIn(fields: Fields, name: string): string {
  return textIn(fields, `${name}-address`) || textIn(fields, `${name}-addr`) || textIn(fields, name);
}

/** Links the leader's id and address, if the line has both. */
function leaderNamesIn(fields: Fields, name: string): Fact[] {
  const refs = [textIn(fields, `${name}-id`), leaderAddressIn(fields, name)];
  return refs.includes('') ? [] : [{ kind: 'alias', refs }];
}

function following(leader: string): Fact[] {
  return leader === '' ? [] : [{ kind: 'leader', leader, term: undefined }];
}

function because(reason: string, more: { isAlone?: true } = {}): Fact[] {
  return [{ kind: 'because', reason, ...more }];
}

function silence(fields: Fields, took: string | undefined): string {
  const { time } = fields;
  // JSON logs give durations in nanoseconds.
  const ms = typeof time === 'number' ? time / 1e6 : durationMs(took ?? textIn(fields, 'time'));
  return ms === undefined ? 'too long' : `${Math.round(ms)} ms`;
}

function refusal(why: string, leader: string): string {
  if (/leader/i.test(why)) return `it still follows {${leader}}`;
  return /last/i.test(why) ? 'the candidate’s log is behind' : 'the candidate is not a voter';
}

function savedAt(index: number | undefined): Fact[] {
  return index === undefined ? [] : [{ kind: 'snapshot', stage: 'saved', index, term: undefined }];
}
