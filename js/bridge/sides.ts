export interface BothSides {
  old: string;
  new: string;
  type: string | null;
  /** Whether the old side is known to hold inputs, as in a custom resource event. */
  hasOldInputs: boolean;
  /** Whether the input has other text, which may hold a further change or an error. */
  isExcerpt: boolean;
}
