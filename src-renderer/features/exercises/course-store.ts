import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import {
  buildStudentResultRows,
  formatResultsAsCsv,
  describeUnreadable,
  findSubmissionWarnings,
  isRepairedBy,
  addBomIfNeeded,
  MAX_EXERCISE_FILE_CHARS,
  readDeclaredFormat,
  readIntendedFormat,
} from '../../../src-main/api/index.ts';
import type {
  BrowserFile,
  CourseSummary,
  StudentResultRow,
  StudentSubmission,
  UnreadableResults,
} from '../../../src-main/api/index.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import { downloadFile } from '../../bridge/download.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useBridge } from '../../stores/bridge.ts';
import { usePanel } from '../../stores/panels.ts';
import { useViewStore } from '../../stores/view.ts';
import { readTextFile } from '../../bridge/text-file.ts';
import { useActionWithError } from '../../stores/attempt.ts';
import { useSessionState } from '../../stores/place/session-state.ts';

const RESULTS_FORMAT = 'quorum-lab/exercise-results';

/**
 * Holds the current course of exercises, the results of this computer's user, and the results that a teacher
 * has collected from a class.
 */
export const useCourseStore = defineStore('course', () => {
  const bridge = useBridge();
  const announcer = useAnnouncer();
  const course = shallowRef<CourseSummary | null>(null);
  const students = useSessionState<readonly StudentSubmission[]>('class-results', []);
  /** The files that were given as results, but could not be read. Each student may be missing from the table. */
  const unreadable = useSessionState<readonly UnreadableResults[]>('unreadable-files', []);
  const hasTable = computed(() => students.value.length + unreadable.value.length > 0);
  const { error, attempt: tried } = useActionWithError();

  const exercises = computed(() => course.value?.exercises ?? []);
  const mine = computed(() => course.value?.mine ?? []);
  const isPackOpen = computed(() => course.value?.isOwn === false);
  /** True once the student has finished every exercise of a pack that can run on this computer. */
  const isHandInDue = computed(() => {
    const available = exercises.value.filter(({ unavailable }) => unavailable === null);
    return (
      isPackOpen.value &&
      available.length > 0 &&
      available.every(({ solved, understanding }) => solved && understanding !== 'unanswered')
    );
  });
  const rows = computed(() => buildStudentResultRows(students.value));
  /** The rows in the order of the open course, for results that do not record the order of their pack. */
  const orderedRows = computed(() => {
    const ids = exercises.value.map(({ name }) => name);
    const rank = ({ exercise }: StudentResultRow): number =>
      ids.includes(exercise) ? ids.indexOf(exercise) : ids.length;
    return rows.value.toSorted((a, b) => rank(a) - rank(b));
  });
  const notes = computed(() => findSubmissionWarnings(students.value));

  /** True until the user finishes the tour or solves an exercise. It is stored, so Home need not load the course. */
  const suggestsTour = usePanel('tour-suggestion', true);
  watch(exercises, (all) => {
    if (all.some(({ solved }) => solved)) suggestsTour.value = false;
  });

  function load(): Promise<boolean> {
    return tried(async () => (course.value = await bridge.call('listExercises', {})));
  }

  /** Opens an exercise pack or a single exercise. `file` is the name used in error messages. */
  function open(file: string, text: string): Promise<boolean> {
    return tried(async () => {
      course.value = await bridge.call('openCourse', { file, text });
      if (hasTable.value) announcer.announce(`Opened ${file}. Close Group results to see its exercises.`);
    });
  }

  /**
   * If the files include a pack, opens it after adding the exercises among them to the user's own, because the
   * pack may name them. Returns the files that are left to open.
   */
  async function openWithExercises(files: readonly BrowserFile[]): Promise<readonly BrowserFile[]> {
    const small = files.filter(({ size }) => size <= MAX_EXERCISE_FILE_CHARS);
    // An unreadable file is left, and reports its error when it is opened.
    const read = await Promise.all(
      small.map(async (file) => ({ file, text: await readTextFile(file).catch(() => '') })),
    );
    const pack = read.find(({ text }) => readDeclaredFormat(text) === 'quorum-lab/pack');
    if (pack === undefined) return files;
    const own = read.filter(({ text }) => readDeclaredFormat(text) === 'quorum-lab/exercise');
    useViewStore().show('exercises');
    const isImported = await tried(async () => {
      for (const { file, text } of own) await bridge.call('importExercise', { file: file.name, text });
    });
    if (isImported) await open(pack.file.name, pack.text);
    return files.filter((file) => ![pack, ...own].some((one) => one.file === file));
  }

  function close(): Promise<boolean> {
    return tried(async () => (course.value = await bridge.call('closeCourse', {})));
  }

  /** Set while Make a pack is open. `include` names an own exercise to tick. */
  const packRequest = ref<{ include: string | undefined } | null>(null);

  /** Goes to Learn and opens Make a pack. `name` is the file name of an own exercise to tick, without its extension. */
  async function openPackDialog(name?: string): Promise<void> {
    // The exercise may have been created or edited since the course was loaded.
    if (name !== undefined) await load();
    useViewStore().show('exercises');
    packRequest.value = { include: name };
  }

  /** Saves the exercise results on this computer to a file that the student can submit to the teacher. */
  function handIn(name: string): Promise<boolean> {
    return tried(async () => {
      const { file, text } = await bridge.call('handInResults', { name });
      downloadFile(file, new Blob([text], { type: 'application/json' }));
      announcer.announce(`Give ${file} to your teacher.`);
    });
  }

  /**
   * Adds students' results to the class table, and returns the files that are left to open. A damaged file may not show
   * its format, so every JSON file counts if one of them has results.
   *
   * @param areResults True if the user was asked for results. Every file except YAML then counts.
   */
  async function gather(files: readonly BrowserFile[], areResults: boolean): Promise<readonly BrowserFile[]> {
    const candidates = files.filter(({ name }) =>
      areResults ? !/\.ya?ml$/i.test(name) : /\.json$/i.test(name),
    );
    const formats = await Promise.all(
      candidates.map((file) => readResultsFile(file).then(readIntendedFormat, () => undefined)),
    );
    const isShown = hasTable.value && useViewStore().name === 'exercises';
    if (!areResults && !isShown && !formats.includes(RESULTS_FORMAT)) return files;
    const taken = candidates.filter((_, at) => [RESULTS_FORMAT, undefined].includes(formats[at]));
    for (const file of taken) await addResults(file);
    return files.filter((file) => !taken.includes(file));
  }

  async function addResults(file: BrowserFile): Promise<void> {
    useViewStore().show('exercises');
    let text = '';
    try {
      text = await readResultsFile(file);
      const { student } = await bridge.call('readResults', { file: file.name, text });
      students.value = [...students.value, student];
      unreadable.value = unreadable.value.filter((damaged) => !isRepairedBy(damaged, student, file.name));
    } catch (cause) {
      const damaged = describeUnreadable(file.name, text, formatError(cause));
      if (!students.value.some((student) => isRepairedBy(damaged, student)))
        unreadable.value = [...unreadable.value, damaged];
    }
  }

  function saveTable(): void {
    downloadFile(
      'results.csv',
      new Blob([addBomIfNeeded(formatResultsAsCsv(rows.value))], { type: 'text/csv' }),
    );
  }

  function dismissTable(): void {
    students.value = [];
    unreadable.value = [];
  }

  function nextGroup(): Promise<boolean> {
    return tried(async () => {
      course.value = await bridge.call('nextGroup', {});
      suggestsTour.value = true;
    });
  }

  return {
    course,
    exercises,
    mine,
    isPackOpen,
    suggestsTour,
    students,
    unreadable,
    hasTable,
    rows,
    orderedRows,
    isHandInDue,
    notes,
    error,
    load,
    open,
    close,
    openWithExercises,
    packRequest,
    openPackDialog,
    handIn,
    gather,
    addResults,
    saveTable,
    dismissTable,
    nextGroup,
  };
});

async function readResultsFile(file: BrowserFile): Promise<string> {
  if (file.size > MAX_EXERCISE_FILE_CHARS) throw new Error(`${file.name} is too large for a results file.`);
  return readTextFile(file);
}
