/** Whether a bar or table has room for more, by the width of the window. */
import { useWindowSize } from '@vueuse/core';
import { computed, type ComputedRef } from 'vue';
import { useAppearanceStore } from '../stores/appearance.ts';

/** Pixels of the window at the normal density; the projector's makes everything half as large again, so that less has room. */
export function useWindowRoom(): ComputedRef<number> {
  const { width } = useWindowSize();
  const appearance = useAppearanceStore();
  return computed(() => (width.value * 16) / appearance.tokens.rem);
}

/** The legend of roles stands in a toolbar from this room on. */
const LEGEND_ROOM_MIN = 1_500;

export function useRoomForLegend(): ComputedRef<boolean> {
  const room = useWindowRoom();
  return computed(() => room.value >= LEGEND_ROOM_MIN);
}
