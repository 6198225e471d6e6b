// Exit codes, and errors that end a run.

export const EXIT = { fine: 0, failed: 1, refused: 2 } as const;

export type Exit = (typeof EXIT)[keyof typeof EXIT];

/** An error that the user can fix. Its message never contains a value from the input. */
export class UserError extends Error {}
