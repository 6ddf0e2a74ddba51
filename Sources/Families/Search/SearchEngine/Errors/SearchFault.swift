import EngineAPI

/// A request that failed, as Elasticsearch says it: a type, a reason, and a status of HTTP.
///
/// It is an answer like others. Only what has no such form (Ctrl-C, a disk that refuses) leaves the
/// family as an ``EngineError``.
final class SearchFault: Error {
  let type: String
  let reason: String
  let status: Int
  /// The index that it is about.
  let index: String?
  let cause: SearchFault?
  /// What stands beside type and reason.
  let details: [JSON.Member]
  let engineError: EngineError?
  /// Whether the request names an analyzer, tokenizer or filter that is not defined.
  let isMissingComponent: Bool

  init(
    _ type: String, _ reason: String, status: Int = 400, index: String? = nil,
    cause: SearchFault? = nil, details: [JSON.Member] = [], engineError: EngineError? = nil,
    isMissingComponent: Bool = false
  ) {
    self.type = type
    self.reason = reason
    self.status = status
    self.index = index
    self.cause = cause
    self.details = details
    self.isMissingComponent = isMissingComponent
    // An interrupt stays one, however it is wrapped.
    self.engineError = engineError ?? cause?.engineError
  }

  convenience init(_ error: EngineError) {
    self.init(error.code, error.message, status: 500, engineError: error)
  }

  /// Type and reason, with what caused them.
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

  /// The whole body of the answer.
  var body: JSON {
    guard case .object(var members) = description else { return .null }
    // What went wrong first is named again, as clients look for it there.
    let root = cause != nil && type == "search_phase_execution_exception" ? cause : self
    // Shards that failed say why by themselves.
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

  /// As a search answers that failed among the documents. What is wrong with the request itself is
  /// said as it is.
  var ofSearch: SearchFault {
    guard engineError == nil, ["query_shard_exception", "script_exception"].contains(type) else {
      return self
    }
    let shard: JSON = [
      "shard": 0, "index": index.map { .string($0) } ?? .null, "node": .string(ClusterNames.nodeID),
      "reason": description,
    ]
    return SearchFault(
      "search_phase_execution_exception", "all shards failed", status: status, cause: self,
      details: [.init("phase", "query"), .init("grouped", true), .init("failed_shards", [shard])])
  }

  // What is said at more than one place.

  static func illegalArgument(_ reason: String, cause: SearchFault? = nil) -> SearchFault {
    SearchFault("illegal_argument_exception", reason, cause: cause)
  }

  static func parsing(_ reason: String) -> SearchFault { SearchFault("parsing_exception", reason) }

  static func validation(_ problems: String...) -> SearchFault {
    let list = problems.enumerated().map { "\($0.offset + 1): \($0.element);" }
    return SearchFault(
      "action_request_validation_exception",
      "Validation Failed: " + list.joined(separator: ""))
  }

  static func noIndex(_ name: String) -> SearchFault {
    SearchFault(
      "index_not_found_exception", "no such index [\(name)]", status: 404, index: name,
      details: [
        .init("resource.type", "index_or_alias"), .init("resource.id", .string(name)),
      ])
  }

  static func closed(_ name: String) -> SearchFault {
    SearchFault("index_closed_exception", "closed", status: 400, index: name)
  }

  static func unsupported(_ what: String) -> SearchFault {
    SearchFault("unsupported_operation_exception", "\(what) is not supported", status: 501)
  }

  /// A conflict of versions or of sequence numbers.
  static func conflict(_ id: String, _ reason: String, index: String) -> SearchFault {
    SearchFault(
      "version_conflict_engine_exception", "[\(id)]: version conflict, \(reason)", status: 409,
      index: index, details: [.init("shard", "0")])
  }
}
