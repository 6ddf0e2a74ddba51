import ChangeCapture
import DocumentEngine
import EngineAPI
import Experiments
import EngineHost
import MongoWire
import Samples
import Topologies
import Workbench

/// The engine with its wire protocol and its support for the shared modules.
public var documentFamily: Family {
  documentEngineFamily
    .adding { mongoWire }
    .adding { ServerViews.mongoDB }
    .adding { mongoMonitoring }
    .adding { MeterSupport { engine, _ in documentWork(of: engine) } }
    .adding { ReplicationSupport.mongoDB }
    .adding { ClusterSupport.mongoDB }
    .adding { ShakeSupport.mongoDB }
    .adding { MultiLeaderSupport.couchDB }
    .adding { LoadSupport.mongoDB }
    .adding { RaceSupport.mongoDB }
    .adding { OutcomeSupport.mongoDB }
    .adding { ShardingSupport { DocumentRouter(by: $0) } }
    .adding { DocumentSample() as any SampleWriter }
    .adding { activitySupport }
    .adding {
      ChangeCaptureSupport(sources: { [CollectionSource(table: $0)] }, target: DocumentTarget())
    }
    .adding { DetachedTransactionSupport(isOpen: hasDisconnectedTransaction) }
    .adding { shellSupport }
    .adding { GradingSupport.mongoDB }
    .adding { faultSupport }
}

private let shellSupport: ShellSupport = {
  var shell = ShellSupport()
  // An unknown variable, method, operator, stage or field of a command.
  let unknown: Set = [
    "ReferenceError", "TypeError", "BadValue", "FailedToParse", "Location40324", "Location40415",
  ]
  shell.isTypo = { $0.isSyntaxOrName || unknown.contains($0.code) }
  shell.otherCode = { code in
    if let number = Int(code) { return ErrorCode(rawValue: number)?.name }
    return ErrorCode.allCases.first { $0.name == code }.map { "\($0.rawValue)" }
  }
  shell.variableSites = { text, _ in JavaScriptVariables.sites(in: text) }
  shell.example = "db.pets.insertOne({name: 'Rex'})"
  shell.clientPrograms = ["mongosh**", "mongo"]
  (shell.importsDocuments, shell.runsExpressions) = (true, true)
  shell.isCommand = { (try? DocumentRequest(body: ($0.last ?? [])[...])) != nil }
  shell.typicalStatements = ["db.**", "show dbs", "show collections", "const * = **"]
  shell.equivalents = [
    .listTables: "show collections", .listDatabases: "show dbs", .showSchema: "\\view doc.schema",
    .describeTable: "db.*.findOne()", .showColumns: "db.*.findOne()",
    .listIndexes: "\\view doc.index", .otherMongoCall: .native, .countRows: "db.%.countDocuments()",
    .groupRows: "db.NAME.aggregate([{$group: {…}}])", .filterRows: "db.NAME.find({FIELD: VALUE})",
    .selectRows: "db.%.find()", .insertRows: "db.*.insertOne({…})",
    .updateRows: "db.*.updateMany({…}, {$set: {…}})", .deleteRows: "db.*.deleteMany({…})",
    .createTable: "`db.NAME.insertOne({…})` creates the collection.",
  ]
  shell.namedSettings["w *"] = "db.getMongo().setWriteConcern(*)"
  shell.namedSettings["w majority"] = "db.getMongo().setWriteConcern('majority')"
  shell.namedSettings["readconcern *"] = "db.getMongo().setReadConcern('*')"
  shell.namedSettings["readpreference *"] = "db.getMongo().setReadPref('*')"
  shell.impliedTopologies = shell.namedSettings.mapValues { _ in "replicaset" }
  return shell
}()

private let faultSupport = FaultSupport(
  messages: [
    "112": "WriteConflict", "189": "node is not in primary or recovering state",
    "11600": "interrupted at shutdown", "InterruptedAtShutdown": "interrupted at shutdown",
    "64": "waiting for replication timed out",
    "WriteConcernFailed": "waiting for replication timed out",
  ], writeWords: ["insert", "update", "delete", "findandmodify"],
  hasExpiryTimer: true, isCode: { Int($0) != nil || ErrorCode.allCases.map(\.name).contains($0) },
  possibleErrors: { target in
    let concern = (target.request as? DocumentRequest)?.command["writeConcern"]?.document
    let mayTimeOut = concern?["wtimeout"]?.integer ?? 0 > 0 && concern?["w"]?.integer ?? 2 > 1
    return ["InterruptedAtShutdown"] + (mayTimeOut ? ["WriteConcernFailed"] : [])
  }, injection: { writeConcernInjection(of: $0, into: $1) })

/// MongoDB applies a write before it waits for the write concern, and does not undo it.
private func writeConcernInjection(of error: EngineError, into request: any Request)
  -> FaultSupport.Injection?
{
  let codes: [ErrorCode] = [
    .writeConcernFailed, .unknownReplWriteConcern, .unsatisfiableWriteConcern,
  ]
  guard let code = codes.first(where: { $0.name == error.code || $0.rawValue == Int(error.code) }),
    (request as? DocumentRequest)?.isKilledByDisconnect == false
  else { return nil }
  return .run(request) { outcome in
    guard case .reply(.bulk(let bytes)) = outcome else { return .success(outcome) }
    var failure: BSONDocument = [
      "code": .integer(code.rawValue), "codeName": .string(code.name),
      "errmsg": .string(error.message),
    ]
    if code == .writeConcernFailed { failure.append("errInfo", ["wtimeout": .bool(true)]) }
    let reply = BSONDocument(trusting: bytes).setting("writeConcernError", .document(failure))
    return .success(.reply(.bulk(reply.bytes)))
  }
}
