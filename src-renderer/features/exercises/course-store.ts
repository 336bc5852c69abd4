import { defineStore } from 'pinia';
import { computed, shallowRef } from 'vue';
import {
  buildStudentResultRows,
  formatResultsAsCsv,
  findSubmissionWarnings,
  addBomIfNeeded,
} from '../../../src-main/api/index.ts';
import type { CourseSummary, StudentSubmission } from '../../../src-main/api/index.ts';
import { downloadFile } from '../../bridge/download.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useActionWithError } from '../../stores/attempt.ts';

/**
 * Holds the current course of exercises, the results of this computer's user, and the results that a teacher
 * has collected from a class.
 */
export const useCourseStore = defineStore('course', () => {
  const bridge = useBridge();
  const announcer = useAnnouncer();
  const course = shallowRef<CourseSummary | null>(null);
  const students = shallowRef<readonly StudentSubmission[]>([]);
  const { error, attempt: tried } = useActionWithError();

  const exercises = computed(() => course.value?.exercises ?? []);
  const rows = computed(() => buildStudentResultRows(students.value));
  const notes = computed(() => findSubmissionWarnings(students.value));

  function load(): Promise<boolean> {
    return tried(async () => (course.value = await bridge.call('listExercises', {})));
  }

  /** Opens an exercise pack or a single exercise. `file` is the name used in error messages. */
  function open(file: string, text: string): Promise<boolean> {
    return tried(async () => (course.value = await bridge.call('openCourse', { file, text })));
  }

  function close(): Promise<boolean> {
    return tried(async () => (course.value = await bridge.call('closeCourse', {})));
  }

  /** Saves the exercise results on this computer to a file that the student can submit to the teacher. */
  function handIn(name: string): Promise<boolean> {
    return tried(async () => {
      const { file, text } = await bridge.call('handInResults', { name });
      downloadFile(file, new Blob([text], { type: 'application/json' }));
      announcer.announce(`Saved ${file}.`);
    });
  }

  /** Adds a student's results file to the class results table. */
  function gather(file: string, text: string): Promise<boolean> {
    return tried(async () => {
      const { student } = await bridge.call('readResults', { file, text });
      students.value = [...students.value, student];
    });
  }

  function saveTable(): void {
    downloadFile(
      'results.csv',
      new Blob([addBomIfNeeded(formatResultsAsCsv(rows.value))], { type: 'text/csv' }),
    );
  }

  function dismissTable(): void {
    students.value = [];
  }

  function nextGroup(): Promise<boolean> {
    return tried(async () => (course.value = await bridge.call('nextGroup', {})));
  }

  return {
    course,
    exercises,
    students,
    rows,
    notes,
    error,
    load,
    open,
    close,
    handIn,
    gather,
    saveTable,
    dismissTable,
    nextGroup,
  };
});
