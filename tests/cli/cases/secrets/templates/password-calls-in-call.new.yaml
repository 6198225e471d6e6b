Parameters:
  Stage: {Type: String}
Conditions:
  Live: !Equals [!Ref Stage, live]

Resources:
  R:
    Type: AWS::Lambda::Function
    Properties: {Environment: !If [Live, {Variables: {DB_PASSWORD: !Join ["", ["hunter2x", !Ref Stage, "tailpart"]], TOKEN: !Select [0, [hunter2xb, !Ref Stage]], API_KEY: !Base64 "it'shunter2x"}}, {Variables: {A: b}}]}
