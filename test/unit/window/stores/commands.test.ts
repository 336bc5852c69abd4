import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import {
  formatShortcut,
  formatShortcutsInMarkdown,
  toAriaShortcut,
  toShortcutName,
} from '../../../../src-renderer/commands/keys.ts';
import { computeMatchScore, rankMatches } from '../../../../src-renderer/commands/match.ts';
import {
  findCommandByShortcut,
  getCommandShortcut,
  getCommandAvailability,
  defineCommand,
  defineCommands,
  isShortcutAssigned,
  registeredCommands,
  runCommand,
} from '../../../../src-renderer/commands/registry.ts';
import { createClusterCommands } from '../../../../src-renderer/features/cluster/cluster-commands.ts';
import { useAnnouncer } from '../../../../src-renderer/stores/announcer.ts';
import { useClusterState } from '../../../../src-renderer/stores/cluster-state.ts';
import { useCursorStore } from '../../../../src-renderer/stores/cursor.ts';
import { useRunStore } from '../../../../src-renderer/stores/run.ts';
import { useSelectionStore } from '../../../../src-renderer/stores/selection.ts';
import { useSettingsStore } from '../../../../src-renderer/stores/settings.ts';
import { clusterState, node, openWindow, RUN, settle, snapshotAt, summary } from '../fake-lab.ts';
import type { FakeLab } from '../fake-lab.ts';
import { listFacts } from '../../../support/facts.ts';
import { createFaultCommands } from '../../../../src-renderer/features/faults/fault-commands.ts';
import { useViewStore } from '../../../../src-renderer/stores/view.ts';

