import type { CommandDefinition } from '../../commands/registry.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useConnectionStore } from '../../stores/bridge.ts';
import { useRunStore } from '../../stores/run.ts';
import { useImportExportStore } from './exchange-store.ts';
import { useReuseStore } from './reuse-store.ts';

/** Returns the commands that create a report, a scenario or an exercise from the run, and that answer Ctrl+S. */
export function createShareCommands(): CommandDefinition[] {
  const exchange = useImportExportStore();
  const reuse = useReuseStore();
  const run = useRunStore();
  const connection = useConnectionStore();
  const announcer = useAnnouncer();
  const reachable = (): true | string => connection.state !== 'lost' || 'the connection to the lab is lost.';
  const hasRun = (): true | string => (run.runId ? reachable() : 'open or start a run first.');
  return [
    {
      id: 'run.report',
      title: 'Create an incident report…',
      group: 'Run',
      keys: ['Shift+R'],
      when: hasRun,
      run: () => {
        if (run.runId === null) return;
        const title = run.summary?.title ?? run.info?.title ?? '';
        exchange.open({ runId: run.runId, title, protocol: run.protocol }, 'report');
      },
    },
    {
      id: 'run.save-as-scenario',
      title: 'Save as scenario',
      menu: 'Save as scenario',
      group: 'Run',
      keys: [],
      when: () => (run.runId === null || reuse.canSaveAsScenario(run.info)) && hasRun(),
      run: () => run.runId && reuse.saveAsScenario(run.runId),
    },
    {
      id: 'run.make-exercise',
      title: 'Make an exercise from the run',
      menu: 'Make an exercise',
      group: 'Run',
      keys: [],
      when: () => (run.runId === null || reuse.canMakeExercise(run.info)) && hasRun(),
      run: () => run.runId && reuse.makeExercise({ runId: run.runId }),
    },
    {
      id: 'run.save',
      title: 'Show where runs are saved',
      group: 'Run',
      keys: ['Ctrl+S'],
      when: reachable,
      run: () => {
        const folder = connection.capabilities?.dataFolder ?? 'the data folder';
        announcer.announce(`Runs are saved automatically in ${folder}. To save a copy, use Share.`);
      },
    },
  ];
}
