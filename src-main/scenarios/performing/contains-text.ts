/** Matches the text that a scenario quotes against a rejection or a node's error. */
import { EARLIER_WORDING } from './earlier-wording.ts';

/** A word without the punctuation that follows it. */
const WORD = String.raw`(\S*[^\s,;:.)])`;
const PLACEHOLDER = /\{\d\}/;

/** True if the message contains the text, as it is worded now or as an earlier release worded it. Ignores case. */
export function containsText(message: string, text: string): boolean {
  const quoted = text.toLowerCase();
  // The simulation used to call a removed node unknown.
  const asUnknown = message.replace(
    /(\S+) was removed from this cluster\. The remaining/,
    'There is no node $1 in this cluster. Its',
  );
  return [message, asUnknown].flatMap(listWordings).some((wording) => wording.toLowerCase().includes(quoted));
}

/** Returns the message, followed by the same message in the words of each earlier release. */
function listWordings(message: string): string[] {
  let [previous, first] = [message, message];
  for (const [current, inPrevious, inFirst = inPrevious] of EARLIER_WORDING) {
    const pattern = new RegExp(current.split(PLACEHOLDER).map(escape).join(WORD), 'gi');
    previous = previous.replace(pattern, toReplacement(inPrevious));
    first = first.replace(pattern, toReplacement(inFirst));
  }
  return [message, previous, first];
}

const escape = (text: string): string => text.replaceAll(/[^\w ]/g, String.raw`\$&`);
const toReplacement = (phrase: string): string => phrase.replaceAll(/\{(\d)\}/g, '$$0$1');
