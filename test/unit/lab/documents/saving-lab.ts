/** A process that saves each document that it receives. After the message `lock`, it holds the lock for ever. */
import type { MethodParams } from '../../../../src-main/api/contract.ts';
import { saveDocument } from '../../../../src-main/lab/documents/document-files.ts';
import { lockFolder } from '../../../../src-main/runtime/folder-lock.ts';
import { getUserDocumentFolder } from '../../../../src-main/runtime/user-documents.ts';

process.on('message', (message: MethodParams<'saveDocument'> | 'lock') => {
  if (message === 'lock') lockFolder(getUserDocumentFolder('scenario'));
  process.send?.(message === 'lock' ? 'locked' : saveDocument(message).name);
});
