// Input limits of the command line. They equal the core's defaults.

export const MAX_MEBIBYTES = 512;
export const MAX_BYTES = MAX_MEBIBYTES * 1024 * 1024;
export const MAX_DEPTH = 1000;
