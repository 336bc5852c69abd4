import type { ResultsId } from '../../../src-main/api/index.ts';

/**
 * Parses a results id of the form `claims/<when>/<claim>.<part>`. Returns null for results that do not belong
 * to a claim.
 */
export function parseClaimResultsId(id: ResultsId): { readonly claim: string; readonly part: string } | null {
  const [, claim, part] = /^claims\/[^/]+\/([^./]+)\.([^/]+)$/.exec(id) ?? [];
  return claim === undefined || part === undefined ? null : { claim, part };
}
