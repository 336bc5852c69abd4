/** Lists the bundled timing profiles and published measurements for the UI. */
import type { TimerProfileSummary } from '../../api/contract.ts';
import type { PublishedLatencyCurves } from '../../experiments/model/results.ts';
import { isArticleProfile, listProfiles } from '../../scenarios/profile.ts';
import { readPublishedCurveSet, listPublishedCurveSets } from '../../experiments/trials/published.ts';

export function listProfileSummaries(): TimerProfileSummary[] {
  return listProfiles().map(({ name, title, description, options }) => ({
    name,
    title,
    description,
    isListed: !isArticleProfile({ name }),
    electionTimeoutMs: options.electionTimeoutMs,
    heartbeatMs: options.heartbeatMs,
    preVote: 'preVote' in options && options.preVote,
    checkQuorum: 'checkQuorum' in options && options.checkQuorum,
  }));
}

/** Lists the measurement curves from published papers, for comparison with experiment results. */
export function listPublishedResultCurves(): PublishedLatencyCurves[] {
  return listPublishedCurveSets().map((name) => {
    const { curves, ...about } = readPublishedCurveSet(name);
    return { name, ...about, curves: [...curves].map(([curve, known]) => ({ name: curve, ...known })) };
  });
}
