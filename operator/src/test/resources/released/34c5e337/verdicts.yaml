# The data of rollout ConfigMaps that the operator of 34c5e337 wrote for a simulated stage, by verdict.
---
confirmed:
  accepted: "GOOD-0"
  failed: "SOMETIMES_THROWING-2"
  judged: "SOMETIMES_THROWING-2"
  memory: "{\"state\":\"FAILED\",\"proven\":\"GOOD-0\",\"trial\":{\"version\":\"SOMETIMES_THROWING-2\"\
    ,\"hasStarted\":false,\"hasWrittenState\":false,\"isOutdated\":false,\"baseline\"\
    :{\"blocked\":[],\"recordsPerFailure\":0,\"batchTime\":0.0},\"isSpecUnchanged\"\
    :false,\"recordFailures\":{\"offsets\":{\"in-4\":5801},\"pending\":[],\"discards\"\
    :{\"pod-0/2025-12-31T23:00:00Z\":0,\"pod-1/2025-12-31T23:00:00Z\":1},\"verdict\"\
    :\"CONFIRMED\",\"confirmed\":1,\"isFinal\":false,\"isInherited\":false}},\"failures\"\
    :[{\"version\":\"SOMETIMES_THROWING-2\",\"kind\":\"RECORDS\",\"change\":\"a setting\"\
    ,\"reason\":\"the new worker pod-2 fails at offset 5801 of in-4: refund\"}],\"\
    recordsPerFailure\":10000,\"outputs\":\"USUAL\",\"failedSpec\":{\"version\":\"\
    SOMETIMES_THROWING-2\",\"failure\":{\"version\":\"SOMETIMES_THROWING-2\",\"kind\"\
    :\"RECORDS\",\"change\":\"a setting\",\"reason\":\"the new worker pod-2 fails\
    \ at offset 5801 of in-4: refund\"},\"isSpecUnchanged\":false,\"isRenewing\":false}}"
  retrial: "SOMETIMES_THROWING-2"
final:
  accepted: "GOOD-0"
  failed: "SOMETIMES_THROWING-2"
  judged: "SOMETIMES_THROWING-2"
  memory: "{\"state\":\"ROLLED_BACK\",\"proven\":\"GOOD-0\",\"trial\":{\"version\"\
    :\"SOMETIMES_THROWING-2\",\"hasStarted\":false,\"hasWrittenState\":false,\"isOutdated\"\
    :false,\"baseline\":{\"blocked\":[],\"recordsPerFailure\":0,\"batchTime\":0.0},\"\
    rolledBackAt\":\"2026-01-01T00:12:10Z\",\"isSpecUnchanged\":false,\"recordFailures\"\
    :{\"offsets\":{\"in-4\":6221},\"pending\":[],\"discards\":{\"pod-0/2025-12-31T23:00:00Z\"\
    :0,\"pod-1/2025-12-31T23:00:00Z\":1},\"verdict\":\"CONFIRMED\",\"confirmed\":2,\"\
    isFinal\":true,\"isInherited\":false}},\"failures\":[{\"version\":\"SOMETIMES_THROWING-2\"\
    ,\"kind\":\"RECORDS\",\"change\":\"a setting\",\"reason\":\"the new worker pod-2\
    \ fails at offset 6221 of in-4: refund\"}],\"recordsPerFailure\":10000,\"outputs\"\
    :\"USUAL\",\"failedSpec\":{\"version\":\"SOMETIMES_THROWING-2\",\"failure\":{\"\
    version\":\"SOMETIMES_THROWING-2\",\"kind\":\"RECORDS\",\"change\":\"a setting\"\
    ,\"reason\":\"the new worker pod-2 fails at offset 5801 of in-4: refund\"},\"\
    isSpecUnchanged\":false,\"isRenewing\":false}}"
  retrial: "SOMETIMES_THROWING-2"
