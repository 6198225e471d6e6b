// `node tests/support/unpack-case.ts ARCHIVE DIRECTORY` writes the inputs of a CLI case into a directory.

import { readArchive, unpackCase } from "./cli-cases.ts";

const [archive, directory] = process.argv.slice(2);
if (archive === undefined || directory === undefined) throw new Error("expected an archive and a directory");
unpackCase(readArchive(archive), directory);
