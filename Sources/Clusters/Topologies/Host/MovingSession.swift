import EngineAPI

/// A client's session in the engine of whichever node serves it. When the client moves to another
/// engine, its settings move too, and an open transaction is lost.
package final class MovingSession {
  /// The last session that was used. Its engine may no longer belong to a node.
  package private(set) var session: any Session
  package private(set) var engine: any Engine
  private let support: ReplicationSupport
  private let strictness: Strictness

  package init(_ client: ClientIdentity, in engine: any Engine, of cluster: Cluster)
    throws(EngineError)
  {
    (self.engine, support) = (engine, cluster.family.replication)
    strictness = cluster.strictness
    session = try engine.openSession(named: client.name)
  }

  /// The client's session in an engine.
  /// - Throws: the family's error for a lost transaction, once.
  package func session(in target: any Engine) throws(EngineError) -> any Session {
    guard target !== engine else { return session }
    let hadTransaction = session.restoreStatements == nil
    if hadTransaction {
      for statement in support.rollbackStatements { _ = try? session.execute(statement) }
    }
    let (restoreStatements, state) = (session.restoreStatements, session.savedState)
    let moved = try target.openSession(named: session.name)
    let scope = exchange(&strictness.scope, with: .exempt)
    defer { strictness.scope = scope }
    // A replica may not yet have the object that a setting names.
    for statement in restoreStatements ?? [] { _ = try? moved.execute(statement) }
    if restoreStatements != nil, !state.isEmpty { try? moved.restore(state) }
    session.close()
    (session, engine) = (moved, target)
    guard !hadTransaction else { throw support.errors.lostTransaction() }
    return moved
  }

  package func close() { session.close() }
}
