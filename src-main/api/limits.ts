/** The maximum length of a scenario file sent by the UI. */
export const SCENARIO_CHARS_MAX = 100 * 1024;
/** The maximum length of a file in the editor. */
export const DOCUMENT_CHARS_MAX = SCENARIO_CHARS_MAX;
/** The maximum length of the headline that the list of runs remembers. */
export const HEADLINE_CHARS_MAX = 400;
export const SETTINGS_CHARS_MAX = 100 * 1024;
/** The maximum length of an exercise pack or a student's results file. */
export const MAX_EXERCISE_FILE_CHARS = 200 * 1024;
export const MAX_API_CALL_BYTES = 256 * 1024;
/** The maximum size of the files that a browser uploads together. */
export const UPLOAD_BYTES_MAX = 1024 * 1024 * 1024;
/** The maximum number of files in one upload, such as a cluster's logs including rotated ones. */
export const UPLOAD_FILES_MAX = 200;
