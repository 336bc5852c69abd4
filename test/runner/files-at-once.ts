/**
 * How many test files run in parallel. Files with real processes or windows spend half their time waiting, so three
 * of them keep two CPUs busy.
 */
export const FILES_AT_ONCE = 3;
