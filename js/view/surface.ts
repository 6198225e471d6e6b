// The outputs that a view can be built for.

/** The formats of the command line and of the API, and the interactive page. */
export type Surface = "cli-text" | "cli-markdown" | "cli-html" | "text" | "markdown" | "html" | "page";

/** Only the command line's output may name its flags. */
export const isCommandLine = (surface: Surface | undefined): boolean =>
  surface === "cli-text" || surface === "cli-markdown" || surface === "cli-html";

export const isComment = (surface: Surface | undefined): boolean =>
  surface === "cli-markdown" || surface === "markdown";
