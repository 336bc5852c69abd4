import { computed, shallowReactive, shallowRef } from 'vue';
import { HAS_LAB } from '../bridge/replay.ts';
import { useAnnouncer } from '../stores/announcer.ts';
import { useSettingsStore } from '../stores/settings.ts';
import { useViewStore } from '../stores/view.ts';
import { formatError } from '../../src-main/explain/wording/format.ts';
import { hasIncidentalFocus } from './keep-focus.ts';
import { isHandledByFocusedElement, isPasteForFocusedElement, toShortcutName } from './keys.ts';

/** The command groups, in the order in which the command palette and Help list them. */
export const COMMAND_GROUPS = [
  'Go to',
  'Run',
  'Cluster',
  'Faults',
  'Playback',
  'Follow',
  'View',
  'Window',
] as const;
/** Groups whose commands ignore key auto-repeat, so that holding a key runs the command only once. */
const NO_REPEAT_GROUPS: ReadonlySet<string> = new Set<CommandGroup>(['Cluster', 'Faults']);
/** Groups whose commands start, change or export runs. A replay page does not register them. */
const LAB_GROUPS: ReadonlySet<string> = new Set<CommandGroup>(['Run', 'Cluster', 'Faults']);
/** Groups whose shortcuts work only in the views of a run, where the user sees what they do. */
const RUN_KEY_GROUPS: ReadonlySet<string> = new Set<CommandGroup>(['Cluster', 'Faults', 'Playback']);
export type CommandGroup = (typeof COMMAND_GROUPS)[number];

export interface CommandDefinition {
  /** A stable id such as `cluster.kill`. Custom key bindings are stored under it. */
  id: string;
  title: string;
  group: CommandGroup;
  /** The default shortcuts. The user's settings can override them. */
  keys: readonly string[];
  /** True if the default shortcuts work, but only the list of all shortcuts in Help shows them. */
  hidesKeys?: boolean;
  /**
   * Returns true if the command can run, false if it does not apply here (which hides it from the palette),
   * or a string that explains why it is disabled.
   */
  when?: () => boolean | string;
  /** True if the command acts on the selected node. Its shortcut first selects a node that has the focus. */
  actsOnNode?: boolean;
  /** Whether the shortcuts work only in the views of a run. By default, this depends on the command's group. */
  keysNeedRun?: boolean;
  /** Whether a replay page leaves the command out. By default, this depends on the command's group. */
  needsLab?: boolean;
  /** A short label that lists the command in the run's "More" menu while it applies. */
  menu?: string;
  /** For a command that toggles something, returns true while it is on. The menu shows a check mark. */
  isOn?: () => boolean;
  run: () => unknown;
  /** Replaces `run` when the shortcut is Ctrl+V, because a page gets the clipboard's text only during a paste. */
  onPaste?: (text: string) => unknown;
}

/** Whether a command is always registered, or only while the view or panel that defines it is shown. */
type CommandScope = 'app' | 'view';

export interface CommandListItem {
  id: string;
  title: string;
  group: CommandGroup;
  keys: readonly string[];
  ownKeys: readonly string[];
  scope: CommandScope;
}

export const PASTE_KEY = 'Ctrl+V';

const commands = shallowReactive(new Map<string, CommandDefinition>());
const appCommands = new WeakSet<CommandDefinition>();

/** Why a command may not be used now, although it could run. */
export interface CommandRestriction {
  reason: string;
  /** True if the command's buttons are hidden instead of disabled. Its shortcut still gives the reason. */
  isHidden: boolean;
}
type Restrictor = (command: CommandDefinition) => CommandRestriction | null;

const restrictors = shallowRef<readonly Restrictor[]>([]);

/** Restricts commands, as an exercise does. Returns a function that lifts the restriction. */
export function restrictCommands(restrictor: Restrictor): () => void {
  restrictors.value = [...restrictors.value, restrictor];
  return () => (restrictors.value = restrictors.value.filter((one) => one !== restrictor));
}

function restrictionOf(definition: CommandDefinition): CommandRestriction | undefined {
  return restrictors.value.map((restrict) => restrict(definition)).find((one) => one !== null);
}

/** True if a restriction hides the command's controls. */
export function isCommandHidden(id: string): boolean {
  const definition = commands.get(id);
  return definition !== undefined && restrictionOf(definition)?.isHidden === true;
}

/** Registers a command, replacing any command with the same id. Returns a function that unregisters it. */
export function defineCommand(definition: CommandDefinition): () => void {
  const needsLab = definition.needsLab ?? LAB_GROUPS.has(definition.group);
  if (HAS_LAB || !needsLab) commands.set(definition.id, definition);
  return () => {
    if (commands.get(definition.id) === definition) commands.delete(definition.id);
  };
}

/** Registers several commands. Returns a function that unregisters them all. */
export function defineCommands(
  definitions: readonly CommandDefinition[],
  scope: CommandScope = 'view',
): () => void {
  if (scope === 'app') for (const definition of definitions) appCommands.add(definition);
  const disposers = definitions.map(defineCommand);
  return () => {
    for (const dispose of disposers) dispose();
  };
}

function keysOf(definition: CommandDefinition): readonly string[] {
  return useSettingsStore().keys[definition.id] ?? definition.keys;
}

