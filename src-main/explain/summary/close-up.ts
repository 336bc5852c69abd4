/** Chooses the time range that shows an incident. */
import { selectClaims } from '../../formats/model/diagnosis.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { Viewport } from '../drawing/viewport.ts';
import { getAftermathEndNs } from './evidence.ts';

const MARGIN_NS_MIN = 5e6;
/** Server logs have few events, and some date them only to the second. */
const LOGS_MARGIN_NS_MIN = 2e9;
/** The close-up of a lost leader includes the end of its faults, if that makes it at most this many times longer. */
const STRETCH_MAX = 4;
/** The same for slow syncs, which are logged only when they end. */
const SYNCS_STRETCH_MAX = 8;

export function getCloseUpRange(incident: Incident, info: TraceInfo): Viewport {
  const { atNs } = incident;
  const endNs = incident.toNs ?? info.durationNs;
  const unitNs = Math.max(endNs - atNs, getLeastMarginNs(info));
  const aftermathNs = getAftermathEndNs(incident, info);
  const syncsNs = selectClaims(incident.claims, 'slow-syncs').flatMap((claim) => claim.toNs ?? []);
  const toNs = Math.max(
    aftermathNs - atNs <= STRETCH_MAX * unitNs ? aftermathNs : endNs,
    ...syncsNs.filter((ns) => ns - atNs <= SYNCS_STRETCH_MAX * unitNs),
  );
  return widenForCloseUp({ atNs, toNs }, info);
}

function getLeastMarginNs({ coverage }: TraceInfo): number {
  return hasServerClocks(coverage) ? LOGS_MARGIN_NS_MIN : MARGIN_NS_MIN;
}

/** Adds a margin on both sides. */
export function widenForCloseUp(
  { atNs, toNs: endNs }: Pick<Incident, 'atNs' | 'toNs'>,
  info: TraceInfo,
): Viewport {
  const toNs = endNs ?? info.durationNs;
  const marginNs = Math.max((toNs - atNs) / 4, getLeastMarginNs(info));
  return { fromNs: Math.max(atNs - marginNs, 0), toNs: Math.min(toNs + marginNs, info.durationNs) };
}
