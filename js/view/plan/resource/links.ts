// Names a resource in a sentence, so that the page can link the name to its row.

import type { Resource } from "../../../model/report.js";
import type { RichText } from "../../types.js";
import { displayName } from "./labels.js";

export const linkedName = (resource: Resource, name = displayName(resource)): RichText => [
  { code: name, resource: resource.id },
];
