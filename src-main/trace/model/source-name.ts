/** The name of a node or another source of events. Importers shorten or reject longer names. */
export const SOURCE_NAME_LENGTH_MAX = 32;

/** The source text of a regular expression that matches such a name. */
export const SOURCE_NAME_PATTERN = `[A-Za-z][A-Za-z0-9_-]{0,${SOURCE_NAME_LENGTH_MAX - 1}}`;
