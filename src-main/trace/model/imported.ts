/** What a trace that was made of somebody else's files says of them in its options. Pure: they may come from anywhere. */

/** The format of those files; undefined for a run that a lab has recorded. */
export function importedFrom(options: object): string | undefined {
  const { imported } = options as { imported?: { format?: unknown } | null };
  return typeof imported?.format === 'string' ? imported.format : undefined;
}
