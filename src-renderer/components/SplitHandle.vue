<script setup lang="ts">
import { computed } from 'vue';
import { useAppearanceStore } from '../stores/appearance.ts';
import { useSettingsStore } from '../stores/settings.ts';

/**
 * The divider between a side pane and the main pane. It can be dragged or moved with the arrow keys. The size
 * is saved in the settings under `name`.
 */
const props = defineProps<{
  name: string;
  label: string;
  /** Which side of the handle the resizable pane is on. */
  side: 'right' | 'bottom';
  minRem: number;
  maxRem: number;
  initialRem: number;
}>();

const settings = useSettingsStore();
const appearance = useAppearanceStore();
const size = computed(() => clamp(settings.sizes[props.name] ?? props.initialRem));

function clamp(rem: number): number {
  return Math.min(props.maxRem, Math.max(props.minRem, rem));
}
function resize(rem: number): void {
  settings.sizes[props.name] = clamp(rem);
}

function onPointerDown(event: PointerEvent): void {
  const handle = event.currentTarget;
  if (!(handle instanceof HTMLElement)) return;
  handle.setPointerCapture(event.pointerId);
  const position = (at: PointerEvent): number => (props.side === 'right' ? at.clientX : at.clientY);
  const from = position(event);
  const sizeFrom = size.value;
  const onMove = (move: PointerEvent): void =>
    resize(sizeFrom + (from - position(move)) / appearance.tokens.rem);
  const onEnd = (): void => {
    handle.removeEventListener('pointermove', onMove);
    handle.removeEventListener('pointerup', onEnd);
    handle.removeEventListener('pointercancel', onEnd);
  };
  handle.addEventListener('pointermove', onMove);
  handle.addEventListener('pointerup', onEnd);
  handle.addEventListener('pointercancel', onEnd);
}

function onKeydown(event: KeyboardEvent): void {
  const larger = props.side === 'right' ? 'ArrowLeft' : 'ArrowUp';
  const smaller = props.side === 'right' ? 'ArrowRight' : 'ArrowDown';
  if (event.key === larger) resize(size.value + 1);
  else if (event.key === smaller) resize(size.value - 1);
  else if (event.key === 'Home') resize(props.minRem);
  else if (event.key === 'End') resize(props.maxRem);
  else return;
  event.preventDefault();
}
</script>

<template>
  <div
    role="separator"
    tabindex="0"
    :aria-label="label"
    :aria-orientation="side === 'right' ? 'vertical' : 'horizontal'"
    :aria-valuenow="Math.round(size)"
    :aria-valuemin="minRem"
    :aria-valuemax="maxRem"
    class="relative z-10 shrink-0 bg-line hover:bg-accent focus-visible:bg-accent"
    :class="
      side === 'right'
        ? 'w-px cursor-col-resize before:absolute before:inset-y-0 before:-left-1 before:w-2'
        : 'h-px cursor-row-resize before:absolute before:inset-x-0 before:-top-1 before:h-2'
    "
    @pointerdown="onPointerDown"
    @keydown="onKeydown"
    @dblclick="resize(initialRem)"
  ></div>
</template>
