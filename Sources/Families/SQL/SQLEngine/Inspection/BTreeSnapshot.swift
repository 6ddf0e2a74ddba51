import EngineAPI
import SQLSyntax

/// `\view sql.btree [INDEX]`: the pages of an index from the root to the leaves, and the path of
/// the last search or insert.
struct BTreeSnapshot: Snapshot {
  /// Leaves, and pages of an inner level, that are shown beside each other.
  static let leavesShownMax = 5
  static let innerShownMax = 3
  static let separatorsShownMax = 3
  static let entriesShownMax = 10

  /// A page and what of the level below it is shown.
  struct Page: Equatable, Sendable {
    /// Counted level by level from the root, which is 1.
    var number: Int
    /// Of a leaf: the first and the last, or all of a few. Of an inner page: the first of each
    /// child but the first; around the path, where they are many.
    var keys: [String]
    /// Keys of an inner page that are left out before those.
    var omittedKeyCount = 0
    var usedCount: Int
    var isLeaf: Bool
    var isOnPath: Bool
    var children: [Page]
    /// Children left of those that are shown, and right of them.
    var omittedBefore: Int
    var omittedAfter: Int
  }

  /// The last search, insertion or removal.
  struct Touch: Equatable, Sendable {
    var kind: String
    /// The key, or the first that is not below where a search began; nil beyond the last.
    var key: String?
    var pages: [Int]
    var splitCount: Int
  }

  var index: String
  var table: String
  var columns: [String]
  var isUnique: Bool
  var height: Int
  var pageCount: Int
  var entryCount: Int
  /// Of the entries that the leaves have room for: `0 ... 1`.
  var fill: Double
  var fanOut: Int
  var root: Page
  var touch: Touch?
  var growth: Growth
  /// The leaf at the end of the path, or the first leaf.
  var leaf: Leaf
  /// The table and the first key column as a statement names them; no column for an expression.
  var typedTable: String
  var typedColumn: String?

  /// The entries of a leaf around the one that was touched last.
  struct Leaf: Equatable, Sendable {
    struct Entry: Equatable, Sendable {
      var key: String
      var isTouched: Bool
      /// Its row version was replaced, deleted or rolled back, and awaits VACUUM.
      var isDead: Bool
    }

    var number: Int
    var entries: [Entry]
    var omittedBefore: Int
    var omittedAfter: Int
  }

  /// How far a leaf is from being split.
  struct Growth: Equatable, Sendable {
    var leaf: Int
    var usedCount: Int
    /// When it has been split.
    var pageCount: Int
    /// Changes a row of the leaf so many times that the leaf is full, and once more; each time it
    /// gets another entry. Nil if that can't be done without disturbing others.
    var fill: [String]?
  }

  init(_ engine: SQLEngine, _ definition: IndexDefinition) throws(EngineError) {
    let (tree, text) = try engine.pages(of: definition)
    let reader = BTreePages(tree, text)
    index = definition.name
    table = text.relation.name
    columns = text.columns
    isUnique = definition.isUnique
    height = tree.height
    pageCount = reader.pageCount
    entryCount = tree.entryCount
    fanOut = BTreeIndex.fanOut
    fill = Double(tree.entryCount) / Double(max(reader.leafCount, 1) * BTreeIndex.fanOut)
    root = reader.root
    touch = reader.touch
    growth = reader.growth(among: root.leaves, engine)
    leaf = reader.leaf(engine.database)
    typedTable = ProofTable(text.relation, engine).typedName
    typedColumn = definition.keys.first?.attribute.map {
      Deparser.quoted(text.relation.columns[$0].name)
    }
  }
}

extension SQLEngine {
  /// The names of all indexes of users, sorted.
  var indexNames: [String] {
    database.catalog.sorted.compactMap { object in
      guard case .index(let index) = object else { return nil }
      return index.name
    }
  }

  /// The tree of an index, and the formatter of its keys.
  func pages(of definition: IndexDefinition) throws(EngineError) -> (BTreeIndex, IndexKeyText) {
    guard let tree = database.indexes[definition.storage],
      let text = try IndexKeyText(definition, self)
    else {
      throw EngineError("view", .reference, "index '\(definition.name)' has no pages of its own")
    }
    return (tree, text)
  }

  /// The index that a view's argument names.
  func index(named name: String) throws(EngineError) -> IndexDefinition {
    let parts = name.split(separator: ".").map(String.init)
    let named = database.catalog.objects(with: .name(parts.last ?? ""))
    let indexes = named.compactMap(database.catalog.index).filter {
      parts.count < 2 || database.catalog.schemaName($0.schema) == parts[0]
    }
    if let found = indexes.first(where: { isAtPrompt($0.id) }) ?? indexes.first { return found }
    throw EngineError(
      "view", .reference, "there is no index '\(name)'",
      hint: NearestName.hint(name, among: indexNames))
  }
}
