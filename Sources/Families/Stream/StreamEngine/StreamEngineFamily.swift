import EngineAPI

/// Kafka 3.7 in one process: the `stream` family.
public let streamEngineFamily = Family(
  streamNames, system: "Kafka 3.7",
  summary: "partitioned logs with consumer groups and transactions",
  manual: { StreamManual.manual },
  open: { (environment) throws(EngineError) in try StreamEngine(environment) })
