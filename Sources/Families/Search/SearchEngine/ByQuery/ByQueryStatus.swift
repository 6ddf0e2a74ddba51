import EngineAPI

/// The counts of a by-query request, or of one of its slices.
struct ByQueryStatus {
  var total = 0
  var created = 0
  var updated = 0
  var deleted = 0
  var noops = 0
  var conflicts = 0
  var batches = 0
  var failures: [JSON] = []
  var requestsPerSecond: Float = -1
  var sliceID: Int?
  var slices: [ByQueryStatus] = []

  var writeCount: Int { created + updated + deleted }

  /// The HTTP status of the response.
  var code: Int { failures.compactMap { $0["status"]?.int }.max() ?? 200 }

  mutating func add(_ slice: ByQueryStatus) {
    for count in [\Self.total, \.created, \.updated, \.deleted, \.noops, \.conflicts, \.batches] {
      self[keyPath: count] += slice[keyPath: count]
    }
    failures += slice.failures
    slices.append(slice)
  }

  /// - Parameter hidden: the counts that this kind of request does not report.
  func json(without hidden: [String] = []) -> JSON {
    let counts: JSON = [
      "total": .int(total), "updated": .int(updated), "created": .int(created),
      "deleted": .int(deleted), "batches": .int(batches), "version_conflicts": .int(conflicts),
      "noops": .int(noops), "retries": ["bulk": 0, "search": 0], "throttled_millis": 0,
      "requests_per_second": .float(requestsPerSecond), "throttled_until_millis": 0,
    ]
    var members = counts.members.filter { !hidden.contains($0.name) }
    if let sliceID { members.insert(.init("slice_id", .int(sliceID)), at: 0) }
    if !slices.isEmpty {
      members.append(.init("slices", .array(slices.map { $0.json(without: hidden) })))
    }
    return .object(members)
  }

  func response(took: JSON, without hidden: [String] = []) -> JSON {
    .object(
      [.init("took", took), .init("timed_out", false)] + json(without: hidden).members
        + [.init("failures", .array(failures))])
  }
}
