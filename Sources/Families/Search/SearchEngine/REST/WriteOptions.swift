import EngineAPI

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
  /// A condition that is not a number. The write must not go ahead without it.
  private(set) var malformed: (name: String, value: String)?

  init(_ parameters: RequestParameters) {
    routing = parameters["routing"]
    version = parameters.int("version").map { Int64($0) }
    versionType = parameters["version_type"] ?? "internal"
    sequenceNumber = parameters.int("if_seq_no").map { Int64($0) }
    primaryTerm = parameters.int("if_primary_term").map { Int64($0) }
    requiresAlias = parameters.flag("require_alias")
    pipeline = parameters["pipeline"]
    for name in ["version", "if_seq_no", "if_primary_term"] {
      if let value = parameters[name], Int(value) == nil { malformed = (name, value) }
    }
  }

  private mutating func number(_ member: JSON.Member) -> Int64? {
    if member.value.int == nil, member.value != .null {
      malformed = (member.name, member.value.javaText)
    }
    return member.value.int.map { Int64($0) }
  }

  /// The same from a line of a bulk request.
  mutating func read(_ json: JSON) {
    for member in json.members {
      let value = member.value
      switch member.name {
      case "routing", "_routing": routing = value.text ?? routing
      case "version", "_version": version = number(member) ?? version
      case "version_type": versionType = value.text ?? versionType
      case "if_seq_no": sequenceNumber = number(member) ?? sequenceNumber
      case "if_primary_term": primaryTerm = number(member) ?? primaryTerm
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
  var primaryTerm = 1
  /// How many shard copies have the write, and how many failed to store it.
  var copies = (successful: 1, failed: 0)

  var status: Int { result == "created" ? 201 : result == "not_found" ? 404 : 200 }
}
