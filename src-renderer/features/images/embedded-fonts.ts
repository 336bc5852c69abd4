/**
 * The app's fonts as `@font-face` rules to embed in an exported SVG, so that it looks the same on machines
 * without them.
 */
import sans from '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2?inline';
import mono from '@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2?inline';

const face = (family: string, source: string): string =>
  `@font-face{font-family:'${family}';font-weight:100 900;src:url(${source}) format('woff2')}`;

export const EMBEDDED_FONTS = face('Inter Variable', sans) + face('JetBrains Mono Variable', mono);
