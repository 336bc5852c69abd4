import stringWidth from 'string-width';

/** Returns the width of a text in a terminal, where East Asian characters and emoji take two columns and accents none. */
export function measureColumns(text: string): number {
  return stringWidth(text);
}

/** Adds spaces until a text takes `width` columns in a terminal. */
export function padToColumns(text: string, width: number, align: 'left' | 'right' = 'left'): string {
  const padding = ' '.repeat(Math.max(0, width - measureColumns(text)));
  return align === 'left' ? text + padding : padding + text;
}
