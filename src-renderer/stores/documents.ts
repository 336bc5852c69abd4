import { defineStore } from 'pinia';
import { ref, shallowRef } from 'vue';
import { DOCUMENT_KINDS, type DocumentId, type DocumentKind } from '../../src-main/api/index.ts';
import { useActionWithError } from './attempt.ts';
import { useBridge } from './bridge.ts';
import { makeStoreAppWide } from './scope.ts';
import { useViewStore } from './view.ts';

/** Returns the form that a URL has, such as `my.scenario.two-crashes`. */
export function formatDocumentId({ kind, name, isBuiltIn }: DocumentId): string {
  return `${isBuiltIn ? 'built-in' : 'my'}.${kind}.${name}`;
}

export function parseDocumentId(text: string): DocumentId | null {
  const [, owner, given, name] = /^(built-in|my)\.(\w+)\.([a-z0-9/-]{1,80})$/.exec(text) ?? [];
  const kind = DOCUMENT_KINDS.find((known) => known === given);
  return kind === undefined || name === undefined ? null : { kind, name, isBuiltIn: owner === 'built-in' };
}

/** The scenario, exercise or experiment that the editor shows. */
export const useDocumentsStore = makeStoreAppWide(
  defineStore('documents', () => {
    const bridge = useBridge();
    const view = useViewStore();
    const { attempt } = useActionWithError();
    const current = shallowRef<DocumentId | null>(null);
    /** Counts the files that were opened. A file that only gets a new name stays open. */
    const openings = ref(0);

    let isNew = false;

    /** Returns true once after a file was created. */
    function takeIsNew(): boolean {
      const was = isNew;
      isNew = false;
      return was;
    }

    function select(id: DocumentId | null): void {
      isNew = false;
      current.value = id;
      openings.value++;
    }

    function open(id: DocumentId): void {
      select(id);
      view.show('editor');
    }

    /** Saves a new file and opens it. If that fails, it announces the error and returns false. */
    function create(kind: DocumentKind, text?: string, isCopy = false): Promise<boolean> {
      return attempt(async () => {
        const { name } = await bridge.call('createDocument', {
          kind,
          isCopy,
          ...(text !== undefined && { text }),
        });
        open({ kind, name, isBuiltIn: false });
        isNew = true;
      });
    }

    return { current, openings, select, open, create, takeIsNew };
  }),
);
