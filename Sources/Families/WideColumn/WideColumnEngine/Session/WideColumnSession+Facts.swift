import EngineAPI

/// The facts of a statement, from its syntax tree.
extension WideColumnSession {
  func facts(of submission: Submission) -> StatementFacts? {
    switch submission {
    case .text(let bytes, _): Self.facts(ofText: bytes)
    case .words(let words): (try? CQLRequest(storedWords: words)).flatMap(Self.facts)
    case .request(let request): (request as? CQLRequest).flatMap(Self.facts)
    }
  }

  private static func facts(of request: CQLRequest) -> StatementFacts? {
    switch request.kind {
    case .preparation, .registration: []
    case .prompt: request.text.withUnsafeBufferPointer { facts(ofText: $0) }
    case .statement: request.statement?.tree?.facts
    case .batch: request.parts.reduce([]) { $0?.union($1.statement.tree?.facts ?? .unknown) }
    }
  }

  private static func facts(ofText bytes: UnsafeBufferPointer<UInt8>) -> StatementFacts? {
    if let copy = try? CopyStatement(bytes.span) {
      let isSecret = copy.columns?.contains { PasswordField.isName($0.text.utf8) } == true
      let facts: StatementFacts = copy.isExport ? [] : .addsData
      return facts.holdingCredential(if: isSecret && !copy.data.isEmpty)
    }
    let text = Array(bytes)
    return (try? CQLParser(text).parsedAtPrompt())?.statement.facts
      .holdingCredential(if: PasswordField.hasValue(in: text, lexer: CQLHighlighter.tokens))
  }
}

extension Statement {
  fileprivate var facts: StatementFacts {
    switch self {
    case .insert(let insert): return insert.facts
    case .delete, .truncate: return .destroysData
    case .batch(let batch):
      return batch.modifications.reduce([]) { facts, modification in
        switch modification {
        case .insert(let insert): facts.union(insert.facts)
        case .update: facts.union(.addsData)
        case .delete: facts.union(.destroysData)
        }
      }
    case .update, .createKeyspace, .createTable, .createType, .createIndex, .createView,
      .createFunction:
      return .addsData
    case .drop: return .dropsObject
    case .alterTable(let alteration):
      switch alteration.change {
      case .drop, .rename: return .dropsObject
      default: return []
      }
    case .shell(.unsupported("LOGIN")): return .holdsCredential
    default: return []
    }
  }
}

extension InsertStatement {
  fileprivate var facts: StatementFacts {
    guard case .values(let columns, let terms) = source else { return .addsData }
    let storesPassword = zip(columns, terms).contains { column, term in
      switch term.kind {
      case .null, .marker: false
      default: PasswordField.isName(column.text.utf8)
      }
    }
    return StatementFacts.addsData.holdingCredential(if: storesPassword)
  }
}
