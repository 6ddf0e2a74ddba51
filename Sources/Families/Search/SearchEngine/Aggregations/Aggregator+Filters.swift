import EngineAPI
import Geo

/// Buckets for what queries find.
extension Aggregator {
  /// What a query finds among some documents.
  func found(by query: JSON, in parts: [FoundDocuments]) throws(SearchFault)
    -> [FoundDocuments]
  {
    try parts.map { (part) throws(SearchFault) in
      var part = part
      let matches = try runner.matches(of: query, in: part)
      part.documents = Matches(part.documents).intersection(matches, addsScores: false).documents
      return part
    }
  }

  func filter(_ definition: Definition, _ parts: [FoundDocuments]) throws(SearchFault) -> Result {
    try single("filter", definition, try found(by: definition.options, in: parts))
  }

  func filters(_ definition: Definition, _ parts: [FoundDocuments]) throws(SearchFault) -> Result {
    guard let filters = definition.options["filters"] else {
      throw .parsing("[filters] cannot be empty")
    }
    let isKeyed = filters.isObject
    let queries = isKeyed ? filters.members.map(\.value) : filters.list
    var buckets = try queries.map { (query) throws(SearchFault) -> Bucket in
      let documents = try found(by: query, in: parts)
      return Bucket(members: [], count: documents.documentCount, documents: documents)
    }
    let otherKey = definition.options["other_bucket_key"]?.text
    if otherKey != nil || definition.options["other_bucket"]?.bool == true {
      let rest = try found(by: ["bool": ["must_not": .array(queries)]], in: parts)
      buckets.append(Bucket(members: [], count: rest.documentCount, documents: rest))
    }
    let written = try write(buckets, definition)
    guard isKeyed else { return Result(type: "filters", json: ["buckets": .array(written)]) }
    let names = filters.members.map(\.name) + [otherKey ?? "_other_"]
    return Result(
      type: "filters",
      json: ["buckets": .object(zip(names, written).map { .init($0, $1) })])
  }

  /// Each filter, and each two of them together.
  func adjacency(_ definition: Definition, _ parts: [FoundDocuments]) throws(SearchFault) -> Result
  {
    let separator = definition.options["separator"]?.text ?? "&"
    let filters = (definition.options["filters"]?.members ?? []).sorted { $0.name < $1.name }
    let single = try filters.map { (filter) throws(SearchFault) in
      try found(by: filter.value, in: parts)
    }
    var buckets: [Bucket] = []
    for first in filters.indices {
      for second in first..<filters.count {
        try context.checkBuckets(buckets.count)
        let documents = zip(single[first], single[second]).map { a, b in
          var both = a
          both.documents =
            Matches(a.documents).intersection(Matches(b.documents), addsScores: false).documents
          return both
        }
        guard documents.documentCount > 0 else { continue }
        let key =
          first == second
          ? filters[first].name : filters[first].name + separator + filters[second].name
        buckets.append(
          Bucket(
            members: [.init("key", .string(key))], count: documents.documentCount,
            documents: documents))
      }
    }
    buckets.sort { ($0.members[0].value.text ?? "") < ($1.members[0].value.text ?? "") }
    return Result(
      type: definition.type, json: ["buckets": .array(try write(buckets, definition))])
  }

  func missing(_ definition: Definition, _ parts: [FoundDocuments]) throws(SearchFault) -> Result {
    guard let name = definition.options["field"] else {
      throw .illegalArgument("Required one of fields [field, script], but none were specified. ")
    }
    let query: JSON = ["bool": ["must_not": [["exists": ["field": name]]]]]
    return try single("missing", definition, try found(by: query, in: parts))
  }

  /// All documents, whatever the query finds.
  func global(_ definition: Definition, _ parts: [FoundDocuments]) throws(SearchFault) -> Result {
    try single("global", definition, try allDocuments())
  }

  /// Those of the searched indices, whatever was looked for.
  func allDocuments() throws(SearchFault) -> [FoundDocuments] {
    var all: [FoundDocuments] = []
    for (number, target) in runner.targets.enumerated() {
      for reader in target.readers {
        let roots = try PlanRunner(reader: reader, budget: context.budget).roots(.all(score: 0))
        all.append(
          FoundDocuments(
            target: number, reader: reader, index: target.index, documents: roots.documents))
      }
    }
    return all
  }

  // Objects in documents.

  func nested(_ definition: Definition, _ parts: [FoundDocuments]) throws(SearchFault) -> Result {
    guard let path = definition.options["path"]?.text else {
      throw .parsing("Missing [path] field for nested aggregation [\(definition.name)]")
    }
    let objects = parts.map { part in
      var part = part
      part.documents = part.documents.flatMap { document in
        part.reader.segment.objects(of: document).filter {
          part.reader.segment.nested[$0]?.path == path
        }
      }
      return part
    }
    return try single("nested", definition, objects)
  }

  func reverseNested(_ definition: Definition, _ parts: [FoundDocuments]) throws(SearchFault)
    -> Result
  {
    let roots = parts.map { part in
      var part = part
      part.documents = part.documents.map { part.reader.segment.roots[Int($0)] }.unique
      return part
    }
    return try single("reverse_nested", definition, roots)
  }

  func tiles(_ definition: Definition, _ parts: [FoundDocuments]) throws(SearchFault) -> Result {
    let source = try ValueSource(definition.options, context, kind: definition.type)
    let isHash = definition.type == "geohash_grid"
    let options = definition.options
    let zoom = isHash ? try GeoPoint.geohashLength(options) : try GeoPoint.zoom(options)
    let box = try options["bounds"].map { (json) throws(SearchFault) in try GeoBox(json) }
    let groups = try parts.grouped { (part, groups) throws(SearchFault) in
      try source.forEach(part) { document, key in
        guard case .int(let stored) = key else { return }
        let point = GeoPoint(stored: stored)
        guard box?.contains(point) ?? true else { return }
        if isHash { return groups.add(document, to: point.geohash(length: zoom)) }
        let tile = point.tile(zoom: zoom)
        groups.add(document, to: "\(zoom)/\(tile.x)/\(tile.y)")
      }
    }
    let buckets = groups.map { key, documents in
      Bucket(
        members: [.init("key", .string(key))], count: documents.documentCount, documents: documents)
    }
    .sorted {
      ($1.count, $0.members[0].value.text ?? "") < ($0.count, $1.members[0].value.text ?? "")
    }
    let shown = Array(buckets.prefix(try definition.count("size", 10_000, from: 1)))
    return Result(type: definition.type, json: ["buckets": .array(try write(shown, definition))])
  }
}
