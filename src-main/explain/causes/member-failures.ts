/** The warnings that say by themselves why a member cannot start, join or serve. */
import type { CauseKind, RemedyId } from '../../formats/model/diagnosis.ts';
import type { ServerWarningKind } from '../../trace/model/events.ts';
import type { SpecificCheck } from './next-checks.ts';

export interface MemberFailure {
  readonly kind: CauseKind;
  /** What happened, as a phrase that follows the member's name. */
  readonly predicate: string;
  /** These replace the usual title, check and remedy of the kind. */
  readonly title?: readonly [noun: string, preposition: string];
  readonly check?: SpecificCheck;
  readonly remedy?: RemedyId;
  /** Set if no line states the failure, and the warning only suggests it. */
  readonly isInferred?: true;
}

/** In order of precedence. */
export const MEMBER_FAILURES: ReadonlyMap<ServerWarningKind, MemberFailure> = new Map<
  ServerWarningKind,
  MemberFailure
>([
  [
    'forced-cluster',
    {
      kind: 'misconfiguration',
      predicate: 'was started with --force-new-cluster',
      title: ['Forced new cluster', 'on'],
      check: 'forcedCluster',
    },
  ],
  ['removed-member', { kind: 'removed-member', predicate: 'was removed from the cluster' }],
  ['damaged-data', { kind: 'damaged-data', predicate: 'had damaged data' }],
  [
    'missing-data',
    {
      kind: 'damaged-data',
      predicate: 'had an empty data folder',
      title: ['Empty data folder', 'on'],
      check: 'missingData',
    },
  ],
  ['empty-restart', { kind: 'diverged-data', predicate: 'started with an empty data folder' }],
  ['follower-ahead', { kind: 'diverged-data', predicate: 'was ahead of its leader' }],
  ['diverged-data', { kind: 'diverged-data', predicate: 'had other data than its leader' }],
  ['corruption-alarm', { kind: 'damaged-data', predicate: 'had damaged data' }],
  ['data-mismatch', { kind: 'damaged-data', predicate: 'had damaged data' }],
  ['address-changed', { kind: 'address-changed', predicate: 'was not at its configured address' }],
  [
    'own-cluster',
    {
      kind: 'misconfiguration',
      predicate: 'started a cluster of its own',
      title: ['Separate cluster', 'on'],
      check: 'ownCluster',
      remedy: 'etcd-wrong-cluster',
    },
  ],
  [
    'changed-cluster',
    {
      kind: 'misconfiguration',
      predicate: 'restarted with another cluster ID',
      title: ['Changed cluster ID', 'of'],
      check: 'changedCluster',
      remedy: 'etcd-wrong-cluster',
    },
  ],
  [
    'unlisted-server',
    {
      kind: 'misconfiguration',
      predicate: 'was not in its own Raft configuration',
      title: ['Missing configuration entry', 'for'],
      check: 'unlistedServer',
      isInferred: true,
    },
  ],
  [
    'version-mismatch',
    {
      kind: 'misconfiguration',
      predicate: 'found an incompatible version',
      title: ['Version conflict', 'at'],
      check: 'version',
    },
  ],
  [
    'port-in-use',
    {
      kind: 'failed-start',
      predicate: 'found its port in use',
      title: ['Port in use', 'on'],
      check: 'port',
    },
  ],
  [
    'file-limit',
    {
      kind: 'overloaded',
      predicate: 'had too many open files',
      title: ['Too many open files', 'on'],
      check: 'files',
    },
  ],
  [
    'low-space',
    {
      kind: 'out-of-space',
      predicate: 'had an almost full disk',
      title: ['Almost full disk', 'on'],
      check: 'lowSpace',
    },
  ],
  ['sealed', { kind: 'sealed', predicate: 'was sealed' }],
  ['not-unsealed', { kind: 'sealed', predicate: 'stayed sealed after its restart', isInferred: true }],
  [
    'unlisted-address',
    { kind: 'address-changed', predicate: 'restarted at a new address', isInferred: true },
  ],
  ['failed-start', { kind: 'failed-start', predicate: 'failed to start' }],
]);

/** The warnings which show that the members have different data. The member that logs one may not be at fault. */
export const INCONSISTENCY_KINDS: readonly ServerWarningKind[] = [
  'data-mismatch',
  'corruption-alarm',
  'follower-ahead',
  'diverged-data',
  'empty-restart',
];