/** All currently registered commands, for the command palette and Help. */
export const registeredCommands = computed<CommandListItem[]>(() =>
  [...commands.values()].map((definition) => ({
    id: definition.id,
    title: definition.title,
    group: definition.group,
    keys: keysOf(definition),
    ownKeys: definition.keys,
    scope: appCommands.has(definition) ? 'app' : 'view',
  })),
);

/** The commands in the run's "More" menu, in the order of registration. */
export const menuCommands = computed<CommandDefinition[]>(() =>
  [...commands.values()].filter(
    ({ id, menu }) => menu !== undefined && getCommandAvailability(id) !== false && !isCommandHidden(id),
  ),
);

/**
 * Returns true if a command can run, a string with the reason if it is disabled, and false if it does not
 * apply or the id is unknown. The result is reactive if the command's `when` callback is.
 */
export function getCommandAvailability(id: string): boolean | string {
  const definition = commands.get(id);
  if (!definition) return false;
  const state = definition.when ? definition.when() : true;
  return state === false ? false : (restrictionOf(definition)?.reason ?? state);
}

/** Returns the shortcuts to show beside a command. A shortcut that the user assigned is always shown. */
export function listShownShortcuts(id: string): readonly string[] {
  const definition = commands.get(id);
  if (!definition) return [];
  return definition.hidesKeys ? (useSettingsStore().keys[id] ?? []) : keysOf(definition);
}

/** Returns the first shortcut to show beside a command. */
export function getCommandShortcut(id: string): string | undefined {
  return listShownShortcuts(id)[0];
}

/**
 * Runs a command and returns true if it was started. If the command is disabled or fails, the reason is shown
 * to the user.
 */
export function runCommand(id: string): boolean {
  return startCommand(id, (definition) => definition.run());
}

function startCommand(id: string, start: (definition: CommandDefinition) => unknown): boolean {
  const definition = commands.get(id);
  if (!definition) return false;
  const state = getCommandAvailability(id);
  if (state !== true) {
    if (state !== false) useAnnouncer().announce(`${definition.title}: ${state}`);
    return false;
  }
  void Promise.resolve()
    .then(() => start(definition))
    .catch((error: unknown) => {
      useAnnouncer().announceError(formatError(error));
    });
  return true;
}

/** Returns the id of the command bound to `key`, preferring an enabled command over a disabled one. */
export function findCommandByShortcut(key: string): string | undefined {
  let disabled: string | undefined;
  for (const definition of [...commands.values()].reverse()) {
    if (!keysOf(definition).includes(key)) continue;
    if ((definition.keysNeedRun ?? RUN_KEY_GROUPS.has(definition.group)) && !useViewStore().needsRun)
      continue;
    const state = getCommandAvailability(definition.id);
    if (state === true) return definition.id;
    if (state !== false) disabled ??= definition.id;
  }
  return disabled;
}

/** True if a command that applies now is bound to `key`. */
export function isShortcutAssigned(key: string): boolean {
  return findCommandByShortcut(key) !== undefined;
}

/** Returns true if a key press is the shortcut of a command that acts on the selected node. */
export function isNodeShortcut(event: KeyboardEvent): boolean {
  const key = toShortcutName(event, isShortcutAssigned);
  return commands.get((key && findCommandByShortcut(key)) ?? '')?.actsOnNode === true;
}

/**
 * Handles keyboard shortcuts for the whole window, except in text fields and widgets that use the key
 * themselves. Returns a function that removes the listener.
 */
export function listenForShortcuts(target: Window): () => void {
  const onKey = (event: KeyboardEvent): void => {
    if (event.defaultPrevented || event.isComposing) return;
    const key = toShortcutName(event, isShortcutAssigned);
    const focused = hasIncidentalFocus(event.target) ? target.document.body : event.target;
    if (!key || isHandledByFocusedElement(focused, key)) return;
    const id = findCommandByShortcut(key);
    if (!id) return;
    // The browser follows this key with a paste event.
    if (key === PASTE_KEY && commands.get(id)?.onPaste) return;
    event.preventDefault();
    if (event.repeat && NO_REPEAT_GROUPS.has(commands.get(id)?.group ?? '')) return;
    runCommand(id);
  };
  // On Linux, the middle button pastes the selection wherever it is released.
  let isMiddleClick = false;
  const onPointerUp = ({ button }: PointerEvent): void => {
    isMiddleClick = button === 1;
    if (isMiddleClick) setTimeout(() => (isMiddleClick = false));
  };
  const onPaste = (event: ClipboardEvent): void => {
    const id = findCommandByShortcut(PASTE_KEY);
    if (!id || isMiddleClick || isPasteForFocusedElement(target.document.activeElement)) return;
    const text = event.clipboardData?.getData('text/plain') ?? '';
    startCommand(id, (definition) => definition.onPaste?.(text));
  };
  target.addEventListener('keydown', onKey);
  target.addEventListener('pointerup', onPointerUp, true);
  target.addEventListener('paste', onPaste);
  return () => {
    target.removeEventListener('keydown', onKey);
    target.removeEventListener('pointerup', onPointerUp, true);
    target.removeEventListener('paste', onPaste);
  };
}
