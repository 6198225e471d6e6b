Parameters:
  Stage: {Type: String}
Conditions:
  Live: !Equals [!Ref Stage, live]
Mappings: {M: {db: {V: 15.10}}}
Resources:
  R:
    Type: AWS::RDS::DBInstance
    Properties: {Engine: postgres, EngineVersion: "15.10"}
