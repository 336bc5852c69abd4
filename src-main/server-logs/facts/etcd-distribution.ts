/** Finds the Kubernetes distribution that runs an etcd member. */
import type { EtcdDistribution } from '../../formats/model/import-summary.ts';
import type { LogLine } from '../lines/log-line.ts';
import { findLineWriter } from './line-writer.ts';
import type { RecognizedLine } from './log-system.ts';

/** k3s and RKE2 share the code that logs about etcd, so a line may not show which of them wrote it. */
export type DistributionClue = EtcdDistribution | 'k3s or rke2';

/** The syslog tags, wrappers and folders. The first match wins: RKE2 is built on k3s, and may name it. */
const MANAGER_CLUES: readonly (readonly [EtcdDistribution, RegExp])[] = [
  ['rke2', / rke2\[\d+\]:|\/rke2\/server\//],
  ['k3s', / k3s\[\d+\]:|\/k3s\/server\//],
  ['k0s', / k0s\[\d+\]:|\/k0s\/(?:etcd|pki|bin)\b|" component=etcd stream=/],
  ['talos', / \[talos\] |\/system\/secrets\/etcd\//],
];
const KUBEADM_CERTIFICATES = '/etc/kubernetes/pki/etcd/';
/** Matches the lines without facts in which a starting etcd prints its paths. */
const PRINTS_PATHS = /^(?:Running:|starting with (?:peer|client) TLS|(?:peer|Client)TLS: )/;
/** Matches the name of a distribution that runs etcd in its own process, but not a path with that name. */
const ETCD_HOST = /(?<![\w/.-])(?:k3s|rke2)(?![\w/.-])/;

/**
 * @param text The line with its wrapper.
 * @param known Undefined if the line has no facts.
 */
export function findDistributionClue(
  line: LogLine,
  text: string,
  known: RecognizedLine | undefined,
): DistributionClue | undefined {
  if (isFromEtcdHost(line)) return text.includes('rke2') ? 'rke2' : 'k3s';
  const isAboutEtcd = known !== undefined && (known.system ?? findLineWriter(line)?.system) === 'etcd';
  if (!isAboutEtcd && !PRINTS_PATHS.test(line.message)) return undefined;
  const manager = MANAGER_CLUES.find(([, clue]) => clue.test(text));
  if (manager !== undefined) return manager[0];
  // etcd itself never writes logfmt.
  if (isAboutEtcd && line.format === 'logfmt') return 'k3s or rke2';
  return text.includes(KUBEADM_CERTIFICATES) ? 'kubeadm' : undefined;
}

export function isFromEtcdHost({ format, message }: LogLine): boolean {
  return format === 'logfmt' && ETCD_HOST.test(message);
}

/** Combines the clues of all logs into the fields that the description of an import stores. */
export function describeDistribution(clues: readonly DistributionClue[]): {
  isEtcdManaged?: true;
  etcdDistribution?: EtcdDistribution;
} {
  const manager = MANAGER_CLUES.find(([name]) => clues.includes(name));
  if (manager !== undefined) return { isEtcdManaged: true, etcdDistribution: manager[0] };
  if (clues.includes('k3s or rke2')) return { isEtcdManaged: true };
  return clues.includes('kubeadm') ? { etcdDistribution: 'kubeadm' } : {};
}