let lab: FakeLab;
const disposers: (() => void)[] = [];
beforeEach(() => {
  ({ lab } = openWindow());
  vi.stubGlobal('navigator', { platform: 'Win32' });
});
afterEach(() => {
  for (const dispose of disposers.splice(0)) dispose();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

function press(key: string, modifiers: Partial<KeyboardEvent> = {}) {
  return toShortcutName({
    key,
    ctrlKey: false,
    metaKey: false,
    altKey: false,
    shiftKey: false,
    ...modifiers,
  });
}

describe('key names', () => {
  it('are the same for a letter with and without caps lock', () => {
    expect(press('k')).toBe('K');
    expect(press('K')).toBe('K');
  });
  it('include Shift for letters and named keys, but not for shifted characters', () => {
    expect(press('E', { shiftKey: true })).toBe('Shift+E');
    expect(press('ArrowLeft', { shiftKey: true })).toBe('Shift+ArrowLeft');
    expect(press('?', { shiftKey: true })).toBe('?');
  });
  it('treat Ctrl and Meta as the same modifier, except on macOS', () => {
    expect(press('k', { ctrlKey: true })).toBe('Ctrl+K');
    expect(press('k', { metaKey: true })).toBe('Ctrl+K');
  });
  it('use only Command on macOS, and are displayed with its symbols', () => {
    const manual = 'Press `Ctrl ]` or `Alt Shift Q`, not `Control Space` or Ctrl-C.';
    expect(formatShortcutsInMarkdown(manual)).toBe(manual);
    vi.stubGlobal('navigator', { platform: 'MacIntel' });
    expect(press('k', { metaKey: true })).toBe('Ctrl+K');
    expect(press('k', { ctrlKey: true })).toBeUndefined();
    expect(press('Dead', { altKey: true, code: 'KeyI' })).toBe('Alt+I');
    expect(press('Dead', { altKey: true, metaKey: true, code: 'KeyI' })).toBe('Ctrl+Alt+I');
    expect(['Ctrl+Shift+Z', 'Ctrl++', 'Escape'].map(formatShortcut)).toEqual(['⇧⌘Z', '⌘+', 'Esc']);
    expect(toAriaShortcut('Ctrl+K')).toBe('Meta+K');
    expect(formatShortcutsInMarkdown(manual)).toBe('Press `⌘]` or `⌥⇧Q`, not `Control Space` or Ctrl-C.');
  });
  it('are undefined for a modifier alone', () => {
    expect(press('Shift', { shiftKey: true })).toBeUndefined();
  });
  it('are displayed as on the keycap', () => {
    expect([' ', 'ArrowRight'].map((key) => formatShortcut(press(key) ?? ''))).toEqual(['Space', '→']);
    expect(formatShortcut('Shift+ArrowLeft')).toBe('Shift ←');
    expect(formatShortcut('Ctrl++')).toBe('Ctrl +');
  });
});

describe('key names on other keyboard layouts', () => {
  const ctrl = { ctrlKey: true };
  const alt = { altKey: true };
  const shift = { shiftKey: true };
  const altGr = { getModifierState: (modifier: string) => modifier === 'AltGraph' };

  it.each([
    ['German', 'MacIntel', '[', 'Digit5', alt, '['],
    ['German', 'MacIntel', '\\', 'Digit7', { ...alt, ...shift }, '\\'],
    ['German', 'MacIntel', ']', 'Digit6', { ...alt, metaKey: true }, 'Ctrl+]'],
    ['German', 'MacIntel', '@', 'KeyL', alt, 'Alt+L'],
    ['German', 'Win32', '[', 'Digit8', { ...ctrl, ...alt, ...altGr }, '['],
    ['German', 'Win32', 'ü', 'BracketLeft', {}, 'Ü'],
    ['German', 'Linux', '[', 'Digit8', altGr, '['],
    ['German', 'Linux', 'Ω', 'KeyQ', { ...altGr, ...shift }, 'Shift+Ω'],
    ['Czech', 'Win32', '[', 'KeyF', { ...ctrl, ...alt }, '['],
    ['Polish', 'Win32', 'ś', 'KeyS', { ...ctrl, ...alt, ...altGr }, 'Ctrl+Alt+Ś'],
    ['Russian', 'Win32', 'л', 'KeyK', ctrl, 'Ctrl+K'],
    ['Russian', 'Win32', 'Л', 'KeyK', shift, 'Shift+K'],
    ['Russian', 'Win32', 'л', 'KeyK', alt, 'Alt+K'],
    ['Russian', 'Win32', 'х', 'BracketLeft', {}, '['],
    ['Russian', 'Win32', 'б', 'Comma', ctrl, 'Ctrl+,'],
    ['Russian', 'Win32', 'Ю', 'Period', shift, '>'],
    ['Russian', 'Win32', '.', 'Slash', {}, '.'],
    ['Russian', 'Win32', '?', 'Digit7', shift, '?'],
    ['Hindi', 'Win32', 'ा', 'KeyE', ctrl, 'Ctrl+E'],
    ['AZERTY', 'Win32', 'a', 'KeyQ', alt, 'Alt+A'],
    ['AZERTY', 'Win32', '1', 'Digit1', shift, '1'],
    ['Dvorak', 'Linux', 'k', 'KeyV', alt, 'Alt+K'],
    ['Dvorak', 'Linux', ',', 'KeyW', ctrl, 'Ctrl+,'],
    ['US', 'MacIntel', '˚', 'KeyK', alt, 'Alt+K'],
    ['US', 'MacIntel', 'ArrowLeft', 'ArrowLeft', alt, 'Alt+ArrowLeft'],
    ['US', 'Win32', '[', 'BracketLeft', alt, 'Alt+['],
    ['US', 'Win32', 'k', 'KeyK', { ...ctrl, ...alt }, 'Ctrl+Alt+K'],
  ])('%s on %s: %s at %s with %j is %s', (...[, platform, key, code, modifiers, name]) => {
    vi.stubGlobal('navigator', { platform });
    expect(press(key, { code, ...modifiers })).toBe(name);
  });

  it('keep the character of the layout if a stored shortcut has it', () => {
    const event = { key: 'л', code: 'KeyK', ctrlKey: true, metaKey: false, altKey: false, shiftKey: false };
    disposers.push(defineCommand({ id: 'a', title: 'A', group: 'Window', keys: [], run: vi.fn() }));
    expect(toShortcutName(event, isShortcutAssigned)).toBe('Ctrl+K');
    useSettingsStore().keys = { a: ['Ctrl+Л'] };
    expect(toShortcutName(event, isShortcutAssigned)).toBe('Ctrl+Л');
  });
});

describe('the command registry', () => {
  function define(id: string, keys: string[], when?: () => boolean | string): ReturnType<typeof vi.fn> {
    const run = vi.fn();
    disposers.push(defineCommand({ id, title: id, group: 'Window', keys, run, ...(when && { when }) }));
    return run;
  }

  it('finds the command for a key until the command is disposed', () => {
    const dispose = defineCommand({
      id: 'a',
      title: 'A',
      group: 'Window',
      keys: ['X'],
      run: () => undefined,
    });
    expect(findCommandByShortcut('X')).toBe('a');
    dispose();
    expect(findCommandByShortcut('X')).toBeUndefined();
    expect(registeredCommands.value.some((command) => command.id === 'a')).toBe(false);
  });

  it('prefers an enabled command to a disabled one, and the later of two enabled commands', () => {
    define('first', ['X']);
    define('second', ['X']);
    define('refused', ['X'], () => 'not today.');
    define('absent', ['X'], () => false);
    expect(findCommandByShortcut('X')).toBe('second');
  });

  it('announces why a command cannot run, and does not run it', () => {
    const run = define('a', ['X'], () => 'not today.');
    expect(runCommand('a')).toBe(false);
    expect(run).not.toHaveBeenCalled();
    expect(useAnnouncer().text).toBe('a: not today.');
  });

  it('announces the error of a command that fails', async () => {
    const run = define('a', ['X']);
    run.mockRejectedValue(new Error('The disk is full.'));
    runCommand('a');
    await settle();
    expect(useAnnouncer().text).toBe('The disk is full.');
  });

  it('uses the keys from the settings instead of the default keys', () => {
    define('a', ['X']);
    useSettingsStore().keys = { a: ['Y'] };
    expect(findCommandByShortcut('X')).toBeUndefined();
    expect(findCommandByShortcut('Y')).toBe('a');
    expect(getCommandShortcut('a')).toBe('Y');
  });
});

describe('the cluster commands', () => {
  beforeEach(async () => {
    lab.setRuns(summary({ status: 'live', durationNs: 0 }));
    useCursorStore();
    useClusterState();
    await useRunStore().open(RUN);
    lab.push(snapshotAt(2e9));
    await settle();
    disposers.push(defineCommands(createClusterCommands()));
    lab.on('execute', () => ({ text: 'done' }));
    useViewStore().show('cluster');
  });
  const sent = (): unknown => lab.calls.findLast(({ method }) => method === 'execute')?.params;

  it('require a selected node, which a number key selects', async () => {
    expect(getCommandAvailability('cluster.kill')).toMatch(/select.*node/i);
    runCommand(findCommandByShortcut('3') ?? '');
    await settle();
    expect(useSelectionStore().nodeId).toBe('n3');
    runCommand(findCommandByShortcut('K') ?? '');
    await settle();
    expect(sent()).toEqual({ runId: RUN, command: { kind: 'kill', node: 'n3' } });
  });

  it('have no keys on a page that does not show the run, but still run from the palette', () => {
    useSelectionStore().select('node', 'n3');
    useViewStore().show('home');
    for (const key of ['3', 'K', 'P', 'H']) expect(findCommandByShortcut(key)).toBeUndefined();
    expect(getCommandAvailability('cluster.kill')).toBe(true);
  });

  it('bind no number key beyond the number of nodes', () => {
    expect(findCommandByShortcut('4')).toBeUndefined();
  });

  it('resume a paused node with the pause command', async () => {
    useSelectionStore().select('node', 'n1');
    lab.push(snapshotAt(3e9, { state: clusterState(3e9, [node('n1', { status: 'paused' })]) }));
    runCommand('cluster.pause');
    await settle();
    expect(sent()).toEqual({ runId: RUN, command: { kind: 'resume', node: 'n1' } });
  });

  it('disable Kill for a killed node, and Heal all for a healthy cluster', () => {
    useSelectionStore().select('node', 'n1');
    expect(getCommandAvailability('cluster.heal')).toMatch(/no fault/i);
    lab.push(snapshotAt(3e9, { state: clusterState(3e9, [node('n1', { status: 'killed' })]) }));
    expect(listFacts(getCommandAvailability('cluster.kill'))).toEqual(['n1']);
    expect(getCommandAvailability('cluster.restart')).toBe(true);
    expect(getCommandAvailability('cluster.heal')).toBe(true);
  });
});

describe('command search', () => {
  const names = ['Kill the selected node', 'Skip', 'Speed 1/200: 200× slower', 'Stop the run'];
  it('ranks a prefix match first, then a substring, and ignores scattered letters', () => {
    expect(rankMatches('k', names, String)[0]).toBe('Kill the selected node');
    expect(rankMatches('slow', names, String)).toEqual(['Speed 1/200: 200× slower']);
    expect(rankMatches('str', names, String)).toEqual([]);
  });
  it('requires every typed word to match', () => {
    expect(computeMatchScore('stop run', 'Stop the run')).not.toBeNull();
    expect(computeMatchScore('stop cat', 'Stop the run')).toBeNull();
  });
  it('keeps the original order for an empty query', () => {
    expect(rankMatches(' ', names, String)).toEqual(names);
  });
});

it('runs a rare fault by its shortcut, but shows only a shortcut that the user assigned', () => {
  disposers.push(defineCommands(createFaultCommands().map((command) => ({ ...command, when: () => true }))));
  useViewStore().show('cluster');
  const id = findCommandByShortcut('Alt+Shift+J')!;
  expect(id).toContain('clock-step');
  expect(getCommandShortcut(id)).toBeUndefined();
  useSettingsStore().keys = { [id]: ['F2'] };
  expect(getCommandShortcut(id)).toBe('F2');
});
