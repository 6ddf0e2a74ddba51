import EngineAPI

/// A limit or timer that `setParameter` changes.
///
/// **Source:** MongoDB 7.0 manual, "MongoDB Server Parameters"; the defaults are a 7.0 server's.
enum ServerParameter: String, CaseIterable {
  case allowsDiskUse = "allowDiskUseByDefault"
  case cursorTimeoutMilliseconds = "cursorTimeoutMillis"
  case timesOutSessionCursors = "enableTimeoutOfInactiveSessionCursors"
  case groupSizeBytes = "internalDocumentSourceGroupMaxMemoryBytes"
  case windowSizeBytes = "internalDocumentSourceSetWindowFieldsMaxMemoryBytes"
  case lookupSizeBytes = "internalLookupStageIntermediateDocumentMaxSizeBytes"
  case facetSizeBytes = "internalQueryFacetMaxOutputDocSizeBytes"
  case setSizeBytes = "internalQueryMaxAddToSetBytes"
  case sortSizeBytes = "internalQueryMaxBlockingSortMemoryUsageBytes"
  case pushSizeBytes = "internalQueryMaxPushBytes"
  case rangeSizeBytes = "internalQueryMaxRangeBytes"
  case sessionTimeoutMinutes = "localLogicalSessionTimeoutMinutes"
  case snapshotWindowSeconds = "minSnapshotHistoryWindowInSeconds"
  case transactionLifetimeSeconds = "transactionLifetimeLimitSeconds"

  fileprivate var isFlag: Bool { self == .allowsDiskUse || self == .timesOutSessionCursors }

  fileprivate var defaultValue: Int {
    switch self {
    case .allowsDiskUse: 1
    case .timesOutSessionCursors: 0
    case .cursorTimeoutMilliseconds: 600_000
    case .sessionTimeoutMinutes: 30
    case .snapshotWindowSeconds: 300
    case .transactionLifetimeSeconds: 60
    default: 100 << 20
    }
  }

  fileprivate var range: ClosedRange<Int> {
    switch self {
    case .lookupSizeBytes: 16_793_600...Int.max
    case .transactionLifetimeSeconds, .pushSizeBytes: 1...Int(Int32.max)
    case .snapshotWindowSeconds, .sortSizeBytes: 0...Int(Int32.max)
    default: 1...Int.max
    }
  }
}

/// The values of the server parameters. As in MongoDB, a restart resets them.
struct ServerParameters {
  private var changed: [ServerParameter: Int] = [:]

  /// A flag is 0 or 1.
  subscript(parameter: ServerParameter) -> Int {
    changed.isEmpty ? parameter.defaultValue : changed[parameter] ?? parameter.defaultValue
  }

  func value(of parameter: ServerParameter) -> BSONValue {
    parameter.isFlag ? .bool(self[parameter] == 1) : .integer(self[parameter])
  }

  mutating func set(_ parameter: ServerParameter, to value: BSONValue) throws(EngineError) {
    let (name, range) = (parameter.rawValue, parameter.range)
    guard parameter != .sessionTimeoutMinutes else {
      throw .server(.illegalOperation, "not allowed to change [\(name)] at runtime")
    }
    if parameter.isFlag { return changed[parameter] = value.isTrue ? 1 : 0 }
    guard let number = value.integer, number <= range.upperBound else {
      throw .server(.badValue, "Failed validating \(name): Unable to coerce value to integral type")
    }
    guard range.contains(number) else {
      throw .server(
        .badValue,
        "Invalid value for parameter \(name): \(number) is not greater than or equal to"
          + " \(range.lowerBound)")
    }
    changed[parameter] = number
  }

  var restoreStatements: [String] {
    ServerParameter.allCases.compactMap { parameter in
      changed[parameter].map {
        "db.adminCommand({setParameter: 1, \(parameter.rawValue): NumberLong('\($0)')})"
      }
    }
  }
}
