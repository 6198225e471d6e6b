Parameters:
  Stage: {Type: String}
Conditions:
  Live: !Equals [!Ref Stage, live]
Mappings: {Secrets: {live: {Region: us-east-1, Password: bbb}}}
Resources:
  R:
    Type: AWS::S3::Bucket
    Properties: {BucketName: data-us-east-1}
