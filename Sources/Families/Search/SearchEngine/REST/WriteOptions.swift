import EngineAPI

/// The options of a write to one document.
struct WriteOptions {
  enum VersionType: String {
    case `internal`, external, externalOrEqual = "external_gte"

    init(name: String) throws(SearchError) {
      let name = name.lowercased()
      guard let type = Self(rawValue: name == "external_gt" ? "external" : name) else {
        throw .illegalArgument("No version type match [\(name)]")
      }
      self = type
    }
  }

  var operation = "index"
  var routing: String?
  var version: Int64?
  var versionType = VersionType.internal
  var sequenceNumber: Int64?
  var primaryTerm: Int64?
  var requiresAlias = false
  var pipeline: String?
  /// False to skip the default and final pipelines of the index too.
  var usesPipelines = true
  /// `wait_for_active_shards`: `all` or a number.
  var activeShards: String?
  var timeout = "1m"
  /// New fields that an import maps as `double`, because some of their values have a fraction.
  var doubleFields: Set<String> = []

  init() {}

  /// Reads the URL parameters that all writes have.
  init(url: Options) throws(SearchError) {
    activeShards = try url.activeShards()
    if try url.milliseconds("timeout") != nil { timeout = try url.requiredText("timeout") }
  }

  /// Reads where a document goes, from a URL or the action line of a bulk request.
  mutating func readDestination(_ options: Options, pipelines: Bool = true) throws(SearchError) {
    routing = try options.text("routing").map { $0.isEmpty ? nil : $0 } ?? routing
    requiresAlias = try options.flag("require_alias") ?? requiresAlias
    if pipelines { pipeline = try options.text("pipeline") ?? pipeline }
  }

  /// Reads the conditions of optimistic concurrency control.
  mutating func readConditions(_ options: Options) throws(SearchError) {
    version = try options.long("version").map { Int64($0) }
    try readVersionType(options)
    sequenceNumber = try options.long("if_seq_no").map { Int64($0) }
    primaryTerm = try options.long("if_primary_term").map { Int64($0) }
  }

  mutating func readVersionType(_ options: Options) throws(SearchError) {
    if let name = try options.text("version_type") { versionType = try VersionType(name: name) }
  }

  mutating func readOperation(_ options: Options) throws(SearchError) {
    guard let name = try options.text("op_type") else { return }
    guard ["index", "create"].contains(name.lowercased()) else {
      throw .illegalArgument("opType must be 'create' or 'index', found: [\(name)]")
    }
    operation = name.lowercased()
  }

  /// Rejects conditions that are incomplete or contradict each other.
  func validate(id: String?) throws(SearchError) {
    if let sequenceNumber, sequenceNumber < 0 {
      throw .illegalArgument("sequence numbers must be non negative. got [\(sequenceNumber)].")
    }
    if let primaryTerm, primaryTerm < 0 {
      throw .illegalArgument("primary term must be non negative. got [\(primaryTerm)]")
    }
    if let problem = createProblem(id: id) ?? conditionProblem { throw .validation(problem) }
    if let id, id.utf8.count > 512, operation != "delete" {
      throw .validation(
        "id [\(id)] is too long, must be no longer than 512 bytes but was: \(id.utf8.count)")
    }
  }

  private func createProblem(id: String?) -> String? {
    guard operation == "create" else {
      let isVersioned = version != nil || versionType != .internal
      return id == nil && isVersioned
        ? "an id must be provided if version type or value are set" : nil
    }
    if versionType != .internal {
      return "create operations only support internal versioning. use index instead"
    }
    if version != nil {
      return "create operations do not support explicit versions. use index instead"
    }
    return sequenceNumber == nil && primaryTerm == nil
      ? nil : "create operations do not support compare and set. use index instead"
  }

  private var conditionProblem: String? {
    if versionType == .internal, version != nil {
      return "internal versioning can not be used for optimistic concurrency control. Please use "
        + "`if_seq_no` and `if_primary_term` instead"
    }
    if versionType != .internal, version ?? -3 < 0 {
      return "illegal version value [\(version ?? -3)] for version type "
        + "[\(versionType.rawValue.uppercased())]"
    }
    if sequenceNumber != nil, version != nil {
      return "compare and write operations can not use versioning"
    }
    if sequenceNumber != nil, primaryTerm ?? 0 == 0 {
      return "ifSeqNo is set, but primary term is [0]"
    }
    if sequenceNumber == nil, let primaryTerm, primaryTerm != 0 {
      return "ifSeqNo is unassigned, but primary term is [\(primaryTerm)]"
    }
    return nil
  }
}

/// The URL parameter `refresh` of a write.
enum RefreshPolicy {
  case none, immediate, waitFor

  init(_ url: Options) throws(SearchError) {
    switch try url.text("refresh") {
    case nil, "false": self = .none
    case "", "true": self = .immediate
    case "wait_for": self = .waitFor
    case let other?: throw .illegalArgument("Unknown value for refresh: [\(other)].")
    }
  }

  func apply(to names: Set<String>, _ call: Call) {
    for name in names.sorted() where self != .none {
      call.catalog.indices[name]?.refresh(now: call.now, call.context.budget)
    }
  }
}

extension Options {
  /// `wait_for_active_shards`: `all` or a number.
  func activeShards() throws(SearchError) -> String? {
    guard let text = try text("wait_for_active_shards") else { return nil }
    try RequestPlan.check(activeShards: text)
    return text
  }

  /// The URL parameters that filter `_source`, in the form that a body has for them.
  func sourceFilter() throws(SearchError) -> JSON? {
    let own = try text("_source")
    let includes = try text(has("_source_include") ? "_source_include" : "_source_includes")
    let excludes = try text(has("_source_exclude") ? "_source_exclude" : "_source_excludes")
    let isFlag = own == nil || own == "true" || own == "false" || own == ""
    guard includes != nil || excludes != nil else {
      return own.map { isFlag ? .bool($0 != "false") : .string($0) }
    }
    if own == "false" { return false }
    return [
      "includes": .string(includes ?? (isFlag ? "" : own ?? "")),
      "excludes": .string(excludes ?? ""),
    ]
  }
}

struct WriteOutcome {
  var index: String
  var id: String
  var version: Int64
  /// The write's sequence number; negative if a pipeline dropped the document.
  var sequenceNumber: Int64
  var result: String
  /// The document that the write replaced or deleted.
  var previous: StoredDocument?
  var routing: String?
  var primaryTerm = 1
  /// How many shard copies have the write, and how many failed to store it.
  var copies = (successful: 1, failed: 0)

  var status: Int { result == "created" ? 201 : result == "not_found" ? 404 : 200 }
}
