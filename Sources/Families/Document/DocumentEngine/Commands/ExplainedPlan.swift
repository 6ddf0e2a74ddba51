import EngineAPI

/// The tree of stages that `explain` prints for an access path.
///
/// **Source:** MongoDB 7.0 manual, "Explain Results", for the classic engine.
struct ExplainedPlan {
  /// The parts of a command that become stages.
  struct Shape {
    var filter = BSONDocument()
    var sort = BSONDocument()
    var projection = BSONDocument()
    var skip = 0
    /// The query's limit, or 0 for no limit.
    var limit = 0
    var returnsKey = false
    var isHinted = false
    /// The stage that consumes the results, such as `COUNT` or `UPDATE`.
    var root: String?

    /// Whether the count can be read from the collection's metadata, without a scan.
    var isFastCount: Bool { root == "COUNT" && filter.isEmpty && !isHinted }
  }

  var shape: Shape
  let collection: Collection?
  let path: AccessPath
  /// The execution statistics, or nil if the plan did not run.
  var counts: ExecutionCounts?
  let sortSizeBytesMax: Int
  /// Whether a trial ended before the in-memory sort had read all its input.
  var hasUnfinishedSort = false

  /// Returns the names of the stages that find and sort documents, outermost first.
  static func stageNames(_ plan: QueryPlan) -> [String] {
    let access: [String]
    switch plan.path {
    case .nothing: access = ["EOF"]
    case .scan: access = ["COLLSCAN"]
    case .identity: access = ["IDHACK"]
    case .index(let scan):
      var names = scan.isCovered ? [] : ["FETCH"]
      if scan.order == .keys { names.append("SORT") }
      if case .merge = scan.order { names.append("SORT_MERGE") }
      access = names + [scan.stageName]
    case .union: access = ["FETCH", plan.path.isMergedUnion ? "SORT_MERGE" : "OR", "IXSCAN"]
    case .area: access = ["FETCH", "IXSCAN"]
    case .text: access = ["TEXT_MATCH", "FETCH", "IXSCAN"]
    case .near(let near, _): access = [near.isSphere ? "GEO_NEAR_2DSPHERE" : "GEO_NEAR_2D"]
    }
    return (plan.needsSort ? ["SORT"] : []) + access
  }

  private var scan: IndexScan? { if case .index(let scan) = path { scan } else { nil } }

  var tree: BSONDocument {
    if shape.isFastCount, collection != nil { return stage("RECORD_STORE_FAST_COUNT", returned: 0) }
    var tree = access
    var returned = counts?.returned ?? 0
    func wrap(_ name: String, _ fields: BSONDocument = [:]) {
      tree = stage(name, fields, returned: returned, input: tree)
    }
    let order = path.scans.first?.order ?? .none
    var isOrdered = shape.sort.isEmpty || shape.sort["$natural"] != nil || order != .none
    if case .identity = path { isOrdered = true }
    // Without a limit, sorting projected documents is cheaper, if they keep the sort's fields.
    let kept = ReadCommands.neededPaths(shape.projection) ?? []
    let projectsFirst =
      !isOrdered && shape.limit == 0 && shape.skip == 0
      && shape.sort.names.allSatisfy(kept.contains)
    let projection: BSONDocument = ["transformBy": .document(shape.projection)]
    if projectsFirst { wrap(projectionName, projection) }
    if !isOrdered {
      if shape.limit > 0 { returned = min(returned, shape.limit.saturatingAdd(shape.skip)) }
      if hasUnfinishedSort { returned = 0 }
      wrap("SORT", sortFields)
    }
    if shape.skip > 0, scan?.skip ?? 0 == 0 {
      returned = max(0, returned - shape.skip)
      wrap("SKIP", ["skipAmount": .integer(shape.skip)])
    }
    if shape.returnsKey {
      wrap("RETURN_KEY")
    } else if !shape.projection.isEmpty, !projectsFirst {
      wrap(projectionName, projection)
    }
    if shape.limit > 0, isOrdered, order != .keys {
      wrap("LIMIT", ["limitAmount": .integer(shape.limit)])
    }
    if shape.filter.names == ["$or"], !shape.isHinted { wrap("SUBPLAN") }
    if let root = shape.root {
      returned = 0
      wrap(root)
    }
    return tree
  }

  private var sortFields: BSONDocument {
    var fields: BSONDocument = [
      "sortPattern": .document(shape.sort), "memLimit": .integer(sortSizeBytesMax),
    ]
    if shape.limit > 0 {
      fields.append("limitAmount", .integer(shape.limit.saturatingAdd(shape.skip)))
    }
    fields.append("type", "simple")
    return fields
  }

  private var projectionName: String {
    let isSimple = shape.projection.allSatisfy {
      ($0.value.isNumber || $0.value.type == .bool) && !$0.name.contains(".")
    }
    return !isSimple
      ? "PROJECTION_DEFAULT" : scan?.isCovered == true ? "PROJECTION_COVERED" : "PROJECTION_SIMPLE"
  }

  private func stage(
    _ name: String, _ fields: BSONDocument = [:], returned: Int?, input: BSONDocument? = nil
  ) -> BSONDocument {
    var stage: BSONDocument = ["stage": .string(name)]
    if counts != nil, let returned { stage.append("nReturned", .integer(returned)) }
    for (name, value) in fields { stage.append(name, value) }
    if let input { stage.append("inputStage", .document(input)) }
    return stage
  }

