import { defineStore } from 'pinia';
import { ref } from 'vue';
import { windowScoped } from './scope.ts';

/**
 * The latest announcement, such as a stepped-to event, an election or a rejection. Screen readers read it,
 * and the status bar shows it.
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
