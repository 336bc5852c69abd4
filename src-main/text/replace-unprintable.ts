/** Control characters other than tab and newline, marks that change the direction of text, and code points that XML forbids. */
const UNPRINTABLE = /(?![\t\n])\p{Cc}|[\u202a-\u202e\u2066-\u2069\ufffe\uffff]|\p{Cs}/gu;

/** Replaces characters that could control a terminal, disguise text or make XML ill-formed with U+FFFD. */
export function replaceUnprintable(text: string): string {
  return text.replace(UNPRINTABLE, '\ufffd');
}
