import type { CommandDefinition } from '../../commands/registry.ts';
import { useConnectionStore } from '../../stores/bridge.ts';
import { useRunStore } from '../../stores/run.ts';
import { useReportStore } from './report-store.ts';

export function createReportCommands(): CommandDefinition[] {
  const report = useReportStore();
  const run = useRunStore();
  const connection = useConnectionStore();
  return [
    {
      id: 'run.report',
      title: 'Create an incident report…',
      group: 'Run',
      keys: ['Shift+R'],
      when: () => {
        if (!run.runId) return 'open or start a run first.';
        return connection.state === 'lost' ? 'the connection to the lab is lost.' : true;
      },
      run: () => {
        report.open = true;
      },
    },
  ];
}
