/** Measures the outages of one compared run. */
import { getMeasureCertainty, type MeasureCertainty } from '../../trace/model/coverage/certainty.ts';
import { findLongestOutage, joinOutages } from '../../trace/model/outages/join-outages.ts';
import { getMeasuredEndNs } from '../../trace/model/outages/outage-tracker.ts';
import { isLeaderlessProtocol } from '../../trace/model/protocols/protocols.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { OutageRow } from '../../trace/model/queries/rows.ts';

export interface OutageTime {
  /** 0 if there was no outage. It means nothing if `certainty` is `unknown`. */
  readonly ns: number;
  readonly certainty: MeasureCertainty;
  /** True if the time is a lower bound only because an outage has not ended. */
  readonly isOpen?: boolean;
}

export interface MeasuredOutages {
  readonly count: number;
  readonly longest: OutageTime;
  readonly sum: OutageTime;
  /** The length so far of the last outage, if it never ended. */
  readonly open: OutageTime | null;
}

interface RunWithOutages {
  readonly info: TraceInfo;
  readonly outages: readonly OutageRow[];
}

/** An outage that never ended makes the longest outage and the sum lower bounds. */
export function measureOutages(run: RunWithOutages): MeasuredOutages {
  const outages = joinOutages(run.outages, getMeasuredEndNs(run.info));
  const open = outages.find(({ toNs }) => toNs === null);
  const qualify = (ns: number): OutageTime => {
    const certainty = getRecordedCertainty(run, ns);
    return certainty === 'exact' && open ? { ns, certainty: 'at-least', isOpen: true } : { ns, certainty };
  };
  return {
    count: outages.length,
    longest: qualify(findLongestOutage(outages)?.durationNs ?? 0),
    sum: qualify(outages.reduce((ns, { durationNs }) => ns + durationNs, 0)),
    open: open ? qualify(open.durationNs) : null,
  };
}

function getRecordedCertainty({ info, outages }: RunWithOutages, ns: number): MeasureCertainty {
  // Only the lab's own clients show a stall, and their times are exact.
  if (outages.some(({ kind }) => kind === 'stall')) return 'exact';
  // Without a leader to lose, only a waiting write shows an outage.
  if (isLeaderlessProtocol(info.protocol) && info.operations === 0) return 'unknown';
  if (info.isMissingEvents && outages.length === 0) return 'unknown';
  return getMeasureCertainty('leaderless', info.coverage, ns / 1e6);
}
