import type { RemedyId } from '../../formats/model/diagnosis.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import { ETCD_REMEDIES } from './etcd-remedies.ts';
import type { Remedy } from './remedy.ts';

/** Members are repaired first, because freeing space needs all of them. */
const RANKS: Readonly<Record<RemedyId, number>> = {
  'etcd-wrong-cluster': 0,
  'etcd-damaged-data': 1,
  'etcd-removed-member': 1,
  'etcd-changed-address': 1,
  'etcd-full-database': 2,
};

/** Returns each remedy that the incidents name, once, in the order in which to follow them. */
export function listRemedies(incidents: readonly Incident[]): (Remedy & { readonly id: RemedyId })[] {
  const ids = incidents.flatMap(({ causes, laterRemedies = [] }) => [
    ...causes.flatMap(({ remedy }) => remedy ?? []),
    ...laterRemedies,
  ]);
  return [...new Set(ids)].sort((a, b) => RANKS[a] - RANKS[b]).map((id) => ({ id, ...ETCD_REMEDIES[id] }));
}
