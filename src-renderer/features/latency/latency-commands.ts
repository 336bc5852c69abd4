import type { CommandDefinition } from '../../commands/registry.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useWritesPlaceStore } from '../../stores/place/writes-place.ts';
import { useRunStore } from '../../stores/run.ts';
import { useViewStore } from '../../stores/view.ts';

/** Returns the commands that lead to a write in the Latency view from any view of a run. */
export function createLatencyCommands(): CommandDefinition[] {
  const run = useRunStore();
  const view = useViewStore();
  const place = useWritesPlaceStore();
  const announcer = useAnnouncer();
  return [
    {
      id: 'latency.slowest-write',
      title: 'Latency: show the slowest acknowledged write',
      group: 'View',
      keys: [],
      when: () =>
        view.needsRun && run.endNs > 0 && run.hasClients && (view.lessonTabs?.includes('latency') ?? true),
      run: async () => {
        const whole = { fromNs: 0, toNs: Math.ceil(run.endNs) + 1 };
        const { operation } = await run.query('operationAtQuantile', {
          ...whole,
          quantile: 1,
          writesOnly: true,
        });
        if (operation) place.showWrite(operation.id);
        else announcer.announce('This run has no acknowledged write.');
      },
    },
  ];
}
