/** Keeps the editor's text and its file in step. */
import { useIntervalFn, useTimeoutFn } from '@vueuse/core';
import { computed, onScopeDispose, ref, shallowRef, type Ref } from 'vue';
import type { DocumentContent, DocumentId, DocumentVersion } from '../../../src-main/api/index.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import { useBridge } from '../../stores/bridge.ts';
import { readUnsavedText, writeUnsavedText } from './unsaved-text.ts';

export interface AutosavedDocument {
  /** The name changes if the file is renamed, or the text is saved as a copy. */
  readonly id: Readonly<Ref<DocumentId>>;
  /** Null until the file has been read. */
  readonly text: Readonly<Ref<string | null>>;
  readonly isSaved: Readonly<Ref<boolean>>;
  /** Why the file cannot be read or saved. */
  readonly error: Readonly<Ref<string | null>>;
  /** What happened after the file was renamed or changed elsewhere, or why a version was not kept. */
  readonly notice: Ref<string | null>;
  edit(text: string): void;
  /** Saves the text now. Returns true if the file has the text that was in the editor. */
  save(): Promise<boolean>;
  /** Adds a valid text to the file's versions. */
  keepVersion(text: string): void;
  /** Lists the versions that differ from the editor's text, newest first. */
  listVersions(): Promise<DocumentVersion[]>;
  /** The new name is derived from `to`, and gets a number if it is taken. */
  rename(to: string): Promise<void>;
  remove(): Promise<void>;
}

const SAVE_DELAY_MS = 300;
/** How often the file is read to find changes made elsewhere, and a failed save is repeated. */
const POLL_MS = 2_000;

export function useAutosave(opened: DocumentId): AutosavedDocument {
  const bridge = useBridge();
  const { kind, isBuiltIn } = opened;
  const id = shallowRef(opened);
  const text = ref<string | null>(null);
  /** The file as it was last read or written. */
  const stored = shallowRef<DocumentContent | null>(null);
  const error = ref<string | null>(null);
  const notice = ref<string | null>(null);
  const isSaved = computed(() => text.value === (stored.value?.text ?? null));
  /** The text of a save whose answer has not arrived, so that the file may or may not have it. */
  let sent: string | undefined;
  let isRemoved = false;
  let queue: Promise<unknown> = Promise.resolve();

  /** Runs the operations on the file one at a time. */
  function enqueue(work: () => Promise<void>): Promise<void> {
    const done = queue.then(() => (isRemoved ? undefined : work()));
    queue = done.catch(() => undefined);
    return done;
  }

  function keepUnsaved(): void {
    const [now, base] = [text.value, stored.value];
    const isSafe = now === null || base === null || (isSaved.value && sent === undefined);
    writeUnsavedText(id.value, isSafe ? null : { text: now, base, sent });
  }

  function setName(name: string): void {
    writeUnsavedText(id.value, null);
    if (name !== id.value.name) id.value = { ...id.value, name };
    keepUnsaved();
  }

  async function read(): Promise<void> {
    const file = await bridge.call('readDocument', id.value);
    if (!isSaved.value) return;
    if (text.value !== null && text.value !== file.text)
      notice.value =
        'The file was changed elsewhere, and the editor now shows that version. Undo restores yours.';
    [stored.value, text.value] = [file, file.text];
  }

  async function write(now: string, revision: string): Promise<void> {
    const { name } = id.value;
    sent = now;
    keepUnsaved();
    const saved = await bridge.call('saveDocument', { kind, name, text: now, revision });
    sent = undefined;
    stored.value = { text: now, revision: saved.revision };
    setName(saved.name);
    if (saved.name !== name)
      notice.value = `“${name}” was changed elsewhere, so it was left as it is. Your text is now the file “${saved.name}”.`;
  }

  async function synchronize(): Promise<void> {
    // Repeating a save that did arrive changes nothing, and returns its revision.
    if (sent !== undefined && stored.value) await write(sent, stored.value.revision);
    if (isSaved.value) await read();
    else if (text.value !== null && stored.value) await write(text.value, stored.value.revision);
  }

  async function save(): Promise<boolean> {
    const wanted = text.value;
    error.value = await enqueue(synchronize).then(() => null, formatError);
    return error.value === null && stored.value?.text === wanted;
  }

  const timer = useTimeoutFn(save, SAVE_DELAY_MS, { immediate: false });
  const unsaved = isBuiltIn ? null : readUnsavedText(opened);
  if (unsaved) [text.value, stored.value, sent] = [unsaved.text, unsaved.base, unsaved.sent];
  void save();
  if (!isBuiltIn) useIntervalFn(() => void save(), POLL_MS);
  onScopeDispose(() => {
    if (!isSaved.value) void save();
  });

  return {
    id,
    text,
    isSaved,
    error,
    notice,
    save,
    edit(typed) {
      if (isBuiltIn || typed === text.value) return;
      text.value = typed;
      keepUnsaved();
      if (!timer.isPending.value) timer.start();
    },
    keepVersion(valid) {
      if (isBuiltIn) return;
      enqueue(async () => {
        await bridge.call('keepDocumentVersion', { kind, name: id.value.name, text: valid });
      }).catch((cause: unknown) => {
        notice.value = `This text was not added to the earlier versions. ${formatError(cause)}`;
      });
    },
    async listVersions() {
      await save();
      const { versions } = await bridge.call('listDocumentVersions', { kind, name: id.value.name });
      return versions.filter((version) => version.text !== text.value);
    },
    rename: (to) =>
      enqueue(async () => {
        await synchronize();
        const { name } = await bridge.call('renameDocument', { kind, name: id.value.name, to });
        setName(name);
      }),
    remove: () =>
      enqueue(async () => {
        await synchronize();
        await bridge.call('deleteDocument', { kind, name: id.value.name });
        isRemoved = true;
        writeUnsavedText(id.value, null);
      }),
  };
}
