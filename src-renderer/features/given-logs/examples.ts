/** Logs from the Raft paper, as a student would type them. */
export const GIVEN_LOGS_EXAMPLES: Readonly<Record<string, readonly string[]>> = {
  'Figure 7': [
    'top: 1 1 1 4 4 5 5 6 6 6',
    '(a)  1 1 1 4 4 5 5 6 6',
    '(b)  1 1 1 4',
    '(c)  1 1 1 4 4 5 5 6 6 6 6',
    '(d)  1 1 1 4 4 5 5 6 6 6 7 7',
    '(e)  1 1 1 4 4 4 4',
    '(f)  1 1 1 2 2 2 3 3 3 3 3',
  ],
  'Figure 8 (c)': ['S1: 1 2 4', 'S2: 1 2', 'S3: 1 2', 'S4: 1', 'S5: 1 3'],
};
