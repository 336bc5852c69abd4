/** Misspells every key and keyword at every place in the shipped files. Takes no arguments. */
import { checkMisspelling, listShippedWords } from '../unit/scenarios/language/misspellings.ts';

const words = listShippedWords();
const failures = words.flatMap((word) => checkMisspelling(word) ?? []);
for (const failure of failures) console.log(failure);
console.log(`${words.length} misspellings, ${failures.length} with a wrong mark or suggestion`);
process.exitCode = failures.length === 0 ? 0 : 1;
