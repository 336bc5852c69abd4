/** Finds which system a run or an import is of. */
import { readLoggingSystems } from '../../formats/model/import-summary.ts';
import { getNamedSystem } from '../../trace/model/coverage/run-system.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';

/** The systems that differ in what they log, or in what to check. */
export type SystemFamily = 'etcd' | 'hashicorp' | 'cockroachdb' | 'other';

const FAMILIES: readonly (readonly [RegExp, SystemFamily])[] = [
  [/^etcd\b/i, 'etcd'],
  [/^(?:hashicorp|consul|nomad|vault|rqlite|influxdb)\b/i, 'hashicorp'],
  [/^cockroach/i, 'cockroachdb'],
];

/** Uses only the names of systems, because redaction removes the rest of an import's description. */
export function listSystemNames(info: TraceInfo): string[] {
  return [getNamedSystem(info)?.id ?? '', ...readLoggingSystems(info.options)];
}

export function getSystemFamily(info: TraceInfo): SystemFamily {
  const names = listSystemNames(info);
  return FAMILIES.find(([form]) => names.some((name) => form.test(name)))?.[1] ?? 'other';
}
