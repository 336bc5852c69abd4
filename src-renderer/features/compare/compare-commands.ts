import type { CommandDefinition } from '../../commands/registry.ts';
import { useConnectionStore } from '../../stores/bridge.ts';
import { useRunStore } from '../../stores/run.ts';
import { useRunsStore } from '../../stores/runs.ts';
import type { useTimelineStore } from '../../stores/timeline.ts';
import { useViewStore } from '../../stores/view.ts';
import { useCompareStore } from './compare-store.ts';
import { listOtherProtocols } from './other-protocols.ts';

/** Returns the command that starts a comparison, which is available in every view. */
export function createStartComparisonCommands(): CommandDefinition[] {
  const compare = useCompareStore();
  const run = useRunStore();
  const runs = useRunsStore();
  const view = useViewStore();
  const connection = useConnectionStore();
  const twoChosen = (): boolean => view.name === 'home' && compare.chosen.length === 2;
  return [
    {
      id: 'run.compare',
      title: 'Compare two runs',
      group: 'Run',
      keys: ['Shift+D'],
      menu: 'Compare…',
      when: () => {
        if (connection.state === 'lost') return 'the connection to the lab is lost.';
        if (twoChosen()) return true;
        if (view.name === 'home' && compare.chosen.length === 1) return 'select a second run.';
        if (!run.runId) return 'open a run first, or select two runs in All runs.';
        return runs.runs.length > 1 || listOtherProtocols(run.info).length > 0
          ? true
          : 'there is no other run to compare with. Open or start another run first.';
      },
      run: () => {
        const [a, b] = compare.chosen;
        if (twoChosen() && a && b) return compare.start(a, b);
        compare.dialogOpen = true;
        return undefined;
      },
    },
  ];
}

const ZOOM_IN = 0.6;
const PAN_SHARE = 0.25;
type Timeline = ReturnType<typeof useTimelineStore>;

/**
 * Returns the commands of the Compare view. They act on whichever of the two runs is active, and the other
 * run's timeline moves with it.
 */
export function createCompareViewCommands(
  activeTimeline: () => Timeline | undefined,
  show: Record<'outage' | 'whole' | 'difference', () => void>,
  unlike: () => string | null,
): CommandDefinition[] {
  const compare = useCompareStore();
  const command = (id: string, title: string, keys: string[], run: () => unknown): CommandDefinition => ({
    id: `compare.${id}`,
    title: `Comparison: ${title}`,
    group: 'View',
    keys,
    run,
  });
  return [
    command('zoom-in', 'zoom in', ['+', '='], () => activeTimeline()?.zoom(ZOOM_IN)),
    command('zoom-out', 'zoom out', ['-'], () => activeTimeline()?.zoom(1 / ZOOM_IN)),
    command('fit', 'show both runs in full', ['0'], show.whole),
    command('outage', 'show the outage', [], show.outage),
    command('pan-earlier', 'pan left', ['A'], () => activeTimeline()?.pan(-PAN_SHARE)),
    command('pan-later', 'pan right', ['D'], () => activeTimeline()?.pan(PAN_SHARE)),
    command('lead', 'switch the active run', ['B'], () => {
      compare.active = compare.active === 'a' ? 'b' : 'a';
    }),
    {
      ...command('difference', 'go to the first difference', ['X'], show.difference),
      when: () => unlike() ?? true,
    },
    command('panel', 'show or hide the measures', ['T'], () => {
      if (compare.panel !== 'figures') compare.panel = 'figures';
      else compare.panel = compare.shown[compare.active]?.selection.item ? 'selected' : null;
    }),
  ];
}
