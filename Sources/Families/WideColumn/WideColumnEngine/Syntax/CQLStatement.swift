import EngineAPI

/// The text of one statement with its tokens and syntax tree.
///
/// A syntax error is stored and thrown when the statement runs, so a request with invalid text is
/// counted, recorded and reported like any other failed request.
package struct CQLStatement: Sendable {
  /// A parser positioned at the first token.
  let parser: CQLParser
  let parsed: Result<ParsedStatement, EngineError>

  package init(_ text: [UInt8]) {
    let parser = CQLParser(text)
    self.parser = parser
    parsed = Result { () throws(EngineError) in try parser.parsed() }
  }

  package var text: [UInt8] { parser.text }

  /// Nil if the text has a syntax error.
  var tree: Statement? { try? parsed.get().statement }

  package var hasMarkers: Bool { (try? parsed.get().markers.isEmpty) == false }

  package var isUse: Bool { if case .use? = tree { true } else { false } }

  /// Whether it is a lightweight transaction: a write or batch with an `IF` clause.
  var isConditional: Bool {
    guard case .batch(let batch)? = tree else { return tree?.modification?.isConditional == true }
    return batch.modifications.contains(where: \.isConditional)
  }

  /// The same statement with quoted keyspace names replaced.
  /// - Parameter rename: returns nil to keep a name.
  package func renamingKeyspaces(_ rename: (String) -> String?) -> CQLStatement {
    var (renamed, end) = ([UInt8](), 0)
    for keyspace in (try? parsed.get().quotedKeyspaces) ?? [] {
      guard let name = rename(keyspace.text) else { continue }
      let escaped = name.split(separator: "\"", omittingEmptySubsequences: false)
        .joined(separator: "\"\"")
      renamed += text[end..<keyspace.span.start] + "\"\(escaped)\"".utf8
      end = keyspace.span.end
    }
    return end == 0 ? self : CQLStatement(renamed + text[end...])
  }
}

extension Modification {
  fileprivate var isConditional: Bool {
    switch self {
    case .insert(let insert): insert.isConditional
    case .update(let update): update.condition != .none
    case .delete(let delete): delete.condition != .none
    }
  }
}
