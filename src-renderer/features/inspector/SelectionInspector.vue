<script setup lang="ts">
import { computed } from 'vue';
import { useSelectionStore } from '../../stores/selection.ts';
import SelectedFinding from '../checks/SelectedFinding.vue';
import ClusterInspector from './ClusterInspector.vue';
import { getInspectorComponent } from './inspector-registry.ts';
import LinkInspector from './LinkInspector.vue';
import NodeInspector from './NodeInspector.vue';

/**
 * Shows the inspector for the selected node, link, event or other item. If nothing is selected, shows the
 * whole cluster.
 */
const selection = useSelectionStore();
const component = computed(() => (selection.item ? getInspectorComponent(selection.item.kind) : undefined));
</script>

<template>
  <SelectedFinding />
  <NodeInspector v-if="selection.nodeId" :node="selection.nodeId" />
  <LinkInspector v-else-if="selection.links.length > 0" />
  <component
    :is="component"
    v-else-if="component && selection.item"
    :id="selection.item.id"
    :key="selection.item.id"
  />
  <ClusterInspector v-else />
</template>
