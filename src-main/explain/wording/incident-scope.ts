/** The sentence that says which of several incidents an answer of What if is about. It follows another sentence. */

export function describeIncidentScope(number: number, count: number): string {
  return ` This answer is for incident ${number} of ${count}.`;
}

/** Removes that sentence, for a page that already shows the selected incident. */
export function removeIncidentScope(text: string): string {
  return text.replace(/ This answer is for incident \d+ of \d+\./, '');
}
