import EngineAPI
import SQLSyntax

/// The facts of a statement, from its syntax tree.
extension SQLSession {
  func facts(of submission: Submission) -> StatementFacts? {
    // A driver sends its statements as text. Its other requests only manage the session.
    guard case .text(let bytes, _) = submission else { return [] }
    let end = CopyExtent.split(bytes.span)?.0 ?? bytes.count
    let text = Array(bytes[..<end])
    let stack = StackMeter(sizeBytes: StatementFacts.stackSizeBytes)
    guard let statements = try? SQLParser.parse(text.span, stack: stack) else { return nil }
    var facts = StatementFacts()
    var hasBody = false
    for statement in statements.map(\.statement) {
      let search = CredentialSearch(session: self, hasCopyData: end < bytes.count)
      guard let hasCredential = search.hasCredential(statement) else { return nil }
      facts.formUnion(effects(of: statement).holdingCredential(if: hasCredential))
      switch statement {
      case .createFunction, .doBlock: hasBody = true
      default: break
      }
    }
    guard SecretWords.firstRange(in: UnsafeRawBufferPointer(bytes)) != nil else { return facts }
    let search = CredentialSearch(session: self, hasCopyData: false)
    return facts.holdingCredential(
      if: search.hasCredential(inText: text, hasBody: hasBody)
        || PasswordField.hasValue(inData: ArraySlice(bytes[end...])))
  }

  /// An INSERT or COPY without a list of columns can fill a password column without naming it.
  func mayHoldCredential(_ text: String) -> Bool {
    if SecretWords.isIn(text) { return true }
    let columns = SQLParser.filledTable(in: text).flatMap { columnNames(of: $0) }
    return columns?.contains { SecretWords.isIn($0) } == true
  }

  /// - Returns: nil if there is no such table.
  func columnNames(of table: QualifiedName) -> [String]? {
    guard case .relation(let relation)? = names.findRelation(table) else { return nil }
    return relation.columns.filter { !$0.isDropped }.map(\.name)
  }

  private func effects(of statement: Statement) -> StatementFacts {
    let nested = statement.commonTables.reduce(StatementFacts()) { $0.union(effects(of: $1)) }
    switch statement {
    case .query(let query):
      guard case .select(let core) = query.body, core.into != nil else { return nested }
      return nested.union(.addsData)
    case .insert, .update: return nested.union(.addsData)
    case .delete: return nested.union(.destroysData)
    case .merge, .call, .doBlock: return .unknown
    case .copy(let copy):
      if case .statement(let source) = copy.source { return effects(of: source) }
      return copy.direction == .from ? .addsData : []
    case .createTable, .createTableAs, .createView, .createIndex, .createSequence, .createSchema,
      .createType, .createDomain, .createFunction, .createTrigger, .createRule, .createExtension,
      .createRole, .createDatabase, .createStatistics, .refresh:
      return .addsData
    case .truncate, .discard: return .destroysData
    case .drop, .dropOwned, .rename, .setSchema: return .dropsObject
    case .alterTable(let alter):
      let drops = alter.actions.contains { if case .dropColumn = $0 { true } else { false } }
      return drops ? .dropsObject : []
    case .explain(let explain):
      let runs = explain.options.contains { $0.name.text == "analyze" }
      return runs ? effects(of: explain.statement) : []
    case .execute(let execute):
      return prepared[execute.name.text].map { effects(of: $0.statement) } ?? .unknown
    default: return []
    }
  }
}

extension Statement {
  /// The statements of its WITH clause.
  var commonTables: [Statement] {
    let with: WithClause? =
      switch self {
      case .query(let query): query.with
      case .insert(let insert): insert.with
      case .update(let update): update.with
      case .delete(let delete): delete.with
      case .merge(let merge): merge.with
      default: nil
      }
    return with?.items.map(\.statement) ?? []
  }
}
