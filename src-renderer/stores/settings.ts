import { toRefs, useStorage } from '@vueuse/core';
import { defineStore } from 'pinia';
import { computed, watch, type Ref } from 'vue';
import { isRecord, type RecordingLimitOptions } from '../../src-main/api/index.ts';
import { useBridge } from './bridge.ts';
import { makeStoreAppWide } from './scope.ts';

type Theme = 'dark' | 'light' | 'system';
type UiDensity = 'normal' | 'projector';
type MotionPreference = 'system' | 'reduced';

interface Settings {
  theme: Theme;
  density: UiDensity;
  motion: MotionPreference;
  /** The maximum trace size for new runs, in GB. 0 means that only disk space limits it. */
  traceGbMax: number;
  /** Whether a cluster keeps running while no window is connected. The lab reads this from the saved settings. */
  keepsRunning: boolean;
  /** The size of each resizable pane in rem, by name. */
  sizes: Record<string, number>;
  /** Whether each panel is open, by name. A panel that is not listed is closed. */
  panels: Record<string, boolean>;
  /** Custom shortcuts by command id. They replace the command's default shortcuts. */
  keys: Record<string, string[]>;
}

const KEY = 'quorum-lab.settings';
const VERSION = 1;
export const TRACE_SIZE_LIMIT_CHOICES_GB = [0, 1, 5, 20, 100] as const;

export function createDefaultSettings(): Settings {
  return {
    theme: 'system',
    density: 'normal',
    motion: 'system',
    traceGbMax: 0,
    keepsRunning: false,
    sizes: {},
    panels: {},
    keys: {},
  };
}

/**
 * Parses stored settings, using the default for every invalid value. Settings with a different version are
 * ignored.
 */
export function parseSettings(text: string | null): Settings {
  const settings = createDefaultSettings();
  const stored = parse(text);
  if (!isRecord(stored) || stored['format'] !== 'quorum-lab-settings' || stored['version'] !== VERSION)
    return settings;
  if (stored['theme'] === 'dark' || stored['theme'] === 'light' || stored['theme'] === 'system')
    settings.theme = stored['theme'];
  if (stored['density'] === 'normal' || stored['density'] === 'projector')
    settings.density = stored['density'];
  if (stored['motion'] === 'system' || stored['motion'] === 'reduced') settings.motion = stored['motion'];
  if (TRACE_SIZE_LIMIT_CHOICES_GB.some((gb) => gb === stored['traceGbMax']))
    settings.traceGbMax = stored['traceGbMax'] as number;
  settings.keepsRunning = stored['keepsRunning'] === true;
  if (isRecord(stored['sizes'])) {
    for (const [name, size] of Object.entries(stored['sizes'])) {
      if (typeof size === 'number' && Number.isFinite(size) && size >= 0 && size <= 200)
        settings.sizes[name] = size;
    }
  }
  if (isRecord(stored['panels'])) {
    for (const [name, isOpen] of Object.entries(stored['panels'])) {
      if (typeof isOpen === 'boolean') settings.panels[name] = isOpen;
    }
  }
  if (isRecord(stored['keys'])) {
    for (const [id, keys] of Object.entries(stored['keys'])) {
      if (Array.isArray(keys) && keys.every((key) => typeof key === 'string' && key.length <= 40))
        settings.keys[id] = keys;
    }
  }
  return settings;
}

export function serializeSettings(settings: Settings): string {
  return JSON.stringify({ format: 'quorum-lab-settings', version: VERSION, ...settings });
}

function parse(text: string | null): unknown {
  if (text === null) return null;
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

/** Returns `saved` with every value that changed between `before` and `now`. A removed value becomes undefined. */
function applyChanges(saved: unknown, before: unknown, now: unknown): unknown {
  if (JSON.stringify(before) === JSON.stringify(now)) return saved;
  if (!isRecord(saved) || !isRecord(before) || !isRecord(now)) return now;
  const names = Object.keys({ ...saved, ...now });
  return Object.fromEntries(names.map((name) => [name, applyChanges(saved[name], before[name], now[name])]));
}

/**
 * The user's settings: appearance, shortcuts and maximum trace size. They are stored in the browser, so that
 * they load immediately and all tabs agree. They are also stored in the backend, so that they survive a
 * change of address or port.
 */
export const useSettingsStore = makeStoreAppWide(
  defineStore('settings', () => {
    const bridge = useBridge();
    const serializer = { read: parseSettings, write: serializeSettings };
    // In a sandboxed frame, reading `localStorage` throws. The settings then last until the page is closed.
    const kept = useStorage(KEY, createDefaultSettings(), undefined, {
      serializer,
      onError: () => undefined,
    });
    const { theme, density, motion, traceGbMax, keepsRunning, sizes, panels, keys } = toRefs(
      kept as Ref<Settings>,
    );

    function keep(): void {
      bridge.call('keepSettings', { text: serializeSettings(kept.value) }).catch(() => undefined);
    }
    const initial = serializeSettings(kept.value);
    bridge
      .call('settings', {})
      .then(({ text }) => {
        // The user may have changed a setting while the request was in flight.
        const current = serializeSettings(kept.value);
        if (text !== null) {
          const merged = applyChanges(parseSettings(text), parseSettings(initial), parseSettings(current));
          kept.value = parseSettings(serializeSettings(merged as Settings));
        }
        if (text === null || current !== initial) keep();
        watch(kept, keep, { deep: true });
      })
      // If the backend cannot provide the settings, use only the browser's copy.
      .catch(() => undefined);

    /** The recording options to include in the request for a new run. */
    const recording = computed<RecordingLimitOptions>(() =>
      traceGbMax.value === 0 ? {} : { traceBytesMax: traceGbMax.value * 1e9 },
    );

    return { theme, density, motion, traceGbMax, keepsRunning, sizes, panels, keys, recording };
  }),
);