excused:
  accepted: "GOOD-0"
  excused: "in-4@2460"
  failed: "GOOD-2"
  judged: "GOOD-2"
  memory: "{\"state\":\"FAILED\",\"proven\":\"GOOD-0\",\"trial\":{\"version\":\"GOOD-2\"\
    ,\"hasStarted\":false,\"hasWrittenState\":false,\"isOutdated\":false,\"baseline\"\
    :{\"blocked\":[],\"recordsPerFailure\":1000,\"batchTime\":0.0},\"isSpecUnchanged\"\
    :false,\"recordFailures\":{\"offsets\":{\"in-4\":2460},\"pending\":[],\"discards\"\
    :{\"pod-0/2025-12-31T23:00:00Z\":0,\"pod-1/2025-12-31T23:00:00Z\":1},\"discardedAt\"\
    :\"2026-01-01T00:10:35Z\",\"verdict\":\"EXCUSED\",\"confirmed\":0,\"isFinal\"\
    :false,\"isInherited\":false}},\"failures\":[{\"version\":\"GOOD-2\",\"kind\"\
    :\"RECORDS\",\"change\":\"a setting\",\"reason\":\"the new worker pod-2 fails\
    \ at offset 2460 of in-4: refund\"}],\"recordsPerFailure\":10000,\"outputs\":\"\
    USUAL\"}"
  records-per-failure: "1000"
  retrial: "GOOD-2"
pending:
  accepted: "GOOD-0"
  failed: "GOOD-2"
  judged: "GOOD-2"
  memory: "{\"state\":\"FAILED\",\"proven\":\"GOOD-0\",\"trial\":{\"version\":\"GOOD-2\"\
    ,\"hasStarted\":false,\"hasWrittenState\":false,\"isOutdated\":false,\"baseline\"\
    :{\"blocked\":[],\"recordsPerFailure\":0,\"batchTime\":0.0},\"isSpecUnchanged\"\
    :false,\"recordFailures\":{\"offsets\":{\"in-4\":5973},\"pending\":[{\"partition\"\
    :\"in-4\",\"offset\":5973}],\"discards\":{\"pod-0/2025-12-31T23:00:00Z\":0,\"\
    pod-1/2025-12-31T23:00:00Z\":1},\"provenFailingSince\":\"2026-01-01T00:11:05Z\"\
    ,\"verdict\":\"OPEN\",\"confirmed\":0,\"isFinal\":false,\"isInherited\":false}},\"\
    failures\":[{\"version\":\"GOOD-2\",\"kind\":\"RECORDS\",\"change\":\"a setting\"\
    ,\"reason\":\"the new worker pod-2 fails at offset 5973 of in-4: timeout\"}],\"\
    recordsPerFailure\":10000,\"outputs\":\"USUAL\"}"
  retrial: "GOOD-2"
  trial-seconds: "120"
open:
  accepted: "GOOD-0"
  failed: "GOOD-2"
  judged: "GOOD-2"
  memory: "{\"state\":\"FAILED\",\"proven\":\"GOOD-0\",\"trial\":{\"version\":\"GOOD-2\"\
    ,\"hasStarted\":false,\"hasWrittenState\":false,\"isOutdated\":false,\"baseline\"\
    :{\"blocked\":[],\"recordsPerFailure\":0,\"batchTime\":0.0},\"isSpecUnchanged\"\
    :false,\"recordFailures\":{\"offsets\":{\"in-4\":5973},\"pending\":[],\"discards\"\
    :{\"pod-0/2025-12-31T23:00:00Z\":0,\"pod-1/2025-12-31T23:00:00Z\":1},\"verdict\"\
    :\"OPEN\",\"confirmed\":0,\"isFinal\":false,\"isInherited\":false}},\"failures\"\
    :[{\"version\":\"GOOD-2\",\"kind\":\"RECORDS\",\"change\":\"a setting\",\"reason\"\
    :\"the new worker pod-2 fails at offset 5973 of in-4: timeout\"}],\"recordsPerFailure\"\
    :10000,\"outputs\":\"USUAL\"}"
  retrial: "GOOD-2"
  trial-seconds: "120"
