import type { Page } from 'playwright';

/** Drops local files on the window. A hidden file input converts their paths to `File` objects. */
export async function drop(page: Page, ...files: string[]): Promise<void> {
  await page.evaluate(() => {
    const field = document.createElement('input');
    field.type = 'file';
    field.multiple = true;
    field.id = 'dropped';
    field.hidden = true;
    document.body.append(field);
  });
  await page.setInputFiles('#dropped', files);
  const transfer = await page.evaluateHandle(() => {
    const field = document.getElementById('dropped');
    const dropped = new DataTransfer();
    if (field instanceof HTMLInputElement) for (const file of field.files ?? []) dropped.items.add(file);
    field?.remove();
    return dropped;
  });
  await page.dispatchEvent('body', 'drop', { dataTransfer: transfer });
}
