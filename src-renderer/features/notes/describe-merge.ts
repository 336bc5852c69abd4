import type { NoteMerge } from '../../../src-main/api/index.ts';
import { formatList, pluralize } from '../../../src-main/explain/wording/format.ts';

/** Says what a file brought to a run that the lab already had. */
export function describeMerge({ added, changed, removed }: NoteMerge): string {
  const parts = [
    added > 0 ? pluralize(added, 'new note') : 'no new notes',
    ...(changed > 0 ? [pluralize(changed, 'changed note')] : []),
    ...(removed > 0 ? [pluralize(removed, 'deleted note')] : []),
  ];
  return `You already had this run. The file has ${formatList(parts)}.`;
}
