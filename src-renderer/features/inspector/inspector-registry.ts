import { defineAsyncComponent } from 'vue';
import type { Component } from 'vue';
import type { SelectionKind } from '../../../src-main/explain/following/selected-item.ts';
import { trackPromise } from '../../bridge/activity.ts';

const found = import.meta.glob<{ default: Component }>(
  './{Event,Message,Election,Ballot,Fault,Operation}Inspector.vue',
);

const FILES: Partial<Record<SelectionKind, string>> = {
  event: './EventInspector.vue',
  message: './MessageInspector.vue',
  election: './ElectionInspector.vue',
  ballot: './BallotInspector.vue',
  fault: './FaultInspector.vue',
  operation: './OperationInspector.vue',
};

const loaded = new Map<SelectionKind, Component>();

/**
 * Returns the inspector component for a kind of selection, or undefined if there is none. The component takes
 * an `id` prop.
 */
export function getInspectorComponent(kind: SelectionKind): Component | undefined {
  const known = loaded.get(kind);
  if (known) return known;
  const loader = found[FILES[kind] ?? ''];
  if (!loader) return undefined;
  const component = defineAsyncComponent({ loader: () => trackPromise('inspector', loader()), delay: 300 });
  loaded.set(kind, component);
  return component;
}
