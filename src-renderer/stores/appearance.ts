import { usePreferredDark, usePreferredReducedMotion } from '@vueuse/core';
import { defineStore } from 'pinia';
import { computed, nextTick, ref, shallowRef, watch } from 'vue';
import type { DesignTokens } from '../drawing/tokens.ts';
import { readDesignTokens, readPrintTokens } from '../drawing/tokens.ts';
import { makeStoreAppWide } from './scope.ts';
import { useSettingsStore } from './settings.ts';

/**
 * Applies the theme, density and motion settings to the document, and exposes the resulting design tokens.
 */
export const useAppearanceStore = makeStoreAppWide(
  defineStore('appearance', () => {
    const settings = useSettingsStore();
    const prefersDark = usePreferredDark();
    const prefersMotion = usePreferredReducedMotion();
    const theme = computed(() =>
      settings.theme === 'system' ? (prefersDark.value ? 'dark' : 'light') : settings.theme,
    );
    const reducedMotion = computed(() => settings.motion === 'reduced' || prefersMotion.value === 'reduce');
    const ofScreen = shallowRef<DesignTokens>(readDesignTokens());
    /** True while charts are being rendered for export in print colours. */
    const isOnPaper = ref(false);
    const tokens = computed<DesignTokens>(() => (isOnPaper.value ? readPrintTokens() : ofScreen.value));

    watch(
      [theme, () => settings.density, reducedMotion],
      () => {
        const root = document.documentElement;
        root.dataset['theme'] = theme.value;
        root.dataset['density'] = settings.density;
        root.dataset['motion'] = reducedMotion.value ? 'reduced' : 'full';
        ofScreen.value = readDesignTokens();
      },
      { immediate: true, flush: 'sync' },
    );

    /**
     * Switches to print colours, calls the `act` callback, and switches back. No frame is painted in between.
     */
    async function onPaper<T>(act: () => T): Promise<T> {
      isOnPaper.value = true;
      try {
        await nextTick();
        return act();
      } finally {
        isOnPaper.value = false;
        await nextTick();
      }
    }

    return { theme, reducedMotion, tokens, isOnPaper, onPaper };
  }),
);
