/** The facts from which the headline and the outcome are printed. */
import type { RunVerdict } from '../../../checks/model/run-verdict.ts';
import type { IncidentClaim } from '../../../formats/model/diagnosis.ts';
import type { Incident } from '../../../formats/model/incidents.ts';
import type { DescribedSlowdown } from '../../../formats/model/slowdowns.ts';
import type { WarningAccount } from '../../../formats/model/warning-account.ts';
import type { Backlog } from '../../../trace/model/load/backlog.ts';
import type { RunFates } from '../../fates/load-run-fates.ts';
import type { DataLoss } from '../find-data-loss.ts';
import type { IncidentRows, RunRows } from '../find-incidents.ts';
import type { LongWait } from './long-waits.ts';
import type { MemberGap } from './member-gap.ts';
import type { FirstLeaderWait } from './first-leader.ts';

export interface RunResult extends RunRows {
  /** The listed incidents, which may be fewer than `incidentCount`. */
  readonly incidents: readonly Incident[];
  readonly unlisted: readonly IncidentRows[];
  readonly incidentCount: number;
  readonly slowdowns: readonly DescribedSlowdown[];
  readonly claims: readonly IncidentClaim[];
  /** The longest outage with its own causes, if its incident holds several. */
  readonly longestOutage: Incident | undefined;
  readonly longWait: LongWait | undefined;
  readonly memberGap: MemberGap | undefined;
  readonly firstLeader: FirstLeaderWait | undefined;
  readonly backlog: Backlog | null;
  readonly verdict: RunVerdict | null;
  /** The ids of the violated rules. */
  readonly violated: readonly string[];
  readonly dataLoss: DataLoss | undefined;
  readonly fates: RunFates;
  readonly programErrors: number;
  readonly warnings: WarningAccount;
}
