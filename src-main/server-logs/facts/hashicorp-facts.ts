/**
 * Extracts facts from the log lines of servers built on hashicorp/raft: Consul, Nomad and Vault. Since
 * version 1.1 the library logs most values as fields. Older versions put them in the message, which starts
 * with the same words.
 */
import { IS_LEADER, type LogFact, type MemberRef } from './facts.ts';
import { MEMBERSHIP_PATTERNS, type MessagePattern } from './hashicorp-members.ts';
import { parseHclogDuration } from './hashicorp-warnings.ts';
import { createPatternFilter } from './pattern-filter.ts';
import { classifyWriteError } from './error-texts.ts';
import type { LogFields, LogLine } from '../lines/log-line.ts';
import { getIntegerField, parseCount, toSignalName, getStringField } from './go-values.ts';

const NO_LEADER_HEARD = 'it did not hear from a leader in time';
const NO_QUORUM = 'it did not hear from a quorum before its lease expired';
/** A call that a leader started can fail, and be repeated, until its timeout or its backoff ends. */
const REPLICATES: LogFact = { kind: 'status', ledWithinMs: 15_000 };
const LOST_LEADERSHIP: LogFact = { kind: 'status', hasLostLeadership: true };
/** The signals that make an agent reload its configuration or report its state, or that it ignores. JSON logs give their numbers on Linux. */
const HARMLESS_SIGNAL = /hangup|SIGHUP|broken pipe|user defined signal|^(?:1|10|12|13)$/i;

