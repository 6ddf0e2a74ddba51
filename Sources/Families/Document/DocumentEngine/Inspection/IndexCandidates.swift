import EngineAPI

/// Derives the indexes that might speed up a command: for its query, for each branch of an `$or`,
/// and for the collections that it joins. Compound keys follow MongoDB's rule: equality, sort,
/// range.
struct IndexCandidates {
  private static let countMax = 16
  /// The cost of a build, for each document and field.
  private static let keyNanoseconds = 500

  /// The collection and the specification of each candidate.
  private(set) var indexes: [(collection: Collection, keys: BSONDocument)] = []
  private(set) var all: [IndexCandidate] = []
  private let collation: BSONValue?

  init(_ trace: CommandTrace, _ catalog: Catalog) {
    collation = trace.request?.document["collation"]
    if !trace.isHinted, !trace.isNaturalOrder, let filter = trace.parsedFilter,
      let collection = Namespace(text: trace.namespace).flatMap(catalog.collection)
    {
      add(filter.conjuncts, sort: trace.sort, on: collection)
    }
    for join in trace.reads?.joined ?? [] {
      guard let collection = catalog.collection(join.namespace) else { continue }
      if let field = join.field, join.isScanned { add([(field, 1)], on: collection) }
      if let (filter, sort) = join.query { add(filter.conjuncts, sort: sort, on: collection) }
    }
  }

  private mutating func add(_ conjuncts: [Filter], sort: BSONDocument, on collection: Collection) {
    var (equal, ranges) = ([(String, BSONValue)](), [(String, BSONValue)]())
    for term in QueryTerm.all(in: conjuncts) {
      switch term.filter {
      case .path(_, .compare(.equal, _)), .path(_, .oneOf): equal.append((term.path, 1))
      case .path(_, .elementMatches), .path(_, .within), .path(_, .intersects): break
      default: ranges.append((term.path, 1))
      }
    }
    for bound in Filter.and(conjuncts).expressionBounds {
      guard let path = bound.path, let comparison = bound.indexComparison else { continue }
      if comparison == .equal { equal.append((path, 1)) } else { ranges.append((path, 1)) }
    }
    let order = sort.filter { $0.value.integer != nil }.map { ($0.name, $0.value) }
    if !order.isEmpty { add(equal + order, on: collection) }
    for field in equal + ranges { add([field], on: collection) }
    add(equal, on: collection)
    for range in ranges.prefix(2) {
      add(equal + [range], on: collection)
      add(equal + order + [range], on: collection)
    }
    for case .or(let branches) in conjuncts {
      for branch in branches { add(branch.conjuncts, sort: [:], on: collection) }
    }
  }

  private mutating func add(_ fields: [(String, BSONValue)], on collection: Collection) {
    var seen: Set<String> = []
    let keys = BSONDocument(fields.filter { seen.insert($0.0).inserted })
    guard !keys.isEmpty, all.count < Self.countMax, !collection.isView else { return }
    let list = keys.map { "\(Self.key($0.name)): \($0.value.integer ?? 1)" }.joined(separator: ", ")
    let name = collection.namespace.collection
    let summary = "\(name) {\(list)}"
    guard !all.contains(where: { $0.summary == summary }) else { return }
    let isPlain = Self.key(name) == name && !name.hasPrefix("_")
    let receiver = isPlain ? name : "getCollection(\(JSON.string(name).serialized()))"
    let options = collation.map { ", {collation: \(ShellText.line($0, lengthMax: 400))}" } ?? ""
    indexes.append((collection, keys))
    all.append(
      IndexCandidate(
        ["db.\(receiver).createIndex({\(list)}\(options))"], summary: summary,
        buildMicroseconds: collection.records.count * seen.count * Self.keyNanoseconds / 1000))
  }

  private static func key(_ name: String) -> String {
    let isWord = name.utf8.allSatisfy(ASCII.isWord) && name.utf8.first.map(ASCII.isDigit) == false
    return isWord ? name : JSON.string(name).serialized()
  }
}
