import type { CommandDefinition } from '../../commands/registry.ts';
import { useRunStore } from '../../stores/run.ts';
import { useImageExportStore } from './image-store.ts';

/** Returns the commands that export the current view. The view registers them while it is mounted. */
export function createImageCommands(subject: 'cluster' | 'timeline'): CommandDefinition[] {
  const images = useImageExportStore();
  const run = useRunStore();
  const name = subject === 'cluster' ? 'the Cluster view' : 'the Timeline';
  const command = (id: string, title: string, keys: string[], action: () => void): CommandDefinition => ({
    id: `${subject}.${id}`,
    title,
    group: 'View',
    keys,
    run: action,
    when: () => run.endNs > 0 || 'nothing has been recorded yet.',
  });
  return [
    {
      ...command('image', `Export ${name} as an image…`, ['Alt+Shift+X'], () => images.open(subject)),
      menu: 'Export image…',
    },
    command('svg', `Export ${name} as SVG…`, [], () => images.open(subject, 'svg')),
    command('png', `Export ${name} as PNG…`, [], () => images.open(subject, 'png')),
    command('gif', `Export a time range of ${name} as an animated GIF…`, [], () =>
      images.open(subject, 'gif'),
    ),
  ];
}
