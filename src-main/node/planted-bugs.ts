/**
 * All bugs that can be deliberately injected ("planted") in a node. Each changes either a protocol rule or
 * how the node uses its state machine.
 */
import { PROTOCOLS, type AnyPlantedBugName, type ProtocolId } from '../consensus/protocols.ts';
import { QUIESCENCE_BUGS, type QuiescenceBug } from './groups/planted-bugs.ts';

const STATE_MACHINE_BUGS = [
  /** The state machine keeps no sessions, so a retried operation is applied again (Jepsen, jetcd 0.8.2). */
  'retry-applies-twice',
  /**
   * The applied index is stored in a separate transaction, before the state that it describes (etcd #13766).
   */
  'applied-not-atomic',
] as const;

export type PlantedBug = AnyPlantedBugName | QuiescenceBug | (typeof STATE_MACHINE_BUGS)[number];

/** Returns the planted bugs available for a protocol. Some bug names apply to several protocols. */
export function listPlantedBugs(protocol: ProtocolId): readonly PlantedBug[] {
  return [...PROTOCOLS[protocol].bugs, ...STATE_MACHINE_BUGS];
}

export const PLANTED_BUGS: readonly PlantedBug[] = [
  ...new Set((Object.keys(PROTOCOLS) as ProtocolId[]).flatMap(listPlantedBugs)),
  ...QUIESCENCE_BUGS,
];

/** The valid values of a scenario's field `bug`, and of the flag that overrides it. */
export const BUG_CHOICES: readonly (PlantedBug | 'none')[] = [...PLANTED_BUGS, 'none'];
