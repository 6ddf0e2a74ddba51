import EngineAPI

/// The settings of each node that a restart loses, and that a real server has in a file.
///
/// Applying them bypasses the undo journal, so they are only for disposable copies.
package struct ServerSettings {
  private let statements: [Int: [String]]

  package init(of engine: any Engine) {
    statements = Dictionary(
      uniqueKeysWithValues: Self.engines(in: engine).map { ($0, $1.restoreStatements ?? []) })
  }

  package func apply(to engine: any Engine) throws(EngineError) {
    for (node, own) in Self.engines(in: engine) {
      guard let texts = statements[node], !texts.isEmpty else { continue }
      let session = try own.openSession(named: "settings")
      defer { session.close() }
      for text in texts { _ = try session.execute(text) }
    }
  }

  private static func engines(in engine: any Engine) -> [(Int, any Engine)] {
    guard let cluster = (engine as? ClusterEngine)?.cluster else { return [(0, engine)] }
    return cluster.nodes.compactMap { node in
      cluster.engines(of: node.id).first.map { (node.id, $0) }
    }
  }
}
