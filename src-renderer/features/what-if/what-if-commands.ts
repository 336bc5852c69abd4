import { getImportFormat } from '../../../src-main/api/index.ts';
import type { CommandDefinition } from '../../commands/registry.ts';
import { useConnectionStore } from '../../stores/bridge.ts';
import { useRunStore } from '../../stores/run.ts';
import { useViewStore } from '../../stores/view.ts';
import { useRerunStore } from '../runs/rerun-store.ts';
import { useOwnChangeStore } from './own-change-store.ts';
import { useTypicalRunsStore } from './typical-runs-store.ts';
import { useWhatIfStore } from './what-if-store.ts';

/** Returns the commands that lead to the What if view and act in it. */
export function createWhatIfCommands(): CommandDefinition[] {
  const run = useRunStore();
  const view = useViewStore();
  const connection = useConnectionStore();
  const whatIf = useWhatIfStore();
  const ownChange = useOwnChangeStore();
  const typicalRuns = useTypicalRunsStore();
  const again = useRerunStore();
  const reachable = (): true | string => connection.state !== 'lost' || 'the connection to the lab is lost.';
  return [
    {
      id: 'run.again',
      title: 'What if: run again with other settings',
      group: 'Run',
      keys: ['Alt+P'],
      when: () => run.runId !== null,
      run: () => view.show('what-if'),
    },
    {
      id: 'run.try-settings',
      title: 'What if: try your own change…',
      group: 'Run',
      keys: [],
      when: () => run.runId !== null && reachable(),
      run: () => {
        view.show('what-if');
        ownChange.begin();
      },
    },
    {
      id: 'what-if.run-once',
      title: 'What if: run once with another system, protocol or seed…',
      group: 'Run',
      keys: [],
      when: () =>
        view.name === 'what-if' &&
        run.info !== null &&
        getImportFormat(run.info.options) === undefined &&
        reachable(),
      run: () => again.begin(),
    },
    {
      id: 'what-if.watch',
      title: 'What if: watch a typical run with and without the change',
      group: 'Run',
      keys: [],
      when: () => view.name === 'what-if' && whatIf.selected !== undefined && !whatIf.progress && reachable(),
      run: typicalRuns.open,
    },
    {
      id: 'what-if.cancel',
      title: 'What if: cancel the runs',
      group: 'Run',
      keys: [],
      when: () => whatIf.progress !== null,
      run: whatIf.cancel,
    },
  ];
}
