/** Chooses the advice for a cause: a check, and then a remedy or else a page of the vendor. */
import type { Cause, CauseKind, RemedyId } from '../../formats/model/diagnosis.ts';
import { isEtcdManaged, readEtcdDistribution } from '../../formats/model/import-summary.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import { getNextCheck, SPECIFIC_CHECKS } from './next-checks.ts';
import { getSystemFamily, listSystemNames } from './system-family.ts';

type Advice = Pick<Cause, 'check' | 'remedy'>;

const REMEDY_OF_KIND: Readonly<Partial<Record<CauseKind, RemedyId>>> = {
  'damaged-data': 'etcd-damaged-data',
  'removed-member': 'etcd-removed-member',
  'address-changed': 'etcd-changed-address',
};

/** The kinds of cause whose repair may change data or the membership. */
const REPAIRED_KINDS: readonly string[] = [
  ...Object.keys(REMEDY_OF_KIND),
  'diverged-data',
  'misconfiguration',
  'out-of-space',
];

const VENDOR_PAGES: readonly (readonly [system: RegExp, sentence: string])[] = [
  [
    /^consul\b/i,
    'Before a repair, see “Backup and restore a Consul datacenter” in the Consul documentation.',
  ],
  [/^nomad\b/i, 'See “Recover from an outage” in the Nomad documentation.'],
  [/^vault\b/i, 'If most servers are lost, see “Recover from lost quorum” in the Vault documentation.'],
  [/^(?:tikv|pd)\b/i, 'See “TiDB Cluster Troubleshooting Guide” in the TiDB documentation.'],
  [/^cockroach/i, 'See “Troubleshoot Self-Hosted Setup” in the CockroachDB documentation.'],
];
const ONLY_MEMBER_PAGE = 'For a cluster of one member, see “Disaster recovery” in the etcd documentation.';

/** @param specific Replaces the usual advice of the kind. Its remedy is dropped unless it suits the system. */
export function advise(kind: CauseKind, specific: Partial<Advice>, info: TraceInfo): Advice {
  const isAlone = info.nodes.length === 1 && info.coverage.clusterSize === undefined;
  const {
    check = kind === 'restart' && isAlone
      ? SPECIFIC_CHECKS.onlyMember
      : getNextCheck(kind, getSystemFamily(info)),
    remedy = REMEDY_OF_KIND[kind],
  } = specific;
  if (!REPAIRED_KINDS.includes(kind)) return { check };
  const names = listSystemNames(info);
  const page = isEtcdManaged(info.options)
    ? getManagedEtcdPage(info)
    : VENDOR_PAGES.find(([system]) => names.some((name) => system.test(name)))?.[1];
  if (page !== undefined) return { check: `${check} ${page}` };
  if (remedy === undefined || getSystemFamily(info) !== 'etcd') return { check };
  return isAlone && remedy !== 'etcd-full-database'
    ? { check: `${check} ${ONLY_MEMBER_PAGE}` }
    : { check, remedy };
}

function getManagedEtcdPage({ options }: TraceInfo): string {
  switch (readEtcdDistribution(options)) {
    case 'k0s':
      return 'Before a repair, see “Backup/Restore” in the k0s documentation.';
    case 'talos':
      return 'Before a repair, see “Disaster Recovery” in the Talos documentation.';
    default:
      return 'Before a repair, see “Backup and Restore” in the k3s or RKE2 documentation.';
  }
}
