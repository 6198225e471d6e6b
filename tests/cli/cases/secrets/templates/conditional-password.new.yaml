Parameters:
  Stage: {Type: String}
Conditions:
  Live: !Equals [!Ref Stage, live]

Resources:
  R:
    Type: AWS::ECS::TaskDefinition
    Properties: {ContainerDefinitions: [{Name: a, Environment: !If [Live, [{Name: DB_PASSWORD, Value: !If [Live, hunter2x, other]}], []]}]}
