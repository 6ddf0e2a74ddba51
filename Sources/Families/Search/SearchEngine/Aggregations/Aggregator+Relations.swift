import EngineAPI

/// Aggregations that move to related documents: nested objects, parents and children.
extension Aggregator {
  /// - Throws: if the path is that of an object that is not nested.
  private func checkNested(_ path: String, _ type: String) throws(SearchError) {
    for target in runner.targets where target.index.mapping.objects[path]?.isNested == false {
      throw .aggregation("[\(type)] nested path [\(path)] is not nested")
    }
  }

  func nested(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation {
    guard let path = try options.text("path") else {
      throw .parsing("Missing [path] field for nested aggregation [\(definition.name)]")
    }
    try checkNested(path, definition.type)
    return { (parts) throws(SearchError) in
      let objects = parts.map { part in
        var part = part
        part.documents = part.documents.flatMap { Self.objects(path, in: $0, part.reader.segment) }
        return part
      }
      return try singleBucketResult(objects, definition)
    }
  }

  /// The objects of a path inside a document or another object, which are stored just before it.
  private static func objects(_ path: String, in parent: UInt32, _ segment: Segment) -> [UInt32] {
    let prefix = segment.nested[parent].map { $0.path + "." } ?? ""
    var first = parent
    while first > 0, segment.nested[first - 1]?.path.hasPrefix(prefix) == true { first -= 1 }
    return (first..<parent).filter { segment.nested[$0]?.path == path }
  }

  func reverseNested(_ definition: Definition, _ options: Options) throws(SearchError)
    -> Computation
  {
    let path = try options.text("path").flatMap { $0.isEmpty ? nil : $0 }
    guard definition.ancestors.contains(where: { $0.type == "nested" }) else {
      throw .illegalArgument(
        "Reverse nested aggregation [\(definition.name)] can only be used inside a [nested] "
          + "aggregation")
    }
    if let path { try checkNested(path, definition.type) }
    return { (parts) throws(SearchError) in
      let parents = parts.map { part in
        var part = part
        let segment = part.reader.segment
        part.documents =
          part.documents.compactMap {
            segment.nested[$0]?.path == path ? $0 : segment.parent(of: $0, in: path)
          }.unique
        return part
      }
      return try singleBucketResult(parents, definition)
    }
  }

  /// The `children` and `parent` aggregations. For both, `type` is the name of the child relation.
  func join(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation {
    guard let child = try options.text("type") else {
      throw .parsing(
        "Missing [child_type] field for \(definition.type) aggregation [\(definition.name)]")
    }
    let relations = runner.targets.lazy.flatMap(\.index.mapping.fields.values)
      .first { $0.type == .join }.map(JoinRelations.init)
    guard let relations, let parent = relations.parent(of: child) else {
      return { (_) throws(SearchError) in try singleBucketResult([], definition) }
    }
    let ids = try Options.read(
      ["field": .string(relations.keyField(of: parent))], of: .object(definition.type)
    ) { (options) throws(SearchError) in
      try ValueSource(options, [.text], for: definition.type, self)
    }
    let (from, to) = definition.type == "children" ? (parent, child) : (child, parent)
    func typed(_ name: String) -> JSON {
      ["term": .object([.init(relations.field.name, .string(name))])]
    }
    let targets = try matchingDocuments(by: typed(to), in: allDocuments())
    let targetsByID = try targets.map { (part) throws(SearchError) in
      try ids.groups([part]) { $0 }
    }
    return { (parts) throws(SearchError) in
      let keys = try ids.groups(matchingDocuments(by: typed(from), in: parts)) { $0 }.keys
      let joined = zip(targets, targetsByID).map { part, groups in
        var part = part
        part.documents = keys.flatMap { groups[$0]?.first?.documents ?? [] }.sorted()
        return part
      }
      return try singleBucketResult(joined, definition)
    }
  }
}
