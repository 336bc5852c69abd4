/** Labels each node with its value of the key that an exercise is about. */
import { computed, type ComputedRef } from 'vue';
import type { NodeId, NodeLogsSlice } from '../../../../src-main/api/index.ts';
import { useThrottledClusterStateStore } from '../../../stores/displayed.ts';
import { useQueryAtCursor } from '../../../stores/trace-query.ts';
import { useExercisesStore } from '../../exercises/exercises-store.ts';

const ENTRIES_READ = 500;
const RELOAD_MS = 400;

export function useNodeValues(): ComputedRef<Map<NodeId, string>> {
  const exercises = useExercisesStore();
  const displayed = useThrottledClusterStateStore();
  const key = computed(() => exercises.attempt?.showKey ?? null);
  const { answer } = useQueryAtCursor(
    'logs',
    () => (key.value === null ? null : { atNs: Math.floor(displayed.state?.atNs ?? 0), count: ENTRIES_READ }),
    RELOAD_MS,
  );
  return computed(() =>
    key.value === null || answer.value === null ? new Map() : labelValues(answer.value, key.value),
  );
}

/** Returns labels such as `colour = red`, from each node's last applied `put`. An unknown value gets no label. */
export function labelValues(
  { firstIndex, nodes, commands }: NodeLogsSlice,
  key: string,
): Map<NodeId, string> {
  const put = `put ${key} `;
  const mayChange = (command: string | null): boolean =>
    command === null ||
    command === `delete ${key}` ||
    command.startsWith(put) ||
    command.startsWith(`cas ${key} `);
  const labels = new Map<NodeId, string>();
  for (const { node, applied, commit, cells } of nodes) {
    const count = Math.max(0, applied - firstIndex + 1);
    // The commands are those of the node that has committed most. After a loss of data, this log may differ.
    const hasDiverged = nodes.some(
      (other) => other.commit >= commit && other.cells[count - 1] !== cells[count - 1],
    );
    const last = commands.slice(0, count).findLast(mayChange);
    if (!hasDiverged && last?.startsWith(put) === true)
      labels.set(node, `${key} = ${last.slice(put.length)}`);
  }
  return labels;
}
