<script setup lang="ts">
import { provideRunStores } from '../../stores/scope.ts';

/** Gives its children their own run stores, so that they can show a run other than the window's open run. */
provideRunStores();
</script>

<template><slot /></template>
