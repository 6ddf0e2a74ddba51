import EngineAPI
import Storage

/// The `sql` family: an in-process engine for PostgreSQL 15's dialect.
public let sqlEngineFamily = Family(
  sqlNames, system: "PostgreSQL 15",
  summary: "tables, SQL queries and MVCC transactions",
  manual: { SQLManual.manual },
  open: { environment throws(EngineError) in
    do throws(EngineError) { return try SQLEngine(environment: environment) } catch {
      // Recovery reports an index that it could not build as damage, even if Ctrl-C stopped it.
      let isStopped = environment.interrupt.isSet && error.category == .corruption
      throw isStopped ? .interrupted() : error
    }
  }
).adding {
  StoredFiles([
    .log(TransactionLog.prefix), .checkpoints(CheckpointFile.format.name),
    StoredFiles(optional: [DiskReserve.fileName]),
  ])
}

extension SQLEngine {
  convenience init(environment: Environment) throws(EngineError) {
    try self.init(environment: environment, inspector: ViewInspector())
  }
}

extension ReplicatedDatabase {
  package convenience init(_ environment: Environment, node: Int, isStandby: Bool)
    throws(EngineError)
  {
    try self.init(environment, ViewInspector(), node: node, isStandby: isStandby)
  }
}

extension GatewayEngine {
  package convenience init(_ environment: Environment, session name: String, number: Int)
    throws(EngineError)
  {
    try self.init(environment, ViewInspector(), session: name, number: number)
  }
}

extension RouterEngine {
  package convenience init(_ environment: Environment, keys: ShardKeyChoice, host: any ShardHost)
    throws(EngineError)
  {
    try self.init(environment, ViewInspector(), keys: keys, host: host)
  }
}
