import DocumentEngine
import EngineAPI
import Experiments

/// A write concern: the condition under which a write is acknowledged.
///
/// **Source:** MongoDB 7.0 manual, "Write Concern".
struct WriteConcern {
  /// The `w` field.
  enum Members: Equatable {
    case count(Int)
    case majority
    /// The name of a custom mode, which this configuration never defines.
    case mode(String)
  }

  /// The members that must acknowledge the write; nil for the cluster's default.
  var members: Members?
  var isJournaled = true
  /// The `wtimeout` field; 0 for no limit.
  var timeoutMilliseconds = 0

  init(of command: BSONDocument) throws(EngineError) {
    guard let value = command["writeConcern"] else { return }
    guard let fields = value.document else {
      throw .server(.typeMismatch, "\"writeConcern\" had the wrong type. Expected object")
    }
    for (name, value) in fields {
      switch name {
      case "w": members = try Self.members(value)
      case "wtimeout", "wtimeoutMS":
        guard let number = value.double, number.isFinite else {
          throw .server(.failedToParse, "wtimeout must be a number")
        }
        timeoutMilliseconds = Int(min(max(number, 0), Double(Int32.max)))
      case "j", "journal", "fsync", "provenance": break
      default: throw .server(40415, "BSON field 'WriteConcernOptions.\(name)' is an unknown field.")
      }
    }
    let journal = fields["j"] ?? fields["journal"] ?? fields["fsync"]
    isJournaled = journal?.isTrue ?? (members == nil || members == .majority)
  }

  private static func members(_ value: BSONValue) throws(EngineError) -> Members {
    if let text = value.text { return text == "majority" ? .majority : .mode(text) }
    guard let count = value.integer, (0...50).contains(count) else {
      throw .server(.failedToParse, "w has to be a non-negative number and not greater than 50")
    }
    return .count(count)
  }
}

/// A read concern: the consistency level of the data that a read returns.
///
/// **Source:** MongoDB 7.0 manual, "Read Concern".
struct ReadConcern {
  enum Level: String { case local, available, majority, linearizable, snapshot }

  private static let fieldNames = ["level", "afterClusterTime", "atClusterTime", "provenance"]

  var level = Level.local
  /// The read must see all writes up to this cluster time.
  var afterTime: BSONTimestamp?

  init(of command: BSONDocument) throws(EngineError) {
    guard let value = command["readConcern"] else { return }
    guard let fields = value.document else {
      throw .server(.typeMismatch, "readConcern field should be an object")
    }
    if let name = fields.names.first(where: { !Self.fieldNames.contains($0) }) {
      throw .server(.invalidOptions, "Unrecognized option in readConcern: \(name)")
    }
    if let time = fields["afterClusterTime"], time.asTimestamp == nil {
      throw .server(.typeMismatch, "afterClusterTime must be a timestamp")
    }
    if let name = fields["level"] {
      guard let known = name.text.flatMap(Level.init) else {
        throw .server(
          .failedToParse,
          "readConcern.level must be either 'local', 'majority', 'linearizable', 'available', or"
            + " 'snapshot'")
      }
      level = known
    }
    afterTime = fields["afterClusterTime"]?.asTimestamp
    guard level == .linearizable || level == .available else { return }
    if afterTime != nil {
      throw .server(
        .invalidOptions,
        "afterClusterTime field can be set only if level is equal to majority, local, or snapshot")
    }
    if command["autocommit"] != nil {
      throw .server(
        .invalidOptions,
        "The readConcern level must be either 'local' (default), 'majority' or 'snapshot' in order"
          + " to run in a transaction")
    }
  }
}

extension ReadPreference {
  /// - Returns: nil if the command has no read preference.
  static func of(_ command: BSONDocument) throws(EngineError) -> ReadPreference? {
    try command["$readPreference"].map(ReadPreference.init(reading:))
  }

  /// The preference by which the shell or a router selects a member for a command.
  /// - Parameter route: replaces the preference of a read outside a transaction.
  static func forSelecting(_ command: BSONDocument, along route: ReadRoute?) throws(EngineError)
    -> ReadPreference
  {
    let mode = try of(command)
    let options = command["$readPreference"]?.document ?? [:]
    let hasTags = options["tags"]?.array?.contains { $0.document?.isEmpty != true } == true
    if hasTags || options["maxStalenessSeconds"] != nil {
      throw .server(
        .commandNotSupported, "read preference tags and maxStalenessSeconds are not supported")
    }
    if command["autocommit"] != nil {
      guard mode ?? .primary == .primary else {
        throw .server(.invalidOptions, "Read preference in a transaction must be primary")
      }
      return .primary
    }
    if command.isWriteCommand || command.firstName == "replSetStepDown" { return .primary }
    if let route, command.isReadCommand { return route == .leader ? .primary : .secondaryPreferred }
    // Status commands should work even while there is no primary.
    return mode ?? (command.isReadCommand ? .primary : .primaryPreferred)
  }
}
