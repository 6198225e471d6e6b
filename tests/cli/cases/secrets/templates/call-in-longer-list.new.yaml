Parameters:
  Stage: {Type: String}
Conditions:
  Live: !Equals [!Ref Stage, live]
Mappings:
  M: {live: {V: hunter2x}, test: {V: other9zz}}
Resources:
  R:
    Type: AWS::ECS::TaskDefinition
    Properties: {ContainerDefinitions: [{Name: a, Command: [run, !Join ["", [a, !FindInMap [M, !Ref Stage, V]]], -v]}]}
