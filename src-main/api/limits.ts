/** How much a window and the lab may say to each other at once. */

export const QUERY_ROWS_MAX = 5_000;
/** Limit for a scenario's file that a window sends. */
export const SCENARIO_CHARS_MAX = 100 * 1024;
export const SETTINGS_CHARS_MAX = 100 * 1024;
/** Limit for a pack, and for the results of a student. */
export const WORKSHOP_CHARS_MAX = 200 * 1024;
export const CALL_BYTES_MAX = 256 * 1024;
export const REPORT_BYTES_MAX = 64 * 1024 * 1024;
