/** A short guide that prepares an operator for the vendor's repair procedure. */
export interface Remedy {
  readonly title: string;
  /** When the remedy applies, and which page of the vendor covers the other cases. */
  readonly scope: string;
  readonly steps: readonly RemedyStep[];
}

export interface RemedyStep {
  /** What you do to the cluster in this step. */
  readonly effect: 'none' | 'backup' | 'data' | 'membership';
  readonly text: string;
  /** A clause that follows "Do this step only if". */
  readonly precondition?: string;
  /** Lines for bash or zsh. They only read. */
  readonly command?: string;
  /** The vendor's procedures. A title names the page and its section. */
  readonly links?: readonly { readonly title: string; readonly url: string }[];
}
