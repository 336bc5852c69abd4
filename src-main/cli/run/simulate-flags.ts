/** The flags of `quorum-lab simulate`. */
import { parseProtocolId } from '../../consensus/protocols.ts';
import { isQuiescenceBug } from '../../node/groups/planted-bugs.ts';
import { listSimulatedBugs, type SimulatedBug } from '../../simulation/schedule/bias.ts';
import { RANDOM_CLUSTER_SIZES, type ScheduleRequest } from '../../simulation/schedule/generate.ts';
import { suggestOrList } from '../../text/nearest-name.ts';
import { parseIntegerFlag, UsageError } from '../output.ts';
import { readRandomScheduleOptions, type OptionFlags } from './option-flag.ts';

export interface SimulateFlags extends OptionFlags {
  schedules?: string;
  firstSeed?: string;
  nodes?: string;
  protocol: string;
  bug?: string;
  workers?: string;
  out?: string;
  replay?: string;
  force?: boolean;
  json?: boolean;
}

export const SCHEDULES_MAX = 10_000_000;
export const SEED_MAX = 2 ** 48;

/**
 * Converts the flags to the settings for generating fault schedules.
 *
 * @throws UsageError if the flags are invalid or unsafe.
 */
export function requestOf({ protocol, bug, nodes, ...flags }: SimulateFlags): ScheduleRequest {
  const id = parseProtocolId(protocol);
  const bugs = listSimulatedBugs(id);
  if (isQuiescenceBug(bug))
    throw new UsageError(
      `The bug ${bug} needs many Raft groups, but a schedule has one. Run the scenario bugs/${bug} instead.`,
    );
  if (bug !== undefined && !isOneOf(bugs, bug))
    throw new UsageError(`Unknown planted bug "${bug}" for ${protocol}. ${suggestOrList(bug, bugs, 'bugs')}`);
  const count = nodes === undefined ? undefined : parseIntegerFlag('--nodes', nodes, 1, 9);
  return {
    protocol: id,
    ...(count !== undefined && { nodes: count }),
    ...(bug !== undefined && { bug }),
    options: readRandomScheduleOptions(protocol, flags, count === undefined ? RANDOM_CLUSTER_SIZES : [count]),
  };
}

function isOneOf(bugs: readonly SimulatedBug[], name: string): name is SimulatedBug {
  return (bugs as readonly string[]).includes(name);
}
