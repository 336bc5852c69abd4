/** Lists the incidents and the questions of _Why?_. */
import { toFixedName } from '../incidents/entry-parts.ts';
import { INCIDENT_FOLDER, type IncidentEntry } from '../incidents/incident-entry.ts';
import { WHY_FOLDER, type WhyEntry } from '../incidents/why-entry.ts';

/** Returns the incidents, sorted by name. Throws `FileError` if a file is invalid. */
export function listIncidentEntries(): readonly IncidentEntry[] {
  return INCIDENT_FOLDER.list().map((entry) => ({ ...entry, fixedName: toFixedName(entry.name) }));
}

/** Returns the questions by their `order`, Raft first. Throws `FileError` if a file is invalid. */
export function listWhyEntries(): readonly WhyEntry[] {
  return WHY_FOLDER.list().sort((a, b) => b.topic.localeCompare(a.topic) || a.order - b.order);
}