  /// Returns the `explain` fields of a stage that reads documents.
  private func reading(_ filter: BSONDocument) -> BSONDocument {
    var fields: BSONDocument = filter.isEmpty ? [:] : ["filter": .document(filter)]
    if let counts { fields.append("docsExamined", .integer(counts.documentsExamined)) }
    return fields
  }

  private var access: BSONDocument {
    let returned = counts?.returned
    switch path {
    case .nothing: return stage("EOF", returned: 0)
    case .scan(let isForward):
      let fields = reading(shape.filter).setting("direction", isForward ? "forward" : "backward")
      return stage("COLLSCAN", fields, returned: returned)
    case .identity:
      var fields = reading([:])
      if let counts { fields.append("keysExamined", .integer(counts.keysExamined)) }
      return stage("IDHACK", fields, returned: returned)
    case .index(let scan): return access(scan)
    case .union(let scans):
      let either = combining(path.isMergedUnion ? "SORT_MERGE" : "OR", scans)
      let needsFilter = scans.contains(where: \.filtersDocuments) || shape.filter.count > 1
      return stage(
        "FETCH", reading(needsFilter ? shape.filter : [:]), returned: returned, input: either)
    case .text(let text):
      let index = collection?.indexes.first { $0.definition.isText }
      var fields: BSONDocument = ["indexName": .string(index?.name ?? "")]
      if let counts { fields.append("keysExamined", .integer(counts.keysExamined)) }
      let keys = stage("IXSCAN", fields, returned: counts?.keysExamined)
      return stage(
        "TEXT_MATCH",
        ["indexName": .string(index?.name ?? ""), "parsedTextQuery": text.matcher?.parsed ?? [:]],
        returned: returned, input: stage("FETCH", reading([:]), returned: returned, input: keys))
    case .area(let records, let keysExamined, let name):
      let pattern = collection?.indexes.first { $0.name == name }?.definition.key ?? [:]
      var fields: BSONDocument = ["keyPattern": .document(pattern), "indexName": .string(name)]
      if counts != nil { fields.append("keysExamined", .integer(keysExamined)) }
      let keys = stage("IXSCAN", fields, returned: records.count)
      return stage("FETCH", reading(shape.filter), returned: returned, input: keys)
    case .near(let near, let name):
      return stage(
        near.isSphere ? "GEO_NEAR_2DSPHERE" : "GEO_NEAR_2D", ["indexName": .string(name)],
        returned: returned)
    }
  }

  private func combining(_ name: String, _ scans: [IndexScan]) -> BSONDocument {
    let inputs = scans.map { BSONValue.document(scanStage($0, nil)) }
    return stage(name, ["inputStages": .array(inputs)], returned: counts?.keysReturned)
  }

  private func access(_ scan: IndexScan) -> BSONDocument {
    var tree = scanStage(scan, counts)
    if case .merge = scan.order { tree = combining("SORT_MERGE", scan.parts) }
    if scan.order == .keys {
      tree = stage("SORT", sortFields, returned: counts?.keysReturned, input: tree)
    }
    if scan.skip > 0 {
      let skipped = counts.map { max(0, $0.keysReturned - scan.skip) }
      tree = stage("SKIP", ["skipAmount": .integer(scan.skip)], returned: skipped, input: tree)
    }
    if scan.isCovered || shape.returnsKey && !scan.filtersDocuments { return tree }
    let rest = scan.filtersDocuments ? filter { !scan.indexResolvedPaths.contains($0) } : [:]
    return stage("FETCH", reading(rest), returned: counts?.returned, input: tree)
  }

  private func filter(where isIncluded: (String) -> Bool) -> BSONDocument {
    BSONDocument(shape.filter.filter { isIncluded($0.name) }.map { ($0.name, $0.value) })
  }

  private func scanStage(_ scan: IndexScan, _ counts: ExecutionCounts?) -> BSONDocument {
    guard let index = collection?.indexes[scan.index] else { return [:] }
    let definition = index.definition
    var fields = BSONDocument()
    if let paths = scan.keyFilter?.conjuncts.compactMap(\.singlePath) {
      fields.append("filter", .document(filter(where: paths.contains)))
    }
    if let counts { fields.append("keysExamined", .integer(counts.keysExamined)) }
    fields.append("keyPattern", .document(definition.key))
    fields.append("indexName", .string(scan.name))
    if let collation = definition.document["collation"] { fields.append("collation", collation) }
    fields.append("isMultiKey", .bool(index.isMultikey))
    let arrays = definition.fields.enumerated().map { position, field in
      (field.path, BSONValue.array(index.arrayPaths(of: position).map { .string($0) }))
    }
    fields.append("multiKeyPaths", .document(BSONDocument(arrays)))
    fields.append("isUnique", .bool(index.isUnique))
    fields.append("isSparse", .bool(definition.isSparse))
    fields.append("isPartial", .bool(definition.partialFilter != nil))
    fields.append("indexVersion", 2)
    fields.append("direction", scan.isForward ? "forward" : "backward")
    let bounds = scan.fields.map { field in
      (field.path, BSONValue.array(scan.boundsText(of: field, countMax: 100).map { .string($0) }))
    }
    fields.append("indexBounds", .document(BSONDocument(scan.explicitRange == nil ? bounds : [])))
    return stage(scan.stageName, fields, returned: counts?.keysReturned)
  }
}

extension IndexScan {
  var stageName: String {
    distinctPosition != nil ? "DISTINCT_SCAN" : isCountScan ? "COUNT_SCAN" : "IXSCAN"
  }

  /// Whether the scan only counts a contiguous range of keys.
  var isCountScan: Bool { isCounting && keyFilter == nil && order == .none && singleRange != nil }
}
