/** Thrown when a request cannot be carried out right now. The message gives the reason in one sentence. */
export class RequestRejectedError extends Error {}
