import { defineStore } from 'pinia';
import { ref } from 'vue';
import { windowScoped } from './scope.ts';

/**
 * The latest status message, such as an election result or a rejected command. Screen readers read it, and
 * the status bar shows it.
 */
export const useAnnouncer = windowScoped(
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
