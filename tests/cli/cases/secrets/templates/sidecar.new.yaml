Parameters:
  Stage: {Type: String}
  Pw: {Type: String, NoEcho: true}
Conditions:
  Live: !Equals [!Ref Stage, live]

Resources:
  R:
    Type: AWS::ECS::TaskDefinition
    Properties: {ContainerDefinitions: [{Name: a, Environment: [{Name: A, Value: !Ref Pw},{Name: B, Value: b}]},{Name: side}]}
