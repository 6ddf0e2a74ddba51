import AMQPWire
import EngineAPI
import QueueEngine
import Samples
import Server
import Topologies
import Workbench

/// The engine with its wire protocol and its support for the shared modules.
public var queueFamily: Family {
  queueEngineFamily
    .adding { amqpWire }
    .adding { amqpMonitoring }
    .adding { managementService }
    .adding { ReplicationSupport.rabbitMQ }
    .adding { ClusterSupport.rabbitMQ }
    .adding { ShakeSupport.rabbitMQ }
    .adding { LoadSupport.rabbitMQ }
    .adding { QueueSample() as any SampleWriter }
    .adding { activitySupport }
    .adding { shellSupport }
    .adding { faultSupport }
}

private let shellSupport: ShellSupport = {
  var shell = ShellSupport()
  shell.variableSites = { text, _ in
    WordSyntax(.escaped, rules: [.embedsJSON]).sites(in: WordSyntax.body(of: text))
  }
  shell.example = "queue.declare jobs"
  shell.equivalents = [
    .listTables: "queues", .listDatabases: "rabbitmqctl list_vhosts", .showSchema: "bindings",
    .selectRows: "peek %", .deleteRows: "purge *",
  ]
  shell.importsMessages = true
  return shell
}()

/// AMQP's hard errors close the connection, and the others only the channel.
private let faultSupport = FaultSupport(
  messages: ["320": "CONNECTION_FORCED - broker forced connection closure with reason 'shutdown'"],
  fatalCodes: ["320", "402", "501", "502", "503", "504", "505", "506", "530", "540", "541"],
  isCode: { (300..<600).contains(Int($0) ?? 0) }, retryableCode: { $0.contains(".") ? "320" : nil })