/** The message patterns, mostly case-insensitive. The older forms include their values in the message. */
const MESSAGE_PATTERNS: readonly MessagePattern[] = [
  ...MEMBERSHIP_PATTERNS,
  [/^marked as sealed$/, () => [{ kind: 'stop', signal: 'SIGTERM', seal: 'begun' }]],
  [/^vault is sealed$/, () => [{ kind: 'stop', signal: 'SIGTERM', seal: 'done' }]],
  // In Nomad's text format, this is the first line of a shutdown that has a timestamp.
  [/^requesting shutdown$/i, () => [{ kind: 'stop', signal: 'SIGTERM' }]],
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
      ...followingOther(leader ?? leaderIn(fields, 'last-leader')),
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
      {
        kind: 'role',
        to: 'candidate',
        term: parseCount(term) ?? getIntegerField(fields, 'term'),
        mayBePre: true,
      },
    ],
  ],
  [
    /^pre-vote successful, starting election$/,
    (fields) => [
      { kind: 'preVotes' },
      ...because(`pre-votes: ${getStringField(fields, 'tally')}`),
      { kind: 'role', to: 'candidate', term: getIntegerField(fields, 'term') },
    ],
  ],
  [/^pre-vote campaign failed/, () => [{ kind: 'preVotes' }]],
  [
    /^vote granted(?: from (\S+) in term (\d+)\..*)?$/i,
    (fields, [voter, term]) => [
      {
        kind: 'answer',
        pre: false,
        voter: voter ?? getStringField(fields, 'from'),
        term: parseCount(term) ?? getIntegerField(fields, 'term') ?? 0,
        granted: true,
      },
    ],
  ],
  [
    /^election won(?:\. Tally: (\d+))?$/i,
    (fields, [tally]) => [
      {
        kind: 'status',
        term: getIntegerField(fields, 'term'),
        quorum: parseCount(tally) ?? getIntegerField(fields, 'tally'),
      },
      ...because(`votes: ${tally ?? getStringField(fields, 'tally')}`),
    ],
  ],
  [
    /^(?:Node at (\S+) \[Leader\] )?entering leader state$/i,
    (fields, [self]) => [
      ...selfAt(self ?? addressIn(fields, 'leader')),
      { kind: 'role', to: 'leader', term: undefined },
    ],
  ],
  [/^voting for self$/, (fields) => [{ kind: 'self', member: getStringField(fields, 'id') }]],
  [
    /^asking for vote$/,
    (fields) => [
      { kind: 'alias', refs: [getStringField(fields, 'from'), getStringField(fields, 'address')] },
      {
        kind: 'ask',
        pre: false,
        to: getStringField(fields, 'from'),
        term: getIntegerField(fields, 'term') ?? 0,
        last: undefined,
      },
    ],
  ],
  [
    /^added peer (\S+), starting replication$/i,
    (_fields, [peer = '']) => [IS_LEADER, { kind: 'other', member: peer }],
  ],
  [
    /^added peer, starting replication$/i,
    (fields) => [IS_LEADER, { kind: 'other', member: getStringField(fields, 'peer') }],
  ],
  [
    /^failed to contact(?: (\S+) in (\S+))?$/i,
    (fields, [peer, took]) => {
      const member = peer ?? getStringField(fields, 'server-id');
      return [
        IS_LEADER,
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
    /^failed to (?:(make requestVote RPC)(?: to)?|appendEntries to|heartbeat to)(?: (?:\{\w+ (\S+) (\S+)\}|(\S+:\d+))(?:: (.*))?)?$/i,
    (fields, [voteRequest, id, address, onlyAddress, error]) => {
      const name = 'target' in fields ? 'target' : 'peer';
      const peer = serverIn(fields, name, id, address);
      const ref = peer.ref || onlyAddress || getStringField(fields, name);
      return ref === ''
        ? []
        : [
            ...(voteRequest === undefined ? [REPLICATES] : []),
            ...peer.facts,
            {
              kind: 'link',
              peer: ref,
              isUp: false,
              reason: error ?? (getStringField(fields, 'error') || 'no response'),
            },
          ];
    },
  ],
  // These may be the only lines that link the id of a lagging peer to its address.
  [
    /^(?:failed to send snapshot to|installSnapshot (?:rejected )?to)(?: \{\w+ (\S+) (\S+)\})?/i,
    (fields, [id, address]) => serverIn(fields, 'peer', id, address).facts,
  ],
  [
    /^failed to contact quorum of nodes, stepping down$/i,
    () => [IS_LEADER, ...because(NO_QUORUM, { isAlone: true })],
  ],
  // Nomad logs this just after it has stepped down at an operator's request.
  [
    /^transferred leadership$/,
    (fields) => {
      const [from, to] = ['from_peer', 'to_peer'].map((name) =>
        [`${name}_id`, `${name}_addr`].map((field) => getStringField(fields, field)).filter(Boolean),
      );
      return to?.[0] === undefined
        ? []
        : [
            { kind: 'alias', refs: from ?? [] },
            { kind: 'alias', refs: to },
            { kind: 'transfer', stage: 'ended', to: to[0], reason: 'the transfer succeeded' },
          ];
    },
  ],
  [
    /^failed to commit logs(?:: (.*))?$/i,
    (fields, [error = getStringField(fields, 'error')]) => [
      IS_LEADER,
      ...because(`it failed to commit logs${describeWriteError(error)}`, { stepsDown: true }),
    ],
  ],
  [
    /^peer (?:\{\w+ (\S+) (\S+)\} |.* )?has newer term, stopping replication/i,
    (fields, [id, address]) => [
      ...serverIn(fields, 'peer', id, address).facts,
      ...because('another server is in a later term', { isOutranked: true }),
      LOST_LEADERSHIP,
    ],
  ],
  [/^(?:cluster leadership lost|leadership lost, stopping active operation)$/, () => [LOST_LEADERSHIP]],
  [/^appendEntries (?:to .* )?rejected, sending older logs/i, () => [IS_LEADER]],
  [/^stepping down from active operation to standby$/, () => [IS_LEADER]],
  [
    /^new leader elected, stepping down$/i,
    () => [
      IS_LEADER,
      ...because('another server is leader of a later term', { stepsDown: true, isOutranked: true }),
    ],
  ],
  [
    /^lost leadership because received a requestVote with a newer term$/,
    () => because('another server requested votes in a later term', { isOutranked: true }),
  ],
  [
    /^rejecting (pre-)?vote request (?:from (\S+) )?since (we have a leader|our last (?:term|index) is greater|node is not (?:in configuration|a voter))(?:: (\S+))?/i,
    (fields, [pre, from, why = '', leader]) => {
      const candidate = from ?? (getStringField(fields, 'from') || getStringField(fields, 'candidate'));
      const loyalTo = leader ?? getStringField(fields, 'leader');
      return [
        { kind: 'other', member: candidate },
        ...leaderNamesIn(fields, 'leader'),
        ...following(loyalTo).map((fact) => ({ ...fact, isCurrent: true as const })),
        {
          kind: 'cast',
          pre: pre !== undefined,
          candidate,
          term: undefined,
          granted: false,
          ...refusal(why, loyalTo),
        },
      ];
    },
  ],
  [
    /^(?:snapshot complete up to|snapshot to (\d+) complete)$/i,
    (fields, [index]) => savedAt(parseCount(index) ?? getIntegerField(fields, 'index')),
  ],
  [
    /^installing snapshot on$/i,
    (fields) => {
      const [, term, index] = /^(\d+)-(\d+)-\d+$/.exec(getStringField(fields, 'id')) ?? [];
      const peer = getStringField(fields, 'peer');
      return [
        { kind: 'other', member: peer },
        { kind: 'snapshot', stage: 'sending', index: parseCount(index) ?? 0, term: parseCount(term), peer },
      ];
    },
  ],
  [
    /^(?:==> )?(?:caught\b(.*)|gracefully shutting down agent.*|(?:vault|OpenBao) shutdown triggered.*)$/i,
    (fields, [inMessage = '']) => {
      const signal = inMessage + getStringField(fields, 'signal');
      return HARMLESS_SIGNAL.test(signal) ? [] : [{ kind: 'stop', signal: toSignalName(signal) }];
    },
  ],
];
const findPatterns = createPatternFilter(MESSAGE_PATTERNS, ([form]) => form);

/** Returns the facts in a line. Most lines have none. */
export function parseHashicorpFacts({ message, fields, part }: LogLine): readonly LogFact[] {
  for (const [form, matched] of findPatterns(message)) {
    const found = form.exec(message);
    if (found !== null) return matched(fields, found.slice(1), part);
  }
  return [];
}

/** Extracts the address from `Node at 10.0.0.1:8300 [Follower]`. JSON logs omit it. */
function addressIn(fields: LogFields, name: string): string | undefined {
  return /^Node at (\S+) \[/.exec(getStringField(fields, name))?.[1];
}

/** Ignores wildcard addresses, because they do not distinguish servers. */
function selfAt(address: string | undefined): LogFact[] {
  if (address === undefined || /^(?:\[::\]|0\.0\.0\.0|):/.test(address)) return [];
  return [{ kind: 'self', member: address }];
}

/** Parses a server given as `{Voter ID ADDRESS}` or as the equivalent object. */
function serverIn(
  fields: LogFields,
  name: string,
  matchedId?: string,
  matchedAddress?: string,
): { ref: MemberRef; facts: LogFact[] } {
  const value = fields[name];
  const matched = typeof value === 'object' && value !== null ? (value as LogFields) : {};
  const [
    ,
    id = matchedId ?? getStringField(matched, 'ID'),
    address = matchedAddress ?? getStringField(matched, 'Address'),
  ] = /^\{\w+ (\S+) (\S+)\}$/.exec(getStringField(fields, name)) ?? [];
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
function leaderIn(fields: LogFields, name: string): string {
  return getStringField(fields, `${name}-id`) || leaderAddressIn(fields, name);
}

function leaderAddressIn(fields: LogFields, name: string): string {
  return (
    getStringField(fields, `${name}-address`) ||
    getStringField(fields, `${name}-addr`) ||
    getStringField(fields, name)
  );
}

/** Links the leader's id and address, if the line has both. */
function leaderNamesIn(fields: LogFields, name: string): LogFact[] {
  const refs = [getStringField(fields, `${name}-id`), leaderAddressIn(fields, name)];
  return refs.includes('') ? [] : [{ kind: 'alias', refs }];
}

function following(leader: string): LogFact[] {
  return leader === '' ? [] : [{ kind: 'leader', leader, term: undefined }];
}

function followingOther(leader: string): LogFact[] {
  return leader === '' ? [] : [{ kind: 'other', member: leader }, ...following(leader)];
}

function because(
  reason: string,
  more: { isAlone?: true; stepsDown?: true; isOutranked?: true } = {},
): LogFact[] {
  return [{ kind: 'because', reason, ...more }];
}

function silence(fields: LogFields, took: string | undefined): string {
  const ms = parseHclogDuration(took ?? fields['time']);
  return ms === undefined ? 'too long' : `${Math.round(ms)} ms`;
}

/** Uses fixed words, because redaction keeps the words of a reason. The warning of the same line quotes the error. */
function describeWriteError(error: string): string {
  const about = classifyWriteError(error);
  return about === undefined ? '' : about === 'no-space' ? ' (no space left on device)' : ' (I/O error)';
}

function refusal(
  why: string,
  leader: string,
): Pick<Extract<LogFact, { kind: 'cast' }>, 'reason' | 'reasonCode' | 'lease'> {
  if (/leader/i.test(why)) return { reason: `it still follows {${leader}}`, lease: {} };
  if (/last/i.test(why)) return { reason: 'the candidate’s log is behind', reasonCode: 'log-behind' };
  return { reason: 'the candidate is not a voter' };
}

function savedAt(index: number | undefined): LogFact[] {
  return index === undefined ? [] : [{ kind: 'snapshot', stage: 'saved', index, term: undefined }];
}
