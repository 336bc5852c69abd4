/** The faults that an objective `keeps`: they must stay active from its action until the next objective's action. */
import { describeUnknownWord, type FieldFlaw } from '../../scenarios/problems/flaw.ts';
import type { KeptFaults } from '../checkpoints.ts';
import type { ExerciseFields } from '../exercise-fields.ts';

export interface KeptFault {
  readonly state: 'down' | 'paused' | 'cut off';
  /** The aliases or ids of one node, or of one side of a partition. */
  readonly nodes: readonly string[];
}

export function listKeptFaults({ down = [], paused = [], cutOff = [] }: KeptFaults = {}): KeptFault[] {
  return [
    ...down.map((node) => ({ state: 'down', nodes: [node] }) as const),
    ...paused.map((node) => ({ state: 'paused', nodes: [node] }) as const),
    ...cutOff.map((nodes) => ({ state: 'cut off', nodes }) as const),
  ];
}

export function includesFault(faults: readonly KeptFault[], { state, nodes }: KeptFault): boolean {
  return faults.some(
    (one) =>
      one.state === state &&
      one.nodes.length === nodes.length &&
      nodes.every((node) => one.nodes.includes(node)),
  );
}

/** Returns the faults that are active both before and after an objective's action. */
export function listLastingFaults(
  before: KeptFaults | undefined,
  after: KeptFaults | undefined,
): KeptFault[] {
  return listKeptFaults(before).filter((fault) => includesFault(listKeptFaults(after), fault));
}

export function* findKeptFaultFlaws({ objectives }: ExerciseFields): Generator<FieldFlaw> {
  for (const [at, { keeps, bonus, moments }] of objectives.entries()) {
    const path = ['objectives', at, 'keeps'];
    if (keeps && bonus)
      yield { path, message: 'a bonus objective cannot have "keeps"; use "while" in its moments' };
    const earlier = [...objectives.slice(0, at).flatMap((one) => one.moments), ...moments.slice(0, 1)];
    const aliases = earlier.flatMap(({ as = [] }) => as);
    for (const node of listKeptFaults(keeps).flatMap(({ nodes }) => nodes))
      if (node.startsWith('$') && !aliases.includes(node))
        yield { path, ...describeUnknownWord('name', node, aliases) };
  }
}
