/** Orders the commands of the palette, so that it begins with actions on the present screen. */
import { COMMAND_GROUPS, type CommandListItem } from '../../commands/registry.ts';
import { RUN_VIEWS, type ViewName } from '../../stores/view.ts';

/** What a view lists before the commands that it has registered itself: ids of commands, and whole groups. */
const FIRST: Partial<Record<ViewName, readonly string[]>> = {
  home: ['run.start', 'run.new', 'run.tour', 'run.open', 'run.incident', 'go.runs', 'go.scenarios'],
  cluster: ['cluster.write', 'fault.divide', 'cluster.heal', 'held.freeze', 'Cluster', 'Faults'],
  summary: ['run.export', 'bookmark.add', 'run.rename'],
};
/** What every view of a run lists after its own commands. */
const OF_RUN: readonly string[] = ['run.stop', 'run.export', 'Playback', 'Follow', 'View'];

export function sortCommands(commands: readonly CommandListItem[], view: ViewName): CommandListItem[] {
  const select = (names: readonly string[] = []): CommandListItem[] =>
    names.flatMap((name) => commands.filter(({ id, group }) => name === id || name === group));
  return [
    ...new Set([
      ...select(FIRST[view]),
      ...commands.filter(({ scope }) => scope === 'view'),
      ...select(RUN_VIEWS.some((name) => name === view) ? OF_RUN : []),
      ...select(COMMAND_GROUPS),
    ]),
  ];
}
