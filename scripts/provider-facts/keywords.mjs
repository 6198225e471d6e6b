// @ts-check
// The rule keywords that providers' diff-suppress and state functions implement.
// A keyword may equate fewer values than its function, but never more. src/facts/exceptions.rs restricts `gcp-link` to that end.

/** @type {Record<string, string[]>} */
const FUNCTIONS = {
  "azure-location": ["location.DiffSuppressFunc", "edgezones.DiffSuppressFunc"],
  base64: ["tpgresource.Base64DiffSuppress"],
  "case-insensitive": [
    "sdkv2.SuppressEquivalentStringCaseInsensitive",
    "sdkv2.ToLowerSchemaStateFunc",
    "sdkv2.ToUpperSchemaStateFunc",
    "suppress.CaseDifference",
    "tpgresource.CaseDiffSuppress",
  ],
  duration: ["tpgresource.DurationDiffSuppress"],
  "gcp-iam": ["tpgiamresource.iamMemberCaseDiffSuppress", "tpgiamresource.jsonPolicyDiffSuppress"],
  "gcp-link": ["tpgresource.CompareResourceNames", "tpgresource.CompareSelfLinkOrResourceName"],
  "iam-policy": ["sdkv2.SuppressEquivalentIAMPolicyDocuments", "verify.SuppressEquivalentPolicyDiffs"],
  ip: ["compute.ipv6RepresentationDiffSuppress"],
  json: [
    "sdkv2.NormalizeJsonStringSchemaStateFunc",
    "sdkv2.SuppressEquivalentJSONDocuments",
    "sdkv2.SuppressEquivalentJSONDocumentsWithEmpty",
    "structure.SuppressJsonDiff",
    "utils.NormalizeJson",
    "verify.SuppressEquivalentJSONDiffs",
    "verify.SuppressEquivalentJSONOrYAMLDiffs",
  ],
  quantity: ["kubernetes.suppressEquivalentResourceQuantity"],
  set: ["suppress.ListOrder"],
  timestamp: ["sdkv2.SuppressEquivalentTime", "suppress.RFC3339Time"],
  trim: ["logging.OptionalSurroundingSpacesSuppress", "sdkv2.TrimSpaceSchemaStateFunc"],
};

const KEYWORDS = new Map(
  Object.entries(FUNCTIONS).flatMap(([keyword, names]) => names.map((name) => [name, keyword])),
);

/** @param {string[]} functionNames In order of precedence. */
export const keywordFor = (functionNames) => functionNames.map((name) => KEYWORDS.get(name)).find(Boolean);
