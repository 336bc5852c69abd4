<script setup lang="ts">
import { nextTick, onMounted, useTemplateRef, watch } from 'vue';
import { setText } from './exercise-edits.ts';
import { usePageContext } from './page-context.ts';
import { collapseSpaces, type TextField } from './read-exercise-words.ts';

/** A text of the exercise, which is edited where it is shown. */
const props = defineProps<{ field: TextField; placeholder?: string }>();
const page = usePageContext();
const element = useTemplateRef('element');

/** Leaves typed text alone, because replacing it would move the caret. */
function showText(): void {
  const shown = element.value;
  if (!shown || collapseSpaces(shown.innerText) === props.field.text) return;
  shown.textContent = props.field.text;
  if (document.activeElement === shown) document.getSelection()?.collapse(shown, shown.childNodes.length);
}

function saveText(): void {
  const typed = element.value?.innerText ?? '';
  // The browser leaves a line break in an emptied field, which would hide the placeholder.
  if (typed.trim() === '') element.value?.replaceChildren();
  page.type(setText(props.field, typed));
  // The file may have refused the text.
  void nextTick(showText);
}

onMounted(showText);
watch(() => props.field.text, showText, { flush: 'post' });
</script>

<template>
  <span v-if="page.isReadOnly">{{ field.text }}</span>
  <span
    v-else
    ref="element"
    role="textbox"
    contenteditable="plaintext-only"
    class="-mx-1 inline-block max-w-full min-w-6 cursor-text rounded-sm px-1 align-top outline-none empty:before:font-normal empty:before:text-t2 empty:before:italic empty:before:content-[attr(aria-placeholder)] hover:bg-s2 focus:bg-s2 aria-invalid:text-fault"
    :aria-label="field.label"
    :aria-placeholder="placeholder ?? field.label"
    :aria-invalid="field.text.length > field.maxLength || undefined"
    :data-field="field.path.join('.')"
    @input="saveText"
  ></span>
</template>
