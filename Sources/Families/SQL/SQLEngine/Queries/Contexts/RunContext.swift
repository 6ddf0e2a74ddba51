import EngineAPI
import SQLSyntax

/// What a running plan may also use: its transaction, waits, routines and shards.
protocol RunContext: PlanningContext {
  var transaction: Transaction? { get }
  func requireReadWrite(_ command: String) throws(EngineError)
  func freshSnapshot() -> MVCCSnapshot
  var snapshotRegistry: any SnapshotRegistry { get }
  /// A referential action runs as the table's owner.
  var security: SecurityContext { get set }
  var bufferUsage: BufferUsage { get }
  var indirectWork: IndirectWork { get }
  /// Whether anything uses ``notePass(over:_:)``.
  var recordsPasses: Bool { get }
  /// Records that the statement reads or rewrites a whole table, even if that is empty.
  func notePass(over table: ObjectID, _ reason: PassReason)

  // MARK: - Locks

  func lockWhileRunning(_ relation: ObjectID, _ mode: LockMode) throws(EngineError)
  func holdsLock(on relation: ObjectID, _ mode: LockMode) -> Bool
  func wait(forTransactions parts: [TransactionID], of row: RowLocks.Row?) throws(EngineError)
  /// Lets other sessions run before a plan starts, if a test of races asks for that.
  func pauseAfterSnapshot() throws(EngineError)
  /// The same between a statement's locks.
  /// - Parameter row: nil for a new key or an advisory lock.
  func pauseBeforeLock(on row: RowLocks.Row?) throws(EngineError)
  var pausesBetweenLocks: Bool { get }
  var claimedRows: [RowClaims.Held] { get set }

  // MARK: - Services of the sessions layer

  var routineCalls: any RoutineCaller { get }
  func rows(ofSystemTable id: ObjectID) -> (any SystemRowSource)?
  /// An index key's expression, for an error message.
  func keyText(_ syntax: Expression, _ bound: BoundExpression, in table: Relation) -> String
  /// Nil outside a router.
  var shardConnections: (any ShardConnections)? { get }
  /// Set if the plan runs on a shard, for a router.
  var shardConnection: (any ShardConnection)? { get }
}

/// Runs user-defined functions and triggers, which may in turn run any statement.
protocol RoutineCaller: AnyObject {
  func value(
    of id: ObjectID, _ types: CallTypes, _ arguments: [SQLValue], _ caller: ExecutionContext
  ) throws(EngineError) -> SQLValue
  func rows(
    of id: ObjectID, _ types: CallTypes, _ arguments: [SQLValue], _ caller: ExecutionContext
  ) throws(EngineError) -> [[SQLValue]]
  func fire(_ routine: Routine, _ call: TriggerCall, _ tables: TransitionTables?)
    throws(EngineError) -> SQLValue
}

extension RunContext {
  var triggers: TriggerCompiler { TriggerCompiler(session: self) }

  var plannedPasses: PlannedPasses { PlannedPasses(session: self) }

  var converter: AssignmentConverter { AssignmentConverter(session: self) }
}
