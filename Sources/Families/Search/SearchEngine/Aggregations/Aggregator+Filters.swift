import EngineAPI

/// Buckets for the documents that match queries.
extension Aggregator {
  /// The documents among `parts` that match a query.
  func matchingDocuments(by query: JSON, in parts: [FoundDocuments]) throws(SearchError)
    -> [FoundDocuments]
  {
    try parts.map { (part) throws(SearchError) in
      var part = part
      let matches = try runner.matches(of: query, in: part)
      part.documents = Matches(part.documents).intersection(matches, addsScores: false).documents
      return part
    }
  }

  func filter(_ definition: Definition) throws(SearchError) -> Computation {
    try runner.prepare(definition.options)
    return { (parts) throws(SearchError) in
      try singleBucketResult(matchingDocuments(by: definition.options, in: parts), definition)
    }
  }

  /// Reads `filters`. Named ones are sorted by name, and those in an array have empty names.
  private func queries(_ options: Options) throws(SearchError) -> [JSON.Member] {
    let json = options.json("filters") ?? .null
    let queries =
      json.isObject ? json.members.sorted { $0.name < $1.name } : json.list.map { .init("", $0) }
    guard !queries.isEmpty else { throw .illegalArgument("[filters] cannot be empty.") }
    for query in queries { try runner.prepare(query.value) }
    return queries
  }

  func filters(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation {
    var queries = try queries(options)
    let isKeyed = options.json("filters")?.isObject ?? false
    if !isKeyed { for index in queries.indices { queries[index].name = String(index) } }
    let otherKey = try options.text("other_bucket_key")
    if try options.flag("other_bucket") ?? (otherKey != nil) {
      let rest: JSON = ["bool": ["must_not": .array(queries.map(\.value))]]
      queries.append(.init(otherKey ?? "_other_", rest))
    }
    return { [queries] (parts) throws(SearchError) in
      let buckets = try queries.map { (query) throws(SearchError) in
        Bucket(
          name: query.name, showsKey: false,
          documents: try matchingDocuments(by: query.value, in: parts))
      }
      return try multiBucketResult(buckets, definition, isKeyed: isKeyed)
    }
  }

  /// A bucket for each filter and for each pair of filters, unless it is empty.
  func adjacency(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation {
    let separator = try options.text("separator") ?? "&"
    _ = try options.object("filters")
    let filters = try queries(options)
    for target in runner.targets {
      let limit = target.index.settings.int("index.max_adjacency_matrix_filters", 100)
      guard filters.count <= limit else {
        throw .illegalArgument(
          "Number of filters is too large, must be less than or equal to: [\(limit)] but was "
            + "[\(filters.count)].This limit can be set by changing the "
            + "[index.max_adjacency_matrix_filters] index level setting.")
      }
    }
    return { (parts) throws(SearchError) in
      var buckets: [Bucket] = []
      for (index, first) in filters.enumerated() {
        let own = try matchingDocuments(by: first.value, in: parts)
        guard own.documentCount > 0 else { continue }
        buckets.append(Bucket(name: first.name, documents: own))
        for second in filters[(index + 1)...] {
          try context.checkBuckets(buckets.count)
          let both = try matchingDocuments(by: second.value, in: own)
          guard both.documentCount > 0 else { continue }
          buckets.append(Bucket(name: first.name + separator + second.name, documents: both))
        }
      }
      return try multiBucketResult(buckets.sorted { $0.name < $1.name }, definition)
    }
  }

  func missing(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation {
    let source = try ValueSource(options, ValueSource.Kind.allCases, for: definition.type, self)
    return { (parts) throws(SearchError) in
      let without = try parts.map { (part) throws(SearchError) in
        var (part, present) = (part, Set<UInt32>())
        if source.missing == nil, let column = try source.ordinals(in: part) {
          part.documents = column.filter(part.documents, in: 0..<0, includesMissing: true)
          return part
        }
        try source.forEach(part) { document, _ in present.insert(document) }
        part.documents.removeAll(where: present.contains)
        return part
      }
      return try singleBucketResult(without, definition)
    }
  }

  func global(_ definition: Definition, _: Options) throws(SearchError) -> Computation {
    if let parent = definition.ancestors.last {
      throw .aggregation(
        "Aggregation [\(parent.name)] cannot have a global sub-aggregation [\(definition.name)]. "
          + "Global aggregations can only be defined as top level aggregations")
    }
    return { (_) throws(SearchError) in try singleBucketResult(reachableDocuments(), definition) }
  }

  /// The documents that the aliases and the routing of the request select, regardless of the query.
  private func reachableDocuments() throws(SearchError) -> [FoundDocuments] {
    try allDocuments().map { (all) throws(SearchError) in
      var part = all
      let (target, segment) = (runner.targets[all.target], all.reader.segment)
      if let plan = target.aliasPlan {
        part.documents = try PlanRunner(reader: all.reader, budget: context.budget).roots(plan)
          .documents
      }
      if let shards = target.shards {
        part.documents.removeAll { !shards.contains(target.shard(of: $0, in: segment)) }
      }
      return part
    }
  }

  /// The documents of the searched indices, regardless of the query.
  func allDocuments() throws(SearchError) -> [FoundDocuments] {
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

  /// All documents of the searched indices, including their nested objects.
  func allObjects() throws(SearchError) -> [FoundDocuments] {
    try allDocuments().map { part in
      var part = part
      let segment = part.reader.segment
      if !segment.nested.isEmpty { part.documents = part.documents.flatMap(segment.objects) }
      return part
    }
  }
}
