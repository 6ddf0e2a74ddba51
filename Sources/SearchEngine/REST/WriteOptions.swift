import Core

/// What a request says of a change to a document.
struct WriteOptions {
  var operation = "index"
  var routing: String?
  var version: Int64?
  var versionType = "internal"
  var sequenceNumber: Int64?
  var primaryTerm: Int64?
  var requiresAlias = false
  var pipeline: String?

  init(_ parameters: RequestParameters) {
    routing = parameters["routing"]
    version = parameters.int("version").map { Int64($0) }
    versionType = parameters["version_type"] ?? "internal"
    sequenceNumber = parameters.int("if_seq_no").map { Int64($0) }
    primaryTerm = parameters.int("if_primary_term").map { Int64($0) }
    requiresAlias = parameters.flag("require_alias")
    pipeline = parameters["pipeline"]
  }

  /// The same from a line of a bulk request.
  mutating func read(_ json: JSON) {
    for member in json.members {
      let value = member.value
      switch member.name {
      case "routing", "_routing": routing = value.text ?? routing
      case "version", "_version": version = value.int.map { Int64($0) } ?? version
      case "version_type": versionType = value.text ?? versionType
      case "if_seq_no": sequenceNumber = value.int.map { Int64($0) } ?? sequenceNumber
      case "if_primary_term": primaryTerm = value.int.map { Int64($0) } ?? primaryTerm
      case "require_alias": requiresAlias = value.bool ?? requiresAlias
      case "pipeline": pipeline = value.text ?? pipeline
      default: break
      }
    }
  }
}

struct WriteOutcome {
  var index: String
  var id: String
  var version: Int64
  /// Negative for what a pipeline has dropped.
  var sequenceNumber: Int64
  var result: String
  /// What the write replaced or deleted.
  var previous: StoredDocument?

  var status: Int { result == "created" ? 201 : result == "not_found" ? 404 : 200 }
}
