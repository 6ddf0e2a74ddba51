import EngineAPI

/// A failed request in Elasticsearch's format: a type, a reason and an HTTP status.
///
/// It is returned as an ordinary response. Only errors that have no such form (Ctrl-C, a disk
/// failure) propagate out of the engine as an ``EngineError``.
final class SearchError: Error {
  let type: String
  let reason: String
  let status: Int
  /// The index that the error concerns.
  let index: String?
  let cause: SearchError?
  /// Additional members of the error object, besides `type` and `reason`.
  let details: [JSON.Member]
  let engineError: EngineError?
  /// Whether the request names an analyzer, tokenizer or filter that is not defined.
  let isMissingComponent: Bool

  init(
    _ type: String, _ reason: String, status: Int = 400, index: String? = nil,
    cause: SearchError? = nil, details: [JSON.Member] = [], engineError: EngineError? = nil,
    isMissingComponent: Bool = false
  ) {
    self.type = type
    self.reason = reason
    self.status = status
    self.index = index
    self.cause = cause
    self.details = details
    self.isMissingComponent = isMissingComponent
    // An interrupt must propagate even when it is wrapped in another error.
    self.engineError = engineError ?? cause?.engineError
  }

  convenience init(_ error: EngineError) {
    self.init(error.code, error.message, status: 500, engineError: error)
  }

  /// The error object: its type, reason and chain of causes.
  var description: JSON {
    var members: [JSON.Member] = [.init("type", .string(type)), .init("reason", .string(reason))]
    if let index {
      members.append(.init("index_uuid", "_na_"))
      members.append(.init("index", .string(index)))
    }
    members += details
    if let cause { members.append(.init("caused_by", cause.description)) }
    return .object(members)
  }

  /// The complete response body.
  var body: JSON {
    guard case .object(var members) = description else { return .null }
    // Repeat the original error under `root_cause`, where clients look for it.
    let root = cause != nil && type == "search_phase_execution_exception" ? cause : self
    // Each entry of `failed_shards` already has its own reason.
    if members.contains(where: { $0.name == "failed_shards" }) {
      members.removeAll { $0.name == "caused_by" }
    }
    var rootMembers = members
    if let root, root !== self, case .object(let own) = root.description { rootMembers = own }
    rootMembers.removeAll { $0.name == "caused_by" }
    return [
      "error": .object([.init("root_cause", [.object(rootMembers)])] + members),
      "status": .int(status),
    ]
  }

  /// The error wrapped as "all shards failed" if it occurred while searching a shard. An error in
  /// the request itself is returned unchanged.
  var asSearchFailure: SearchError {
    guard engineError == nil, ["query_shard_exception", "script_exception"].contains(type) else {
      return self
    }
    let shard: JSON = [
      "shard": 0, "index": index.map { .string($0) } ?? .null, "node": .string(ClusterNames.nodeID),
      "reason": description,
    ]
    return SearchError(
      "search_phase_execution_exception", "all shards failed", status: status, cause: self,
      details: [.init("phase", "query"), .init("grouped", true), .init("failed_shards", [shard])])
  }

  // Common errors.

  static func illegalArgument(_ reason: String, cause: SearchError? = nil) -> SearchError {
    SearchError("illegal_argument_exception", reason, cause: cause)
  }

  static func parsing(_ reason: String) -> SearchError { SearchError("parsing_exception", reason) }

  static func validation(_ problems: String...) -> SearchError {
    let list = problems.enumerated().map { "\($0.offset + 1): \($0.element);" }
    return SearchError(
      "action_request_validation_exception",
      "Validation Failed: " + list.joined(separator: ""))
  }

  static func noIndex(_ name: String) -> SearchError {
    SearchError(
      "index_not_found_exception", "no such index [\(name)]", status: 404, index: name,
      details: [
        .init("resource.type", "index_or_alias"), .init("resource.id", .string(name)),
      ])
  }

  static func closed(_ name: String) -> SearchError {
    SearchError("index_closed_exception", "closed", status: 400, index: name)
  }

  static func unsupported(_ what: String) -> SearchError {
    SearchError(
      "unsupported_operation_exception",
      "\(what) is not supported" + MissingFeature.remark(about: what), status: 501)
  }

  /// A version or sequence number conflict.
  static func conflict(_ id: String, _ reason: String, index: String) -> SearchError {
    SearchError(
      "version_conflict_engine_exception", "[\(id)]: version conflict, \(reason)", status: 409,
      index: index, details: [.init("shard", "0")])
  }
}
