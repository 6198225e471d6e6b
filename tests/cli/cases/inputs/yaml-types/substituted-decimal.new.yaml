Parameters:
  Stage: {Type: String}
Conditions:
  Live: !Equals [!Ref Stage, live]

Resources:
  R:
    Type: AWS::ECS::TaskDefinition
    Properties: {ContainerDefinitions: [{Name: a, Image: !Sub ["pg:${v}", {v: 15.10}]}]}
