Parameters:
  Stage: {Type: String}
Conditions:
  Live: !Equals [!Ref Stage, live]
Mappings:
  M: {live: {V: hunter2x}, test: {V: other9zz}}
Resources:
  R:
    Type: AWS::Lambda::Function
    Properties: {Environment: {Variables: {CONN: old}}}
