<script setup lang="ts">
import { CircleQuestionMark } from '@lucide/vue';
import CommandButton from '../components/CommandButton.vue';
import SettingsPopover from './SettingsPopover.vue';

/** Help and Settings in the header of a replay page, which has no rail. */
const BUTTON = 'button button-bare w-8 !px-0 text-t2 [&>span]:hidden [&>svg]:size-4';
</script>

<template>
  <CommandButton command="go.help" label="Help" hide-key :class="BUTTON">
    <CircleQuestionMark :stroke-width="1.5" aria-hidden="true" />
  </CommandButton>
  <SettingsPopover :button-class="BUTTON" side="bottom" />
</template>
