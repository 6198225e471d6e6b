Parameters:
  Stage: {Type: String}
Conditions:
  Live: !Equals [!Ref Stage, live]

Resources:
  R:
    Type: AWS::ECS::TaskDefinition
    Properties: {ContainerDefinitions: [{Name: a, Environment: [{Name: A, Value: 1.10},{Name: B, Value: "1.10"}]}]}
