Resources:
  Database:
    Type: AWS::RDS::DBInstance
    UpdateReplacePolicy: Delete
    Properties:
      DBName: shop
      Engine: postgres
      DBInstanceClass: db.t4g.medium
      AllocatedStorage: "50"
  DatabaseHost:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: !GetAtt Database.Endpoint.Address
