import EngineAPI

/// RabbitMQ 3.10 in one process: the `queue` family.
public let queueEngineFamily = Family(
  queueNames, system: "RabbitMQ 3.10",
  summary: "exchanges and queues with acknowledgements",
  manual: { QueueManual.manual },
  open: { (environment) throws(EngineError) in try QueueEngine(environment) })
