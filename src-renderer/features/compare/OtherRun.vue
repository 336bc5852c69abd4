<script setup lang="ts">
import { provideRunStores } from '../../stores/scope.ts';

/**
 * Gives the child components their own set of run stores, so that they can show a run other than the one that
 * is open in the rest of the app.
 */
provideRunStores();
</script>

<template><slot /></template>
