/**
 * The warnings of hashicorp/raft, and of Consul, Nomad and Vault. Before version 1.1 of the library, a message
 * contains the values that are now fields.
 */
import {
  classifyConnectionError,
  classifyDataError,
  classifyExitError,
  classifyTlsError,
  classifyWriteError,
} from './error-texts.ts';
import { parseGoDuration, getStringField } from './go-values.ts';
import { createWarningReader, type WarningForm } from './warning-table.ts';
import { isRecord } from '../../text/records.ts';

/** Matches a server in an older message: `{Voter ID ADDRESS}`, or only its address. */
const PEER = String.raw`(?<peer>\{[^}]*\}|\S+:\d+)`;
const withPeer = (source: string): RegExp => new RegExp(source.replace('PEER', PEER));

const LIBRARY: readonly WarningForm[] = [
  {
    message: /^failed to contact(?: (?<peer>\S+) in (?<took>\S+))?$/,
    about: 'peer-silent',
    took: 'time',
    peer: 'server-id',
  },
  {
    message: withPeer(
      '^failed to (?:heartbeat to|appendEntries to|pipeline appendEntries(?: to)?|start pipeline replication to)(?: PEER)?',
    ),
    about: classifyConnectionError,
    peer: 'peer',
  },
  {
    message: withPeer('^failed to make requestVote RPC(?: to PEER)?'),
    about: classifyConnectionError,
    peer: 'target',
  },
  { message: withPeer('^peer (?:PEER )?has newer term'), about: 'higher-term', peer: 'peer' },
  {
    message:
      /^failed to (?:commit logs|append to logs|persist vote ?|(?:take|copy|finalize) snapshot|create snapshot to install|compact logs)/,
    about: classifyWriteError,
  },
  { message: withPeer('^failed to send snapshot to(?: PEER)?'), about: 'snapshot-failed', peer: 'peer' },
  {
    message: withPeer('^installSnapshot (?:to PEER rejected|rejected to)'),
    about: 'snapshot-failed',
    peer: 'peer',
  },
  // A leader logs `failed to install snapshot` with the snapshot's id, and then the line above for the same failure.
  // A server that fails to restore its own snapshot at its start logs an id too.
  {
    message: /^failed to (?:install|restore) snapshot(?=: )/,
    when: (fields) => !('id' in fields),
    about: 'snapshot-failed',
    isReceiver: true,
  },
  {
    message: /^failed to (?:(?:copy|finalize|receive whole) snapshot|create snapshot to install)/,
    about: 'snapshot-failed',
    isReceiver: true,
  },
  {
    message: /^(?<error>(?:no known peers|not part of stable configuration), aborting election)/,
    about: 'membership',
  },
  {
    message: /^heartbeat timeout reached, (?<error>not part of a stable configuration or a non-voter)/,
    about: 'membership',
  },
  {
    message: /^(?<error>rejecting (?:pre-)?vote request since node is not in configuration)/,
    about: 'membership',
    peer: 'from',
    mayBeOutsider: true,
  },
  { message: /^(?<error>removed ourself, .*)/, about: 'removed-member' },
  { message: /^(?<error>CRC checksum failed)/, about: 'damaged-data' },
  { message: /^failed to (?:open|restore) snapshot(?: \d[\d-]*)?/, about: classifyDataError },
  { message: /^failed to accept (?:connection|RPC conn)/, about: classifyExitError, isCommon: true },
];

/** `unable to get address for server` is not listed, because Consul logs it for every server that is down or paused. */
const AGENTS: readonly WarningForm[] = [
  {
    message: /^(?<error>(?:Two nodes|'\S+' and '\S+') are (?:both )?in bootstrap mode)/,
    about: 'membership',
  },
  {
    message: /^(?<error>skipping adding Raft peer because an existing peer is in bootstrap mode)/,
    about: 'membership',
  },
  // Unlike other errors of a start, these show that the program is a server.
  {
    message:
      /^(?<error>error (?:starting agent: (?:server setup failed|Failed to start Consul server)|initializing (?:listener of type|storage of type raft|core:)).*)/,
    about: 'fatal',
  },
  // Consul and Nomad accept a Raft connection only from a certificate with the name of a server. The line has the
  // port from which the peer dialled, so it does not identify a member.
  {
    message:
      /^(?<error>a TLS certificate with a CommonName of \S+ is required|AuthorizeServerConn failed certificate validation(?: for certificate with a \S+ of [^\s:]+)?|unauthorized raft connection)/,
    about: 'certificate',
  },
  // A Vault node that joins calls the API of another node.
  { message: /^(?:failed to get raft challenge|join attempt failed)/, about: classifyTlsError },
  // A new server has no stored keys until it is initialized.
  { message: /^failed to unseal core(?!: stored unseal keys are supported)/, about: 'sealed' },
  { message: /(?<error>No cluster leader)/, about: 'no-leader', isCommon: true },
  // A forwarded request names the server that it could not reach. That may be one of another data centre.
  {
    message: /rpc error\b.*?(?<error>\bdial tcp (?:\S+->)?(?<peer>[^\s>]+:\d+): .*)/,
    about: classifyConnectionError,
    mayBeOutsider: true,
    isCommon: true,
  },
  { message: /^(?:yamux: )?keepalive failed/, about: classifyConnectionError, isCommon: true },
  // A probe also fails if the process is gone, so these lines do not show that the network failed.
  {
    message:
      /^(?:memberlist: )?(?:Suspect|Was able to (?:connect to|reach)) (?<name>\S+) (?:has failed, no acks|.*\bbut )/,
    about: 'peer-silent',
    mayBeOutsider: true,
    isCommon: true,
  },
];

export const readHashicorpWarnings = createWarningReader([...LIBRARY, ...AGENTS], {
  toMemberRef: toServerRef,
  toMilliseconds: parseHclogDuration,
});

/** Returns the id in `{Voter ID ADDRESS}` or in the equivalent object. Any other text is an id or an address. */
function toServerRef(value: unknown): string {
  if (isRecord(value)) return getStringField(value, 'ID');
  return typeof value === 'string' ? (/^\{\w+ (\S+) \S*\}$/.exec(value)?.[1] ?? value) : '';
}

/** JSON logs give durations in nanoseconds. */
export function parseHclogDuration(value: unknown): number | undefined {
  if (typeof value === 'number') return value / 1e6;
  return typeof value === 'string' ? parseGoDuration(value) : undefined;
}
