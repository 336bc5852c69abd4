import type { NodeId } from '../../consensus/replica.ts';
import type { CauseKind } from '../../formats/model/diagnosis.ts';
import type { EtcdDistribution } from '../../formats/model/import-summary.ts';
import type { ModelEvidence, ModelInputs } from '../../formats/model/reproduction.ts';
import type { WhatIfResult } from '../model/what-if.ts';

/** The incident cannot be modelled. The message says why. */
export class NoModelError extends Error {}

export const NEEDS_PROCESSES_REASON =
  'This scenario needs real processes, so it cannot be simulated. On the command line, add --system lab.';

/** The user's change cannot be applied to the model. The message says why. */
export class InvalidChangeError extends Error {}

/** The text of a scenario that repeats an incident, and sentences about what it does and assumes. */
export interface ModelScenario {
  readonly text: string;
  readonly assumptions: readonly string[];
}

/** The delays that the input shows at any time. A shorter timeout must allow for all of them. */
export interface ObservedDelays {
  /** The sync time of a disk that stayed slow, or 0. */
  readonly slowestSyncMs: number;
  readonly roundTripMs: number;
  /** The durations for which a process did not run, or its disk stalled. */
  readonly stallsMs: readonly number[];
  /** The durations of the breaks of the network. Null for a break in server logs, which do not show its start. */
  readonly breaksMs: readonly (number | null)[];
}

/** What only the model of server logs has. A run or a scenario states all its inputs. */
interface LoggedModel extends ModelEvidence {
  readonly inputs: ModelInputs;
  /** True if another kind of fault could have left the same lines. */
  readonly isCauseInferred: boolean;
  readonly timers: WhatIfResult['timers'];
  readonly distribution: EtcdDistribution | undefined;
  /** True for a version of etcd before 3.4. */
  readonly lacksPreVote: boolean;
}

/** An incident as scenarios, with the facts that the answer is checked against. It can be sent as JSON. */
export interface IncidentModel {
  readonly source: 'logs' | 'trace' | 'scenario';
  readonly incident: number | null;
  /** Alternatives in order of preference. The first one whose steps work with every change is used. */
  readonly scenarios: readonly ModelScenario[];
  /** The name of the famous incident that the input is a run of. */
  readonly famous: string | null;
  /** The real system whose settings and limits apply, as the name of its profile, or `other` if it has none. */
  readonly system: string | null;
  /** The name of each node that has another name in the input. */
  readonly names: Readonly<Record<NodeId, string>>;
  /** A sentence about what happened. Empty if that is unknown. */
  readonly description: string;
  readonly incidentCount?: WhatIfResult['incidentCount'];
  readonly cause: CauseKind | null;
  /** The time in outages. Null if it is unknown. */
  readonly observed: WhatIfResult['observed'];
  /** The part of the observed outage that the model skips, to keep its runs short. */
  readonly skippedMs: number;
  /** True if the outage lasts until the end of the model. */
  readonly isEndless: boolean;
  /** True if a fault slowed the cluster without causing an outage. */
  readonly isSlowdown: boolean;
  /** The ids of the safety rules that the input violates. */
  readonly violatedRules: readonly string[];
  readonly delays: ObservedDelays;
  readonly logged?: LoggedModel;
}

export function isKnown({ logged }: IncidentModel, input: Exclude<keyof ModelInputs, 'faultsMs'>): boolean {
  return logged === undefined || logged.inputs[input].certainty === 'known';
}
