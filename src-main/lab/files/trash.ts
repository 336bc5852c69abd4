/** What the lab moves to the trash folder. Anything else in that folder belongs to the user. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { renamePath } from '../../runtime/busy-files.ts';
import { RUN_ID } from '../../api/links.ts';
import { STAGE_OUTCOMES } from '../../api/stage-types.ts';
import { listInventory, listRunFolder, type FolderInventory } from './folder-inventory.ts';

const DOCUMENT = /^(?:scenario|exercise|experiment)-.+-\d{13}\.(?:yaml|versions\.json)$/;
const STUDENT_RESULTS = /^results-[A-Z0-9]{4}\.json$/;
const STAGE_FOLDER = /^stages-[0-9a-f]{16}-\d{13}$/;
const STAGE_RESULT = new RegExp(
  String.raw`^[a-z0-9-]+\.(?:${STAGE_OUTCOMES.join('|')})\.json(?:\.\d{13}\.unread)?$`,
);

/** Returns the new path of the run's folder. An earlier copy in the trash is renamed, because it may contain notes. */
export function moveRunToTrash(folder: string, trash: string): string {
  const trashed = path.join(trash, path.basename(folder));
  for (let number = 1; existsSync(trashed); number++)
    if (!existsSync(`${trashed}-${number}`)) renamePath(trashed, `${trashed}-${number}`);
  renamePath(folder, trashed);
  return trashed;
}

/** Lists one entry of the trash folder. */
export function listTrashEntry(entry: string): Promise<FolderInventory> {
  const name = path.basename(entry);
  if (DOCUMENT.test(name) || STUDENT_RESULTS.test(name))
    return listInventory(entry, (_, type) => !type.isDirectory());
  if (STAGE_FOLDER.test(name))
    return listInventory(entry, (inner) => inner === '' || STAGE_RESULT.test(inner));
  const isRun = RUN_ID.test(name) || RUN_ID.test(name.replace(/-\d+$/, ''));
  return isRun ? listRunFolder(entry) : listInventory(entry, () => false);
}
