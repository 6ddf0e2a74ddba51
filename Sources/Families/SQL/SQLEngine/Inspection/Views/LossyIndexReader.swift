import EngineAPI

/// Gives a view access to a GIN or BRIN index and to the rows of its table.
struct LossyIndexReader<Index: LossyIndex> {
  private static var lengthMax: Int { 28 }

  let index: Index
  let relation: Relation
  let heap: Heap
  let columns: [String]
  private let keys: IndexKeys
  private let session: SQLSession

  init(_ engine: SQLEngine, _ definition: IndexDefinition, method: String) throws(EngineError) {
    guard definition.isLossy, definition.method == method else {
      throw definition.wrongView("a \(method.uppercased()) index")
    }
    guard let index = engine.database.indexes[definition.storage]?.lossy as? Index,
      let text = try IndexKeyText(definition, engine), !text.relation.isPartitioned,
      let heap = engine.database.heaps[text.relation.heap]
    else {
      throw EngineError("view", .reference, "index '\(definition.name)' has no pages of its own")
    }
    self.index = index
    self.heap = heap
    relation = text.relation
    columns = text.columns
    session = SQLSession(name: "view", number: 0, engine: engine)
    keys = try IndexKeys(definition, relation, session)
  }

  /// A row version's value for each key of the index; nil if they cannot be computed.
  func values(of version: Int) -> [SQLValue]? {
    try? keys.key(of: heap.row(version), session.plainContext())
  }

  /// A value that is not NULL, truncated for display.
  func text(_ value: SQLValue, _ type: SQLType) -> String {
    var evaluation = session.evaluation
    let bytes = (try? TextForm.printed(value, as: type, &evaluation)) ?? Array("…".utf8)
    let text = String(decoding: bytes, as: UTF8.self)
    return text.count > Self.lengthMax ? text.prefix(Self.lengthMax - 1) + "…" : text
  }
}

extension IndexDefinition {
  /// The error of a view that shows another kind of index.
  func wrongView(_ kind: String) -> EngineError {
    EngineError(
      "view", .usage, "'\(name)' is not \(kind)",
      hint: "\\view sql.\(isLossy ? method : "btree") \(name)")
  }
}

extension SQLEngine {
  /// The GIN or BRIN indexes that store entries, oldest first.
  func lossyIndexes(method: String) -> [IndexDefinition] {
    database.catalog.userRelations.filter { !$0.isPartitioned }.flatMap(\.indexes).sorted()
      .compactMap(database.catalog.index).filter { $0.isLossy && $0.method == method }
  }

  /// The view of the named index, or by default of the newest one of its method.
  func lossyIndexView(method: String, _ name: String?) throws(EngineError) -> any ViewModel {
    var found = lossyIndexes(method: method).last
    if let name { found = try index(named: name) }
    guard let found else {
      return NoTableViewModel(view: method, table: lastWrittenTable?.name)
    }
    if method == "gin" { return try GINViewModel(self, found) }
    return try BRINViewModel(self, found)
  }
}
