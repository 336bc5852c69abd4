/** Thrown when a file cannot be opened as a trace. The message names the file and says what to do. */
export class TraceOpenError extends Error {}
