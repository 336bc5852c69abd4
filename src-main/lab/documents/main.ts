/** The entry point of the process that validates and previews the editor's text. It can be killed at any time. */
import type { DocumentStatus } from '../../api/document-types.ts';
import { connectToSupervisor } from '../../runtime/forked.ts';
import { describeTaskError } from '../../runtime/full-disk.ts';
import type { MessageFromPreviewer, MessageToPreviewer } from './preview-messages.ts';
import { previewScenario } from './preview-scenario.ts';
import { validateDocument } from './validate-document.ts';

const lab = connectToSupervisor<MessageFromPreviewer>();

async function answer({
  document: { kind, text, seed },
  folder,
  obstacle,
}: MessageToPreviewer): Promise<DocumentStatus> {
  const status = validateDocument(kind, text);
  if (kind !== 'scenario' || status.problem !== null) return status;
  if (obstacle !== undefined) return { ...status, noPreview: obstacle };
  lab.say({ kind: 'validated', status });
  try {
    return { ...status, preview: await previewScenario(text, seed, folder) };
  } catch (error) {
    return { ...status, noPreview: describeTaskError(error) };
  }
}

process.on('message', (request: MessageToPreviewer) => {
  void answer(request).then((status) => lab.say({ kind: 'finished', status }));
});
