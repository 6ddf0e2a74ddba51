import EngineAPI

/// Runs statements in databases of several families, each addressed by its family name.
public protocol Databases: AnyObject {
  /// Runs a statement in a session reserved for the pipeline or demo, not in the user's session.
  func run(_ statement: RawStatement, in family: String) throws(EngineError) -> Outcome
  /// - Returns: nil if changes to that database cannot be detected.
  func version(of family: String) -> DatabaseVersion?
}

/// Identifies a state of a database, so that a flow can skip rereading unchanged data.
public struct DatabaseVersion: Equatable, Sendable {
  /// Differs after a restart or `\undo`.
  let engine: Int
  /// Differs after any change.
  let data: Int
  /// Differs after a change to a table's definition.
  let definitions: Int

  package init(engine: Int, data: Int, definitions: Int) {
    (self.engine, self.data, self.definitions) = (engine, data, definitions)
  }

  func hasDefinitions(of other: DatabaseVersion?) -> Bool {
    engine == other?.engine && definitions == other?.definitions
  }
}

extension Databases {
  public func version(of family: String) -> DatabaseVersion? { nil }

  package func run(_ statement: String, in family: String) throws(EngineError) -> Outcome {
    try run(.text(statement), in: family)
  }

  package func run(words: [String], in family: String) throws(EngineError) -> Outcome {
    try run(.words(words.map { Array($0.utf8) }), in: family)
  }

  /// Runs a statement and returns its rows as text cells, with nil for NULL.
  package func rows(_ statement: RawStatement, in family: String) throws(EngineError)
    -> [[String?]]
  {
    guard case .rows(let source) = try run(statement, in: family) else { return [] }
    return try source.cellTexts()
  }

  package func rows(_ statement: String, in family: String) throws(EngineError) -> [[String?]] {
    try rows(.text(statement), in: family)
  }
}
