// Tells from a pattern alone whether it may be the type of a Pulumi component. A program can give a component any type, so only
// the types of providers are ruled out:
//
//   shop:index:Store, awsx:ec2:Vpc, kubernetes:helm.sh/v4:Chart    may be a component's
//   aws:rds:Instance, aws:*, snowflake:index/database:Database     are a provider's

import { isUrn, tableType } from "../text/names.js";

/** `aws:s3:Bucket`, `aws:*` or `AWS::S3::Bucket`, but not `aws:s3:Bucket::logs` or `aws:s3:Bucket logs`. */
const TYPE_PATTERN = /^(?:[^:\s]+(?::[^:\s]+){1,2}|\w+(?:::[\w*]+)+)$/;

const PROVIDER_PACKAGES = [
  "aws",
  "aws-native",
  "azure",
  "azure-native",
  "azuread",
  "command",
  "gcp",
  "google-native",
  "kubernetes",
  "pulumi-nodejs",
  "pulumi-python",
  "random",
  "tls",
];

/** The components that those packages have. */
const PACKAGED_COMPONENTS = /^kubernetes:(?:helm(?!.*:Release$)|kustomize|yaml)|^aws:.*EventSubscription$/;

export const isTypePattern = (pattern: string): boolean => !isUrn(pattern) && TYPE_PATTERN.test(pattern);

export function mayBeComponentType(pattern: string): boolean {
  // The Terraform bridge repeats a type's name in its module, as in `aws:rds/instance:Instance`.
  const isBridged = tableType(pattern) !== pattern;
  const isCloudFormation = pattern.includes("::");
  if (isBridged || isCloudFormation) return false;

  const isOfProvider = PROVIDER_PACKAGES.some((name) => pattern.startsWith(`${name}:`));
  return !isOfProvider || PACKAGED_COMPONENTS.test(pattern);
}
