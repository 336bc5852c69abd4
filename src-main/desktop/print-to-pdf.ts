/** Prints a report to a PDF. */
import { BrowserWindow, session, type Session } from 'electron';
import { AwakeTimer } from '../runtime/sleep/awake-timer.ts';

/** A separate in-memory session that serves only the report page. */
const PARTITION = 'report';
const PAGE = 'app://report/';
const PRINT_MS_MAX = 60_000;
/** Blocks scripts and external resources, regardless of the report's contents. */
const POLICY =
  "default-src 'none'; img-src data:; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'";
const MARGIN_INCHES = 0.55;

/** Prints the HTML to a PDF in a hidden window with scripts disabled. */
export async function printToPdf(html: string): Promise<Uint8Array> {
  const pages = session.fromPartition(PARTITION);
  serveOnly(pages, html);
  const hidden = new BrowserWindow({
    show: false,
    webPreferences: {
      session: pages,
      javascript: false,
      sandbox: true,
      contextIsolation: true,
      nodeIntegration: false,
      webSecurity: true,
      webviewTag: false,
    },
  });
  let late: AwakeTimer | undefined;
  try {
    const deadline = new Promise<never>((_resolve, reject) => {
      late = new AwakeTimer(
        () => reject(new Error('Printing the report took over a minute. Save it as HTML instead.')),
        PRINT_MS_MAX,
      );
    });
    return await Promise.race([print(hidden), deadline]);
  } finally {
    late?.cancel();
    hidden.destroy();
    pages.protocol.unhandle('app');
  }
}

async function print(hidden: BrowserWindow): Promise<Uint8Array> {
  await hidden.loadURL(PAGE);
  return hidden.webContents.printToPDF({
    pageSize: 'A4',
    printBackground: true,
    generateDocumentOutline: true,
    generateTaggedPDF: true,
    margins: { top: MARGIN_INCHES, bottom: MARGIN_INCHES, left: MARGIN_INCHES, right: MARGIN_INCHES },
    displayHeaderFooter: true,
    headerTemplate: '<span></span>',
    footerTemplate:
      '<div style="width:100%;font:8px sans-serif;color:#48566a;text-align:center"><span class="pageNumber"></span> of <span class="totalPages"></span></div>',
  });
}

function serveOnly(pages: Session, html: string): void {
  if (pages.protocol.isProtocolHandled('app')) throw new Error('Another report is being printed.');
  pages.protocol.handle(
    'app',
    () =>
      new Response(html, {
        headers: { 'content-type': 'text/html; charset=utf-8', 'content-security-policy': POLICY },
      }),
  );
  pages.webRequest.onBeforeRequest(({ url }, answer) =>
    answer({ cancel: url !== PAGE && !url.startsWith('data:image/') }),
  );
  pages.setPermissionRequestHandler((_contents, _permission, answer) => answer(false));
}
