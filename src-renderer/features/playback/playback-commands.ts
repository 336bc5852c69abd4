import type { TimelineStepKind } from '../../../src-main/api/index.ts';
import type { CommandDefinition } from '../../commands/registry.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { PLAYBACK_SPEEDS, formatSpeed, describeSpeed } from '../../stores/playback.ts';
import { useRunStore } from '../../stores/run.ts';
import { useChecksStore } from '../checks/checks-store.ts';
import { useIncidentsStore } from '../incidents/incidents-store.ts';
import { useSteppingStore } from './stepping-store.ts';

/** Returns the playback commands: play, step and speed. They act on the open run in every view. */
export function createPlaybackCommands(): CommandDefinition[] {
  const run = useRunStore();
  const cursor = useCursorStore();
  const stepping = useSteppingStore();
  const checks = useChecksStore();
  const incidents = useIncidentsStore();
  const open = (): boolean => run.runId !== null;

  const steps: [TimelineStepKind, string, string, string][] = [
    ['event', 'event', 'ArrowRight', 'ArrowLeft'],
    ['message', 'message', 'Shift+ArrowRight', 'Shift+ArrowLeft'],
    ['election', 'election', 'E', 'Shift+E'],
    ['fault', 'fault', 'G', 'Shift+G'],
    ['term', 'term', 'W', 'Shift+W'],
    ['finding', 'violation', 'F', 'Shift+F'],
  ];
  const named = (kind: TimelineStepKind, word: string): string => {
    if (kind === 'election') return run.words.contest;
    return kind === 'term' ? `${run.words.term} change` : word;
  };
  const stepCommands = steps.flatMap(([kind, word, next, previous]): CommandDefinition[] => {
    const when = (): boolean => open() && (kind !== 'finding' || checks.violations > 0);
    return [
      {
        id: `playback.next-${kind}`,
        get title() {
          return `Go to next ${named(kind, word)}`;
        },
        group: 'Playback',
        keys: [next],
        when,
        run: () => stepping.step(kind, 'next'),
      },
      {
        id: `playback.previous-${kind}`,
        get title() {
          return `Go to previous ${named(kind, word)}`;
        },
        group: 'Playback',
        keys: [previous],
        when,
        run: () => stepping.step(kind, 'previous'),
      },
    ];
  });

  const nearestRate = (): number => {
    const distance = (rate: number): number => Math.abs(Math.log(rate / cursor.rate));
    return PLAYBACK_SPEEDS.reduce(
      (best, rate, at) => (distance(rate) < distance(PLAYBACK_SPEEDS[best] ?? 1) ? at : best),
      0,
    );
  };
  const shiftRate = (by: number): void => {
    const rate = PLAYBACK_SPEEDS[nearestRate() + by];
    if (rate !== undefined) cursor.setRate(rate);
  };

  return [
    {
      id: 'playback.toggle',
      title: 'Play or pause',
      group: 'Playback',
      keys: ['Space'],
      when: open,
      run: () => (cursor.playing || cursor.atEdge ? cursor.pause() : cursor.play()),
    },
    {
      id: 'playback.backwards',
      title: 'Play backwards',
      group: 'Playback',
      keys: ['Shift+Space'],
      when: open,
      run: () => cursor.play(-1),
    },
    ...stepCommands,
    ...(['next', 'previous'] as const).map((direction): CommandDefinition => ({
      id: `playback.${direction}-incident`,
      title: `Go to ${direction} incident`,
      group: 'Playback',
      keys: [],
      when: open,
      run: () => incidents.step(direction),
    })),
    {
      id: 'playback.start',
      title: 'Go to start',
      group: 'Playback',
      keys: ['Home'],
      when: open,
      run: () => cursor.pauseAt(0),
    },
    {
      id: 'playback.end',
      title: 'Go to end, or follow live',
      group: 'Playback',
      keys: ['End'],
      when: open,
      run: () => cursor.toEdge(),
    },
    {
      id: 'playback.slower',
      title: 'Decrease playback speed',
      group: 'Playback',
      keys: [','],
      when: open,
      run: () => shiftRate(1),
    },
    {
      id: 'playback.faster',
      title: 'Increase playback speed',
      group: 'Playback',
      keys: ['.'],
      when: open,
      run: () => shiftRate(-1),
    },
    ...PLAYBACK_SPEEDS.map((rate): CommandDefinition => ({
      id: rate > 1 ? `playback.rate-times-${rate}` : `playback.rate-${Math.round(1 / rate)}`,
      title: `Speed ${formatSpeed(rate)}: ${describeSpeed(rate)}`,
      group: 'Playback',
      keys: [],
      when: open,
      run: () => cursor.setRate(rate),
    })),
  ];
}
