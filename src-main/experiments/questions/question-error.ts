/** A question that cannot be asked. The message says what to change. */
export class QuestionError extends Error {}
