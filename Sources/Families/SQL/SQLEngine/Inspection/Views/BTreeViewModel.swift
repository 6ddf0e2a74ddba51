import EngineAPI
import SQLSyntax

/// `\view sql.btree [INDEX]`: the pages of an index from the root to the leaves, and the path of
/// the last search or insert.
struct BTreeViewModel: ViewModel {
  /// The maximum numbers of pages, separators, and entries shown side by side.
  static let leavesShownMax = 5
  static let innerShownMax = 3
  static let separatorsShownMax = 3
  static let entriesShownMax = 10

  /// An index page and the children that are shown below it.
  struct Page: Equatable, Sendable {
    /// The page number, assigned level by level starting with 1 at the root.
    var number: Int
    /// The keys to show. For a leaf: the first and last, or all if there are few. For an inner
    /// page: the separator keys, limited to those near the path if there are many.
    var keys: [String]
    /// The number of an inner page's keys omitted before `keys`.
    var omittedKeyCount = 0
    var usedCount: Int
    var isLeaf: Bool
    var isOnPath: Bool
    var children: [Page]
    /// The numbers of children omitted to the left and right of those shown.
    var omittedBefore: Int
    var omittedAfter: Int
  }

  /// The last search, insertion or removal.
  struct Touch: Equatable, Sendable {
    static let hotUpdate: String = "hotUpdate"

    var kind: String
    /// The affected key, or for a search the first key at or after its start. Nil past the last
    /// key.
    var key: String?
    var pages: [Int]
    var splitCount: Int
  }

  var index: String
  var table: String
  var columns: [String]
  /// The keys with their directions, and the INCLUDE columns. Nil if all keys are ascending and
  /// nothing is included.
  var layout: String?
  var isUnique: Bool
  var height: Int
  var pageCount: Int
  /// The number of pages in `pg_relation_size`, with the metapage; nil if it is not known.
  var modeledPageCount: Int?
  /// This and ``fill`` are nil if too many pages would have to be read.
  var entryCount: Int?
  /// The fraction of leaf capacity in use, in `0 ... 1`.
  var fill: Double?
  var fanOut: Int
  var root: Page
  var touch: Touch?
  var growth: Growth
  /// The leaf at the end of the path, or the first leaf.
  var leaf: Leaf
  /// The table and first key column as written in SQL. The column is nil for an expression index.
  var typedTable: String
  var typedColumn: String?

  /// The leaf entries around the most recently accessed one.
  struct Leaf: Equatable, Sendable {
    struct Entry: Equatable, Sendable {
      var key: String
      var isTouched: Bool
      /// No snapshot can see its row version, so VACUUM may remove it.
      var isDead: Bool
    }

    var number: Int
    var entries: [Entry]
    var omittedBefore: Int
    var omittedAfter: Int
  }

  /// How close a leaf is to splitting.
  struct Growth: Equatable, Sendable {
    var leaf: Int
    var usedCount: Int
    /// The further slots that Loupe's own tree uses for the versions of HOT chains.
    var heapOnlyCount: Int = 0
    /// The index's page count after the split.
    var pageCount: Int
    /// Statements that update one row until its new index entries split the leaf. Nil if they would
    /// disturb other sessions.
    var fill: [String]?
  }

  init(_ engine: SQLEngine, _ definition: IndexDefinition) throws(EngineError) {
    let (tree, text) = try engine.pages(of: definition)
    let reader = BTreePages(tree, text, engine)
    index = definition.name
    table = text.relation.name
    columns = text.columns
    layout = text.layout
    isUnique = definition.isUnique
    height = tree.height
    pageCount = reader.pageCount
    // A standby's model catches up only when a function reads it.
    modeledPageCount = tree.pages.flatMap {
      $0.isStale && engine.isStandby ? nil : $0.structure.pageCount
    }
    let count: Int? = reader.entryCount
    entryCount = count
    fanOut = tree.capacity.entries
    fill = count.map { Double($0) / Double(max(reader.leafCount, 1) * tree.capacity.entries) }
    root = reader.root
    touch = reader.touch
    growth = reader.growth(among: root.leaves)
    leaf = reader.leaf
    typedTable = ProofTable(text.relation, engine).typedName
    typedColumn = definition.keys.first?.attribute.map {
      Deparser.quoted(text.relation.columns[$0].name)
    }
  }
}

extension SQLEngine {
  /// The names of all user-defined indexes, sorted.
  var indexNames: [String] {
    database.catalog.sorted.compactMap { object in
      guard case .index(let index) = object else { return nil }
      return index.name
    }
  }

  /// The tree of an index, and the formatter of its keys.
  func pages(of definition: IndexDefinition) throws(EngineError) -> (BTreeIndex, IndexKeyText) {
    guard !definition.isLossy else { throw definition.wrongView("a B+tree") }
    guard let tree = database.indexes[definition.storage],
      let text = try IndexKeyText(definition, self)
    else {
      throw EngineError("view", .reference, "index '\(definition.name)' has no pages of its own")
    }
    return (tree, text)
  }

  /// Resolves the index name passed to a `\view` command.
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
