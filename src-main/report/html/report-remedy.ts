import type { Remedy } from '../../explain/remedies/remedy.ts';
import { html, type Markup } from './markup.ts';

export function renderRemedy({ title, scope, steps }: Remedy): Markup {
  return html`<details>
    <summary><b>Remedy:</b> ${title}</summary>
    <p>${scope}</p>
    <ol>
      ${steps.map(
        ({ text, precondition, command, links = [] }) =>
          html`<li>
            <p>${text}</p>
            ${precondition !== undefined && html`<p><b>Do this step only if</b> ${precondition}</p>`}
            ${command !== undefined && html`<pre>${command}</pre>`}
            ${links.map((link) => html`<p>${link.title}: <a href="${link.url}" rel="noreferrer">${link.url}</a></p>`)}
          </li>`,
      )}
    </ol>
  </details>`;
}
