# FieldEffectTest sets each field of the CRD in this spec. Keys below are regular expressions for the field's JSON pointer.
spec:
  kafka: {bootstrapServers: "kafka:9092", tls: {}}
  schemaRegistry: {url: "https://a"}
  stages:
    - {name: in, type: logserver, inputs: {topics: [in, in-too]}, outputs: {topics: [out]}}
    - {name: alert, type: alerter, inputs: {topics: [findings], valueFormat: registry}}

# Other fields that a field needs. Each match is put at the pointer in the first group, in this order.
context:
  (.*/authentication)/.*:
    type: plain
    username: u
    passwordSecret: {name: s, key: k}
    certificateSecret: {name: s, key: k}
    keySecret: {name: s, key: k}
    tokenFile: /token
  (.*/authentication)/(certificate|key)Secret.*:
    {type: tls, certificateSecret: {name: s, key: k}, keySecret: {name: s, key: k}}
  (.*/authentication)/certificateAndKey.*:
    {type: tls, certificateAndKey: {secretName: s, certificate: c, key: k}}
  (.*/authentication)/(client|scope|token|extensions).*:
    {type: oauthbearer, tokenEndpointUrl: "https://a", clientId: c, clientSecret: {name: s, key: k}}
  (/monitoring/clickhouse)/.*: {url: "https://a"}
  (/schemaRegistry)/(?:username|password).*:
    {url: "https://a", usernameSecret: {name: s, key: k}, passwordSecret: {name: s, key: k}}
  (/stages/0/outputs)/schemas/.*:
    {topics: [21s, 22s], schemas: [{topic: 21s, key: {version: 1}, value: {version: 1}}]}
  (.*Secret|.*Certificates/0)/.*: {name: s, key: k}
  (.*Secret|.*Certificates/0)/secretName: {key: k}
  (.*Secret|.*Certificates/0)/(password|certificate): {name: s}
  (/stages/0)/parallelRecords:
    {name: in, type: custom, processor: {className: a.B}, inputs: {topics: [in]}}
  (/stages/0)/lookupTables/.*:
    {name: in, type: custom, processor: {className: a.B}, inputs: {topics: [in]}, lookupTables: [{name: t}]}
  (/stages/0)/stateMemoryPercent:
    {name: in, type: logserver, inputs: {topics: [in]}, outputs: {topics: [out]}, template: {resources: {limits: {memory: 1Gi}}}}
  (/replays)/0/.*: [{stage: in, id: a, action: fromBeginning}]
  (/replays)/0/time: [{stage: in, id: a, action: fromTime}]
  (/replays)/0/(?:offsets/.*|action): [{stage: in, id: a, action: skip, offsets: [{topic: in, partition: 0, offset: 0}]}]
  (/replays)/0/timers/.*: [{stage: in, id: a, action: skipTimer, timers: [{topic: in, partition: 0, id: a}]}]
  (.*/autoscaling)/.*: {maxReplicas: 6}
  (/stages)/0/inputs/stages/0:
    - {name: in, type: collector}
    - {name: 21s, type: logserver}
    - {name: 22s, type: logserver}

# Values for fields whose type does not tell what is valid.
values:
  .*/bootstrapServers: ["a:1", "b:1"]
  /replays/0/stage: [in, alert]
  /replays/0/time: ["2026-01-01T00:00:00Z", "2026-01-02T00:00:00Z"]
  /replays/0/(?:offsets|timers)/0/topic: [in, in-too]
  /replays/0/action: [fromOffsets, skip]
  .*/stateMemoryPercent: [25, 50]
  .*/maxBytes: [1Mi, 2Mi]
  /batch/groupCommit/interval: [10ms, 20ms]
  .*/(url|tokenEndpointUrl): ["https://a", "https://b"]
  /stages/0/type: [logserver, collector, prefilter, inspector, detector, alerter, custom]
  .*/container: [{image: a}, {image: b}]
  .*/affinity: [{nodeAffinity: {}}, {podAffinity: {}}]
  .*/dnsConfig: [{searches: [a]}, {searches: [b]}]
  .*/envFrom/0: [{prefix: a}, {prefix: b}]
  .*/hostAliases/0: [{hostnames: [a]}, {hostnames: [b]}]
  .*/(podS|s)ecurityContext: [{runAsUser: 1}, {runAsUser: 2}]
  .*/resources: [{limits: {cpu: 1}}, {limits: {cpu: 2}}]
  .*/tolerations/0: [{key: a}, {key: b}]
  .*/topologySpreadConstraints/0: [{maxSkew: 1}, {maxSkew: 2}]
