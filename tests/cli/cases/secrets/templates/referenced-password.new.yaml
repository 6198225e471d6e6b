Parameters:
  Stage: {Type: String}
  Pw: {Type: String, NoEcho: true}
Conditions:
  Live: !Equals [!Ref Stage, live]

Resources:
  R:
    Type: AWS::Lambda::Function
    Properties: {Environment: !If [Live, {Variables: {DB_PASSWORD: !Ref Stage, LOG: debug}}, {Variables: {LOG: trace}}]}
