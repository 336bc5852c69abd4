import { defineStore } from 'pinia';
import { ref } from 'vue';
import { makeStoreAppWide } from './scope.ts';

/**
 * The latest status message, such as an election result or a rejected command. Screen readers read it, and
 * the status bar shows it.
 */
export const useAnnouncer = makeStoreAppWide(
  defineStore('announcer', () => {
    const text = ref('');
    const count = ref(0);

    function announce(sentence: string): void {
      text.value = sentence;
      count.value++;
    }
    return { text, count, announce };
  }),
);
