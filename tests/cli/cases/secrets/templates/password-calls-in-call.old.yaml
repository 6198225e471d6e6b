Parameters:
  Stage: {Type: String}
Conditions:
  Live: !Equals [!Ref Stage, live]

Resources:
  R:
    Type: AWS::Lambda::Function
    Properties: {Environment: {Variables: {CONN: old}}}
