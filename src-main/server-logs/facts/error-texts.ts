/** Classifies the error texts of operating systems and of Go's network libraries. All systems quote the same ones. */
import type { ServerWarningKind } from '../../trace/model/events.ts';
import type { WarningFact } from './facts.ts';

/** Returns the warning that an error text proves, or undefined if it proves none. */
export type ErrorClassifier = (error: string) => ServerWarningKind | undefined;

/** Matches the errors that the network itself reports, rather than a timer. */
export const NO_ROUTE = /no route to host|network is unreachable|host is (?:down|unreachable)/i;

/** Matches the errors of Go and OpenSSL about a certificate that is missing or not accepted. */
export const CERTIFICATE_ERROR =
  /\bx509: |bad certificate|\btls: .{0,100}certificate|certificate verify failed/;
const EXPIRY =
  /certificate has expired or is not yet valid: current time \S+ is after (\d{4}-[\d-]+T[\d:]+(?:Z|[+-]\d\d:\d\d))/;

/** Returns when a certificate expired, if the error says so. Older versions of Go give no time. */
export function findExpiry(error: string): Pick<WarningFact, 'expiredAtMs'> {
  const expiredAtMs = Date.parse(EXPIRY.exec(error)?.[1] ?? '');
  return Number.isNaN(expiredAtMs) ? {} : { expiredAtMs };
}

/**
 * Classifies a failed connection to a peer. `EOF` and `connection reset` concern only one connection, and
 * `context canceled` means that the writer itself is stopping, so they prove nothing.
 */
export const classifyConnectionError = createClassifier([
  [/cancell?ed\)?$/, undefined],
  // A failed lookup may quote a timeout or a refusal, but of the name server.
  [/\blookup \S+(?: on \S+)?: |no such host|DNS resolution failed/i, 'peer-unresolved'],
  [/connection refused|actively refused/i, 'peer-refused'],
  [
    /i\/o (?:timeout|deadline reached)|connection timed out|handshake timeout|Client\.Timeout exceeded/i,
    'peer-timeout',
  ],
  [NO_ROUTE, 'peer-timeout'],
  // Other TLS errors prove no mistake. A sealed Vault, for example, answers with `tls: internal error`.
  [CERTIFICATE_ERROR, 'certificate'],
  [
    /\btls: .*(?:does not match|handshake failure|protocol version|does not look like|oversized record)|HTTP response to HTTPS client/,
    'certificate',
  ],
  // etcd rejects a name that `--peer-cert-allowed-cn` or `--peer-cert-allowed-hostname` does not list.
  [/(?:CommonName|client certificate) authentication failed/, 'certificate'],
  [/cluster ID (?:mismatch|\S+ doesn't match)/i, 'cluster-mismatch'],
  [/was permanently removed from the cluster/, 'membership'],
]);

/** Keeps only the TLS errors. Port scans and health checks also fail a handshake, with `EOF` or a timeout. */
export const classifyTlsError: ErrorClassifier = (error) =>
  classifyConnectionError(error) === 'certificate' ? 'certificate' : undefined;

/** Classifies a failed write to the disk. */
export const classifyWriteError = createClassifier([
  [/no space left on device|disk quota exceeded|not enough space on the disk/i, 'no-space'],
  [/input\/output error|read-only file system/i, 'disk-error'],
]);

/** Matches the errors that show a damaged BoltDB file, whichever program uses it. */
export const BOLT_DAMAGE =
  /invalid freelist page|page \d+ already freed|freepages: failed|Page expected to be/i;

/** Classifies a failure to read the server's own data: its WAL, a snapshot or its database. */
export const classifyDataError = createClassifier([
  // The files may be intact. Go's runtime also reports the corruption of its own memory.
  [/permission denied|already locked|^fatal error: |(?:heap|memory) corrupt/i, undefined],
  [/\bcorrupt(?:ed|ion)?\b|\b(?:crc|checksum) (?:mismatch|error|failed)|data inconsistency/i, 'damaged-data'],
  // The Raft log and its snapshots.
  [
    /\bwal: (?:file not found|snapshot (?:mismatch|not found)|max entry size|slice bounds|conflicting metadata)|(?:read|repair) WAL\b|WAL error|\bproto: (?:\w+: )?(?:illegal|wrong|wiretype)/i,
    'damaged-data',
  ],
  [
    /(?:tocommit\(\d+\)|state\.commit \d+|to_commit \d+) is out of range|\blog not found|snapshot file doesn't exist|database file .{0,200}(?:is missing|does not match with snapshot)/i,
    'damaged-data',
  ],
  [BOLT_DAMAGE, 'damaged-data'],
  // BoltDB's errors that other programs may word alike.
  [/invalid (?:database\b(?! \w)|page type)|file size too small/i, 'damaged-data'],
]);

/** Classifies the error with which a process ended, apart from its memory and its disk. */
export const classifyExitError = createClassifier([
  [/too many open files/i, 'file-limit'],
  [/\bmember [0-9a-f]+ has already been bootstrapped/, 'missing-data'],
  [/address already in use|only one usage of each socket address/i, 'port-in-use'],
  // A machine lacks these addresses only if IPv6 is turned off.
  [/\[::1?\]:\d+: bind: /, undefined],
  [/bind: (?:can(?:no|')t assign requested address|the requested address is not valid)/i, 'address-changed'],
  [
    /(?:has been|was) (?:permanently )?removed from the cluster|\bstore is tombstone|StoreTombstone/i,
    'removed-member',
  ],
  [/cluster ID (?:mismatch|\S+ doesn't match)/i, 'cluster-mismatch'],
  [
    /cannot be downgraded|invalid downgrade|incompatible with current running cluster|too old for running version/i,
    'version-mismatch',
  ],
]);

/**
 * Classifies the line about a failed snapshot transfer, if its receiver was at fault. A hashicorp/raft leader quotes the
 * error of its follower, so the lines of both have these words.
 */
export function classifyRestoreError(line: string): WarningFact['restore'] {
  if (!/failed to (?:restore|create|finalize) snapshot/i.test(line)) return undefined;
  return /unrecognized (?:msg|message|snapshot) type/i.test(line) ? 'unknown-type' : 'failed';
}

/** The first pattern that matches decides. */
function createClassifier(
  patterns: readonly (readonly [error: RegExp, about: ServerWarningKind | undefined])[],
): ErrorClassifier {
  return (error) => patterns.find(([pattern]) => pattern.test(error))?.[1];
}
