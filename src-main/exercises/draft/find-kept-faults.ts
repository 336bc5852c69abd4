/** Derives the active faults from the actions of a draft. */
import type { KeptFaults } from '../checkpoints.ts';
import type { DraftObjective } from './draft.ts';

/** Returns the faults that are active after the first `count` objectives, or undefined if there are none. */
export function findKeptFaults(
  objectives: readonly DraftObjective[],
  count = objectives.length,
): KeptFaults | undefined {
  const halted = new Map<string, 'kill' | 'pause'>();
  let cutOff: string[][] = [];
  for (const { kind, sides, isReplacement } of objectives.slice(0, count)) {
    const names = sides.map((side) => side.map(({ name }) => name));
    const [node = ''] = names.flat();
    if (kind === 'kill' || kind === 'pause') halted.set(node, kind);
    if (kind === 'restart' || kind === 'resume' || kind === 'remove') halted.delete(node);
    if (kind === 'heal') halted.clear();
    if (kind === 'heal' || kind === 'reconnect' || isReplacement) cutOff = [];
    if (kind === 'partition') cutOff.push(...names);
  }
  const list = (kind: string): string[] => [...halted.keys()].filter((node) => halted.get(node) === kind);
  const fields = Object.entries({ down: list('kill'), paused: list('pause'), cutOff }).filter(
    ([, nodes]) => nodes.length > 0,
  );
  return fields.length === 0 ? undefined : Object.fromEntries(fields);
}
