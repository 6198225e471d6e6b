// Generated from data/impact/ by `npm run update`. Do not edit.

export const DELETED_ONLY_IF_EMPTY: readonly string[] = ["AWS::S3::Bucket","AWS::S3Express::DirectoryBucket"];
export const ATTACHMENT_TYPES: readonly string[] = ["aws_iam_group_policy_attachment","aws_iam_policy_attachment","aws_iam_role_policy_attachment","aws_iam_user_policy_attachment"];
export const ATTACHMENT_IDENTITY: readonly string[] = ["group","policy_arn","role","user"];
export const ATTACHMENT_PRINCIPALS: readonly string[] = ["groups","roles","users"];
export const ATTACHMENT_TARGETS: readonly string[] = ["aws_iam_group","aws_iam_policy","aws_iam_role","aws_iam_user"];
