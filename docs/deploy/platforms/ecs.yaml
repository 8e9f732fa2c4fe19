AWSTemplateFormatVersion: "2010-09-09"
Parameters:
  Vpc: { Type: AWS::EC2::VPC::Id }
  Subnets: { Type: "List<AWS::EC2::Subnet::Id>" }
  Image: { Type: String }
Resources:
  Cookie:
    Type: AWS::SecretsManager::Secret
    Properties:
      GenerateSecretString: { PasswordLength: 64, ExcludePunctuation: true }
  Nodes:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: Nodes of the cluster orders
      VpcId: !Ref Vpc
  NodeToNode:
    Type: AWS::EC2::SecurityGroupIngress
    Properties:
      GroupId: !Ref Nodes
      SourceSecurityGroupId: !Ref Nodes
      IpProtocol: tcp
      FromPort: 4370
      ToPort: 4370
  Namespace:
    Type: AWS::ServiceDiscovery::PrivateDnsNamespace
    Properties: { Name: orders.internal, Vpc: !Ref Vpc }
  Discovery:
    Type: AWS::ServiceDiscovery::Service
    Properties:
      Name: web
      NamespaceId: !Ref Namespace
      DnsConfig:
        RoutingPolicy: MULTIVALUE
        DnsRecords: [{ Type: A, TTL: 10 }]
      HealthCheckCustomConfig: { FailureThreshold: 1 }
  ExecutionRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Statement:
          - Effect: Allow
            Principal: { Service: ecs-tasks.amazonaws.com }
            Action: sts:AssumeRole
      ManagedPolicyArns:
        - !Sub arn:${AWS::Partition}:iam::aws:policy/service-role/AmazonECSTaskExecutionRolePolicy
      Policies:
        - PolicyName: cookie
          PolicyDocument:
            Statement:
              - Effect: Allow
                Action: secretsmanager:GetSecretValue
                Resource: !Ref Cookie
  Task:
    Type: AWS::ECS::TaskDefinition
    Properties:
      Family: orders
      RequiresCompatibilities: [FARGATE]
      NetworkMode: awsvpc
      Cpu: "256"
      Memory: "512"
      ExecutionRoleArn: !GetAtt ExecutionRole.Arn
      ContainerDefinitions:
        - Name: web
          Image: !Ref Image
          StopTimeout: 30
          PortMappings: [{ ContainerPort: 4370 }]
          Environment:
            - { Name: GC_CLUSTER, Value: orders }
            - { Name: GC_DISCOVERY_DNS_DOMAIN, Value: web.orders.internal. }
            - { Name: GC_DISCOVERY_DNS_TYPE, Value: A }
          Secrets: [{ Name: GC_COOKIE, ValueFrom: !Ref Cookie }]
  Cluster:
    Type: AWS::ECS::Cluster
  Service:
    Type: AWS::ECS::Service
    Properties:
      Cluster: !Ref Cluster
      TaskDefinition: !Ref Task
      LaunchType: FARGATE
      DesiredCount: 3
      ServiceRegistries: [{ RegistryArn: !GetAtt Discovery.Arn }]
      NetworkConfiguration:
        AwsvpcConfiguration: { Subnets: !Ref Subnets, SecurityGroups: [!Ref Nodes] }
