import EngineAPI

/// Buckets for the values that there are.
extension BucketKey {
  func isIn(partition: Int, of count: Int) -> Bool {
    let hash: Int
    switch self {
    case .int(let value): hash = Int(truncatingIfNeeded: StableHash.hash(UInt64(bitPattern: value)))
    case .double(let value): hash = Int(truncatingIfNeeded: StableHash.hash(value.bitPattern))
    case .term(let bytes): hash = Int(Murmur3.hash(bytes, seed: 31))
    }
    let remainder = hash % count
    return (remainder < 0 ? remainder + count : remainder) == partition
  }
}

extension Aggregator {
  /// Which values count: names, a pattern, or a part of all.
  struct Selection {
    private typealias Test = (BucketKey) throws(SearchFault) -> Bool

    private let include: Test?
    private let exclude: Test?

    init(_ definition: Definition, _ field: Field?, _ budget: StatementBudget) throws(SearchFault) {
      include = try Self.test(definition.options["include"], definition, field, budget)
      exclude = try Self.test(definition.options["exclude"], definition, field, budget)
    }

    private static func test(
      _ json: JSON?, _ definition: Definition, _ field: Field?, _ budget: StatementBudget
    )
      throws(SearchFault) -> Test?
    {
      guard let json else { return nil }
      if json.isObject {
        guard json["partition"] != nil, json["num_partitions"] != nil else {
          throw .parsing("Missing [partition] parameter for partition-based include")
        }
        let part = try json.count("partition", 0)
        let count = try json.count("num_partitions", 1, from: 1)
        return { $0.isIn(partition: part, of: count) }
      }
      if case .array(let values) = json {
        var keys: Set<BucketKey> = []
        for value in values {
          let key = try field.map { (field) throws(SearchFault) in
            try ValueSource.key(of: value, field)
          }
          keys.insert(key ?? .term(Array((value.text ?? "").utf8)))
        }
        return { [keys] in keys.contains($0) }
      }
      guard field == nil || field?.type.isKeyword == true || field?.type.isText == true else {
        throw .illegalArgument(
          "Aggregation [\(definition.name)] cannot support regular expression style "
            + "include/exclude settings as they can only be applied to string fields. Use an array "
            + "of values for include/exclude clauses")
      }
      let expression = try Pattern(term: json.text ?? "")
      return { (key) throws(SearchFault) in
        if case .term(let bytes) = key { try expression.hasMatch(in: bytes, budget) } else { false }
      }
    }

    func accepts(_ key: BucketKey) throws(SearchFault) -> Bool {
      if try include?(key) == false { return false }
      return try exclude?(key) != true
    }
  }

  /// The name that clients know buckets of a type by.
  static func typeName(_ field: Field?, _ kind: String) -> String {
    let letter = field.map { $0.type.isFloating ? "d" : $0.type.isNumeric ? "l" : "s" }
    switch kind {
    case "significant_terms", "significant_text": return letter == "l" ? "siglterms" : "sigsterms"
    case "rare_terms": return (letter ?? "um") + "rareterms"
    default: return (letter ?? "s") + "terms"
    }
  }

  /// - Returns: which documents have which value, and how often it is there.
  func counted(
    _ source: ValueSource, _ found: [FoundDocuments], _ selection: Selection
  ) throws(SearchFault) -> [BucketKey: Int] {
    var counts: [BucketKey: Int] = [:]
    for part in found {
      if let quick = try countedByOrdinal(source, part) {
        for (key, count) in quick { counts[key, default: 0] += count }
        continue
      }
      var last: (document: UInt32, keys: Set<BucketKey>) = (.max, [])
      try source.forEach(part) { document, key in
        if document != last.document { last = (document, []) }
        if last.keys.insert(key).inserted { counts[key, default: 0] += 1 }
      }
    }
    for key in counts.keys where try !selection.accepts(key) { counts[key] = nil }
    return counts
  }

  /// Terms of a field are counted by their ranks, and written out once.
  private func countedByOrdinal(_ source: ValueSource, _ part: FoundDocuments) throws(SearchFault)
    -> [(BucketKey, Int)]?
  {
    guard source.isPlainField, let field = try source.field(in: part.index),
      let index = part.reader.segment.fields[field.name], let ordinals = index.ordinals,
      index.numbers == nil, index.terms.count < 1 << 24
    else { return nil }
    // Neighbours often have the same term: they are counted side by side, so that none waits for
    // the one before.
    let count = index.terms.count
    var counts = [UInt32](repeating: 0, count: count * 4)
    counts.withUnsafeMutableBufferPointer { counts in
      var lane = 0
      ordinals.forEach(of: part.documents) { ordinal in
        counts[lane + Int(ordinal)] += 1
        lane = lane == 3 * count ? 0 : lane + count
      }
    }
    return (0..<count).compactMap { term in
      let sum = (0..<4).reduce(0) { $0 + Int(counts[$1 * count + term]) }
      return sum > 0 ? (.term(Array(index.terms[term])), sum) : nil
    }
  }

  /// The documents of some values.
  func documents(
    of keys: Set<BucketKey>, _ source: ValueSource, _ found: [FoundDocuments]
  ) throws(SearchFault) -> [BucketKey: [FoundDocuments]] {
    try found.grouped { (part, groups) throws(SearchFault) in
      try source.forEach(part) { document, key in
        if keys.contains(key) { groups.add(document, to: key) }
      }
    }
  }

