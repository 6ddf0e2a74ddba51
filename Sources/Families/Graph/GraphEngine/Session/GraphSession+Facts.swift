import EngineAPI

/// The facts of a statement, from its syntax tree.
extension GraphSession {
  func facts(of submission: Submission) -> StatementFacts? {
    switch submission {
    case .text(let bytes, _):
      var text = Array(bytes)
      _ = StatementFiles(takenFrom: &text)
      let facts = ShellCommand(text) == nil ? Self.facts(ofQuery: text) : []
      return facts?.holdingCredential(if: PasswordField.hasValue(in: text, lexer: Self.words))
    case .words(let words): return words.first.flatMap(Self.facts)
    case .request(let request):
      return (request as? CypherRequest).flatMap { Self.facts(ofQuery: $0.query) }
    }
  }

  /// Unlike the highlighted tokens, these include the names of properties.
  private static func words(in text: String) -> [Token] {
    CypherLexer.tokensSoFar(of: Array(text.utf8)).compactMap { token in
      switch token.kind {
      case .text: Token(token.start..<token.end, .string)
      case .name, .quotedName: Token(token.start..<token.end, .identifier)
      default: nil
      }
    }
  }

  private static func facts(ofQuery text: [UInt8]) -> StatementFacts? {
    guard var parser = try? CypherParser(text, StackMeter(sizeBytes: StatementFacts.stackSizeBytes))
    else { return nil }
    switch try? parser.statement() {
    case nil: return nil
    case .query(_, .explain)?, .schema(_, .explain)?, .begin?, .commit?: return []
    case .rollBack?: return .destroysData
    case .query(let query, _)?: return query.facts
    case .schema(let command, _)?:
      return [.dropIndex, .dropConstraint].contains(command.action) ? .dropsObject : .addsData
    }
  }
}

extension Query {
  fileprivate var facts: StatementFacts { StatementFacts(parts.flatMap(\.clauses)) }
}

extension StatementFacts {
  fileprivate init(_ clauses: [Clause]) {
    self = []
    for clause in clauses {
      switch clause {
      case .create, .merge, .set: formUnion(.addsData)
      case .remove: formUnion(.destroysData)
      case .delete(_, let isDetaching): formUnion(isDetaching ? .dropsObject : .destroysData)
      case .forEach(_, _, let body): formUnion(StatementFacts(body))
      case .subquery(let call): formUnion(call.query.facts)
      case .call: if clause.isWriting { formUnion(.unknown) }
      case .match, .unwind, .project, .loadCSV: break
      }
    }
  }
}
