/** The estimated size of an entry in a message, excluding its id and data. */
const ENTRY_OVERHEAD = 32;

/** Estimates an entry's size in characters. The estimate is accurate enough for flow control. */
export function estimateEntrySize({ data, id }: { readonly data: string; readonly id?: string }): number {
  return ENTRY_OVERHEAD + data.length + (id?.length ?? 0);
}
