//! `CloudFormation` and the CDK, whose documents are recognized but not read.

pub mod formats;
