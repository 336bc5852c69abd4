import { defineStore } from 'pinia';
import { ref } from 'vue';
import { makeStoreAppWide } from './scope.ts';
import { splitError } from '../wording/split-error.ts';

/**
 * The latest status message, such as an election result or a rejected command. Screen readers read it, and
 * the window shows it briefly.
 */
export const useAnnouncer = makeStoreAppWide(
  defineStore('announcer', () => {
    const text = ref('');
    const count = ref(0);
    const isVisible = ref(true);

    /** Sets the message. One that repeats what is on screen is only for screen readers. */
    function announce(sentence: string, audience: 'everyone' | 'screen-readers' = 'everyone'): void {
      text.value = sentence;
      isVisible.value = audience === 'everyone';
      count.value++;
    }

    /** Announces an error without its details. */
    function announceError(error: string): void {
      announce(splitError(error).summary);
    }

    /** Hides the message if it repeats a text that is on screen. Screen readers still read it. */
    function hideIfPartOf(shown: string): void {
      if (isVisible.value && text.value !== '' && shown.includes(text.value)) isVisible.value = false;
    }
    return { text, count, isVisible, announce, announceError, hideIfPartOf };
  }),
);
