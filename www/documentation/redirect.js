// Follows a moved page or section. A static host cannot, because it never sees the fragment.

import { moved } from "./moved.js";

// Some hosts serve pages without their extension.
const name = location.pathname.split("/").at(-1) || "index";
const page = name.endsWith(".html") ? name : `${name}.html`;
// A page that was only renamed keeps its sections.
const renamed = moved.get(page);
const target =
  moved.get(page + location.hash) ?? (renamed?.includes("#") ? renamed : renamed?.concat(location.hash));
if (target !== undefined) location.replace(target);
