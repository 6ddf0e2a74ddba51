import EngineAPI
import Simulation

/// A client of a leaderless cluster. One node coordinates all of its requests.
final class LeaderlessSession: Session {
  let name: String
  private let engine: LeaderlessEngine
  private let node: Int
  private var last: LeaderlessEngine.Place

  init(_ name: String, of engine: LeaderlessEngine) throws(EngineError) {
    (self.name, self.engine) = (name, engine)
    let parts = name.split(separator: "@", omittingEmptySubsequences: false)
    node = parts.count == 2 ? try Fault.node(parts[1], nodeCount: engine.nodeCount) : 0
    last = try engine.place(of: name, in: try engine.replica(of: node))
  }

  func extent(of text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent {
    last.session.extent(of: text, isAtEnd: isAtEnd)
  }

  func execute(_ statement: Span<UInt8>, parameters: Parameters) throws(EngineError) -> Outcome {
    try run(ClientStatement(statement.withUnsafeBufferPointer { Array($0) }, parameters))
  }

  func execute(words: [[UInt8]]) throws(EngineError) -> Outcome {
    try run(ClientStatement(words: words))
  }

  func execute(request: any Request) throws(EngineError) -> Outcome {
    try run(ClientStatement(request: request))
  }

  private func run(_ statement: ClientStatement) throws(EngineError) -> Outcome {
    try engine.execute(statement, at: node, as: name) { last = $0 }
  }

  func close() { engine.forget(name) }

  var preamble: [String]? { last.session.preamble }
  func why() -> (any Snapshot)? { last.session.why() }
  func whyRefused() -> (any Snapshot)? { last.session.whyRefused() }
  var prompting: (any Prompting)? { last.session.prompting }
  /// It says which statements move data; those come here like all others.
  var importExport: (any ImportExportSupport)? { last.session.importExport }
  var preparing: (any Preparing)? { last.session.preparing }
}
