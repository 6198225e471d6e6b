Parameters:
  Stage: {Type: String}
Conditions:
  Live: !Equals [!Ref Stage, live]
Mappings: {Secrets: {live: {Region: us-east-1, Password: aaa}}}
Resources:
  R:
    Type: AWS::S3::Bucket
    Properties: {BucketName: logs-us-east-1}
