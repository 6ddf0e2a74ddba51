import EngineAPI

/// MongoDB's memory limits for the parts of a query.
///
/// **Source:** MongoDB 7.0 manual, "Aggregation Pipeline Limits". **Differs:** sizes are those of
/// the BSON values, without MongoDB's overhead for each value in memory.
enum MemoryLimit {
  case sort, group, push, addToSet, facet, lookup, range, window, bucketAuto, graphLookup

  fileprivate static let fixedSizeBytes = 100 << 20

  fileprivate var canSpill: Bool { [.sort, .group, .window, .bucketAuto].contains(self) }

  /// Nil if the limit is fixed.
  fileprivate var parameter: ServerParameter? {
    switch self {
    case .sort: .sortSizeBytes
    case .group: .groupSizeBytes
    case .push: .pushSizeBytes
    case .addToSet: .setSizeBytes
    case .facet: .facetSizeBytes
    case .lookup: .lookupSizeBytes
    case .range: .rangeSizeBytes
    case .window: .windowSizeBytes
    case .bucketAuto, .graphLookup: nil
    }
  }

  private var remedy: String {
    switch self {
    case .sort: "Sort by an index, add a limit, or pass allowDiskUse: true."
    case .group, .window, .bucketAuto: "Pass allowDiskUse: true."
    case .graphLookup: "Set maxDepth or restrictSearchWithMatch."
    case .push, .addToSet: "Collect fewer fields, or use smaller groups."
    case .facet: "Add $limit or $project to each facet."
    case .range: "Use a shorter range."
    case .lookup: "Put $unwind right after $lookup, or match fewer documents."
    }
  }

  fileprivate func error(sizeBytes: Int, limit: Int) -> EngineError {
    let hint = "\(parameter?.rawValue ?? "The limit") is \(limit). \(remedy)"
    switch self {
    case .window:
      return .server(
        5_643_011,
        "Exceeded max memory. Current memory: \(sizeBytes) bytes. Max allowed memory: \(limit)"
          + " bytes. Set 'allowDiskUse: true' to spill to disk", hint: hint)
    case .graphLookup:
      return .server(40099, "$graphLookup reached maximum memory consumption", hint: hint)
    case .sort, .bucketAuto:
      return .server(
        .queryExceededMemoryLimitNoDiskUseAllowed,
        "Sort exceeded memory limit of \(limit) bytes, but did not opt in to external sorting.",
        hint: hint)
    case .group:
      return .server(
        .queryExceededMemoryLimitNoDiskUseAllowed,
        "Exceeded memory limit for $group, but didn't allow external sort. Pass allowDiskUse:true"
          + " to opt in.", hint: hint)
    case .push, .addToSet:
      return .server(
        .exceededMemoryLimit,
        "\(self == .push ? "$push" : "$addToSet") used too much memory and cannot spill to disk."
          + " Memory limit: \(limit) bytes", hint: hint)
    case .facet:
      return .server(
        4_031_700,
        "document constructed by $facet is \(sizeBytes) bytes, which exceeds the limit of \(limit)"
          + " bytes", hint: hint)
    case .range:
      return .server(
        .exceededMemoryLimit,
        "$range would use too much memory (\(sizeBytes) bytes) and cannot spill to disk. Memory"
          + " limit: \(limit) bytes", hint: hint)
    case .lookup:
      return .server(
        4568,
        "Total size of documents matching pipeline's $lookup stage exceeds \(limit) bytes",
        hint: hint)
    }
  }
}

extension CommandContext {
  /// Applies a limit under the rule of ``Strictness``. `sizeBytes` is not computed for a stage that
  /// MongoDB would let spill to disk.
  func check(_ memory: MemoryLimit, sizeBytes: @autoclosure () -> Int) throws(EngineError) {
    if memory.canSpill, allowsDiskUse ?? (parameters[.allowsDiskUse] == 1) {
      return
    }
    let sizeBytes = sizeBytes()
    let limit = memory.parameter.map { parameters[$0] } ?? MemoryLimit.fixedSizeBytes
    guard sizeBytes > limit else { return }
    try budget.strictness.refuse(memory.error(sizeBytes: sizeBytes, limit: limit))
  }

  /// Applies a limit to the documents that a stage holds.
  func check(_ memory: MemoryLimit, documents: [BSONDocument]) throws(EngineError) {
    try check(memory, sizeBytes: documents.reduce(0) { $0 + $1.sizeBytes })
  }

  /// Applies a limit to the values that an accumulator has collected for one group.
  func check(_ memory: MemoryLimit, values: [BSONValue]) throws(EngineError) {
    var sizeBytes = 0
    try ValueLimits.measure(.array(values), adding: &sizeBytes)
    try check(memory, sizeBytes: sizeBytes)
  }
}
