/** An import or export request that cannot be fulfilled. The message tells the user what to do. */
export class ExchangeError extends Error {}

/** Thrown when several input files do not belong to the same run. */
export class UnrelatedFilesError extends ExchangeError {}