  func field(_ source: ValueSource, _ found: [FoundDocuments]) throws(SearchFault) -> Field? {
    for part in found { if let field = try source.field(in: part.index) { return field } }
    for target in runner.targets {
      if let field = try source.field(in: target.index) { return field }
    }
    return nil
  }

  func terms(_ definition: Definition, _ found: [FoundDocuments]) throws(SearchFault) -> Result {
    if definition.options["field"]?.text == "_index" { return try indices(definition, found) }
    let source = try ValueSource(definition.options, context, kind: definition.type)
    let field = try field(source, found)
    let selection = try Selection(definition, field, runner.context.budget)
    var counts = try counted(source, found, selection)
    let isRare = definition.type == "rare_terms"
    let least = try definition.count("min_doc_count", 1)
    if isRare {
      let most = try definition.count("max_doc_count", 1)
      counts = counts.filter { $0.value <= most }
    } else {
      if least == 0 { try addUnfound(to: &counts, field, selection) }
      counts = counts.filter { $0.value >= least }
    }
    let size = isRare ? Int.max : try definition.count("size", 10, from: 1)
    let order = Self.order(definition.options["order"], isRare: isRare)
    let needsAll = order.contains { !["_count", "_key", "_term"].contains($0.path) }
    var keys = Self.sorted(counts, by: order)
    let total = counts.values.reduce(0, +)
    if !needsAll { keys = Array(keys.prefix(size)) }
    let documents =
      definition.inner == nil ? [:] : try self.documents(of: Set(keys), source, found)
    let format = try definition.options["format"]?.text.map { (text) throws(SearchFault) in
      try DateFormat(text)
    }
    let buckets = keys.map { key in
      Bucket(
        members: ValueSource.members(key, field, format: format), count: counts[key] ?? 0,
        documents: documents[key] ?? [])
    }
    var written = try write(buckets, definition)
    if needsAll {
      written = Array(Self.sorted(written, by: order).prefix(size))
    }
    let shown = written.reduce(0) { $0 + ($1["doc_count"]?.int ?? 0) }
    var members: [JSON.Member] = []
    if !isRare {
      members = [
        .init("doc_count_error_upper_bound", 0), .init("sum_other_doc_count", .int(total - shown)),
      ]
    }
    members.append(.init("buckets", .array(written)))
    return Result(type: Self.typeName(field, definition.type), json: .object(members))
  }

  /// Values that no found document has, where buckets without any are wanted.
  private func addUnfound(
    to counts: inout [BucketKey: Int], _ field: Field?, _ selection: Selection
  ) throws(SearchFault) {
    guard let field else { return }
    for target in runner.targets {
      for reader in target.readers {
        guard let index = reader.segment.fields[field.name] else { continue }
        let keys: [BucketKey] =
          index.numbers.map { $0.values.map { ValueSource.key($0, field) } }
          ?? (0..<index.terms.count).map { .term(Array(index.terms[$0])) }
        for key in keys where counts[key] == nil {
          if try selection.accepts(key) { counts[key] = 0 }
        }
      }
    }
  }

  private func indices(_ definition: Definition, _ found: [FoundDocuments]) throws(SearchFault)
    -> Result
  {
    var buckets: [Bucket] = []
    for (number, target) in runner.targets.enumerated() {
      let own = found.filter { $0.target == number }
      let least = try definition.count("min_doc_count", 1)
      guard own.documentCount >= least else { continue }
      buckets.append(
        Bucket(
          members: [.init("key", .string(target.index.name))], count: own.documentCount,
          documents: own))
    }
    buckets.sort { $0.count > $1.count }
    return Result(
      type: "sterms",
      json: [
        "doc_count_error_upper_bound": 0, "sum_other_doc_count": 0,
        "buckets": .array(try write(buckets, definition)),
      ])
  }

  // Orders.

  struct Order {
    var path: String
    var isDescending: Bool
  }

  static func order(_ json: JSON?, isRare: Bool = false) -> [Order] {
    var orders = (json?.list ?? []).flatMap(\.members).map {
      Order(path: $0.name, isDescending: $0.value.text?.lowercased() == "desc")
    }
    if orders.isEmpty { orders = [Order(path: "_count", isDescending: !isRare)] }
    if !orders.contains(where: { $0.path == "_key" || $0.path == "_term" }) {
      orders.append(Order(path: "_key", isDescending: false))
    }
    return orders
  }

  private static func sorted(_ counts: [BucketKey: Int], by order: [Order]) -> [BucketKey] {
    counts.keys.sorted { a, b in
      for part in order {
        if part.path == "_count", counts[a] != counts[b] {
          return ((counts[a] ?? 0) < (counts[b] ?? 0)) != part.isDescending
        }
        if part.path == "_key" || part.path == "_term", a != b {
          return BucketKey.precedes(a, b) != part.isDescending
        }
      }
      return BucketKey.precedes(a, b)
    }
  }

  /// By what was computed inside of them. They come in the order of their keys or counts.
  private static func sorted(_ buckets: [JSON], by order: [Order]) -> [JSON] {
    let places = buckets.indices.sorted { a, b in
      for part in order where part.path != "_key" && part.path != "_term" {
        let path = part.path == "_count" ? "doc_count" : part.path
        let (x, y) = (
          PipelineAggregations.value(path, in: buckets[a]) ?? -.infinity,
          PipelineAggregations.value(path, in: buckets[b]) ?? -.infinity
        )
        if x != y { return (x < y) != part.isDescending }
      }
      return a < b
    }
    return places.map { buckets[$0] }
  }
}
