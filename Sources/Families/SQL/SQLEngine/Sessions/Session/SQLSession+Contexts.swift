import EngineAPI
import SQLSyntax

extension SQLSession: StorageContext {
  var typeCatalog: any TypeCatalog { access }
}

extension SQLSession: BindingContext {
  var transitionTables: TransitionTables? { routines.transitionTables }
  var routineDepth: Int { routines.depth }
  var isReplayingLog: Bool { replication?.redo != nil }
  var copySource: CopySource? { copyInput.source }

  func makeTemporarySchema() {
    guard catalog.objects[temporarySchema] == nil else { return }
    _ = database.catalog.put(
      .schema(SchemaDefinition(id: temporarySchema, name: "pg_temp_\(number)")))
    engine.rebaseCatalogs()
  }

  func isInCurrentDatabase(temporarySchema: ObjectID) -> Bool {
    engine.sessions.contains {
      $0.temporarySchema == temporarySchema && $0.databaseName == databaseName
    }
  }

  func backingRelation(of relation: Relation) -> Relation {
    guard relation.id == SystemTables.largeObjectPagesID else { return relation }
    return largeObjects.store.table(LargeObjectStore.pagesName) ?? relation
  }

  func currentRow(of cursor: Identifier, _ target: WriteTarget, _ version: ColumnID)
    throws(EngineError) -> BoundExpression
  {
    try cursors.currentRow(of: cursor, target, version)
  }

  func lock(_ relation: ObjectID, _ mode: LockMode) throws(EngineError) {
    try lock(relation, mode, noWait: false)
  }

  func notice(_ message: String) { notice(message, code: nil) }
}

extension SQLSession: PlanningContext {
  var shardMap: (any ShardMap)? { branches }

  func firstSafeShardKey(of candidates: [Int], in table: Relation) -> Int? {
    ShardKeyChoice.firstSafe(of: candidates, in: table, self)
  }
}

extension SQLSession: RunContext {
  var snapshotRegistry: any SnapshotRegistry { engine }
  var indirectWork: IndirectWork { recorder.indirectWork }
  var recordsPasses: Bool { recorder.tableEffects != nil }
  var routineCalls: any RoutineCaller { routines }
  var shardConnections: (any ShardConnections)? { branches }
  var shardConnection: (any ShardConnection)? { branch }

  func notePass(over table: ObjectID, _ reason: PassReason) {
    recorder.tableEffects?.notePass(over: table, reason, self)
  }

  func rows(ofSystemTable id: ObjectID) -> (any SystemRowSource)? {
    SystemTables.table(id).map { SystemRows($0, self) }
  }

  func keyText(_ syntax: Expression, _ bound: BoundExpression, in table: Relation) -> String {
    printer.keyText(syntax, bound, in: table, .pretty)
  }
}
