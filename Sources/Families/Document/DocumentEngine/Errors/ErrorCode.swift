import EngineAPI

/// The subset of MongoDB's error codes that this engine returns.
///
/// **Source:** MongoDB 7.0, error_codes.yml.
package enum ErrorCode: Int, CaseIterable {
  case internalError = 1
  case badValue = 2
  case noSuchKey = 4
  case graphContainsCycle = 5
  case unauthorized = 13
  case authenticationFailed = 18
  case userNotFound = 11
  case roleNotFound = 31
  case typeMismatch = 14
  case overflow = 15
  case invalidLength = 16
  case illegalOperation = 20
  case invalidBSON = 22
  case lockTimeout = 24
  case namespaceNotFound = 26
  case indexNotFound = 27
  case pathNotViable = 28
  case nonExistentPath = 29
  case conflictingUpdateOperators = 40
  case cursorNotFound = 43
  case namespaceExists = 48
  case maxTimeMSExpired = 50
  case dollarPrefixedFieldName = 52
  case invalidIDField = 53
  case notSingleValueField = 54
  case emptyFieldName = 56
  case dottedFieldName = 57
  case commandNotFound = 59
  case shardKeyNotFound = 61
  case immutableField = 66
  case cannotCreateIndex = 67
  case indexAlreadyExists = 68
  case invalidOptions = 72
  case invalidNamespace = 73
  case indexOptionsConflict = 85
  case indexKeySpecsConflict = 86
  case operationFailed = 96
  case writeConflict = 112
  case commandNotSupported = 115
  case documentValidationFailure = 121
  case notAReplicaSet = 123
  case exceededMemoryLimit = 146
  case incompatibleCollationVersion = 161
  case commandNotSupportedOnView = 166
  case optionNotSupportedOnView = 167
  case viewDepthLimitExceeded = 165
  case invalidPipelineOperator = 168
  case invalidIndexSpecificationOption = 197
  case queryPlanKilled = 175
  case failedToParse = 9
  case cannotIndexParallelArrays = 171
  case noSuchTransaction = 251
  case transactionCommitted = 256
  case operationNotSupportedInTransaction = 263
  case queryFeatureNotAllowed = 224
  case transactionTooOld = 225
  case incompleteTransactionHistory = 217
  case changeStreamHistoryLost = 286
  case snapshotTooOld = 239
  case snapshotUnavailable = 246
  case noQueryExecutionPlans = 291
  case queryExceededMemoryLimitNoDiskUseAllowed = 292
  case bsonObjectTooLarge = 10334
  case duplicateKey = 11000
  case conversionFailure = 241
  case interrupted = 11601
  case failedToSatisfyReadPreference = 133
  case notWritablePrimary = 10107
  case noMatchingDocument = 47
  case ambiguousIndexKeyPattern = 181
  case invalidResumeToken = 260
  case changeStreamFatalError = 280
  case cannotConvertIndexToUnique = 359
  case hostUnreachable = 6
  case hostNotFound = 7
  case networkTimeout = 89
  case shutdownInProgress = 91
  case socketException = 9001
  case interruptedAtShutdown = 11600
  case alreadyInitialized = 23
  case writeConcernFailed = 64
  case shardNotFound = 70
  case unknownReplWriteConcern = 79
  case unsatisfiableWriteConcern = 100
  case commandFailed = 125
  case unsatisfiableCommitQuorum = 278
  case conflictingOperationInProgress = 117
  case namespaceNotSharded = 118
  case primarySteppedDown = 189
  case clusterTimeFailsRateLimiter = 205
  case exceededTimeLimit = 262
  case interruptedDueToReplStateChange = 11602
  case notPrimaryNoSecondaryOk = 13435
  case notPrimaryOrSecondary = 13436
  case staleShardVersion = 63
  case readConcernMajorityNotAvailableYet = 134
  case cappedPositionLost = 136
  case staleEpoch = 150
  case maxSubPipelineDepthExceeded = 232
  case retryChangeStream = 234
  case staleChunkHistory = 250
  case preparedTransactionInProgress = 267
  case migrationConflict = 272
  case apiStrictError = 323
  case databaseDifferCase = 13297
  case staleConfig = 13388

  /// The `codeName` used in replies, such as `DuplicateKey`.
  package var name: String {
    switch self {
    case .invalidIDField: return "InvalidIdField"
    case .apiStrictError: return "APIStrictError"
    case .maxTimeMSExpired: return "MaxTimeMSExpired"
    case .bsonObjectTooLarge: return "BSONObjectTooLarge"
    default:
      let word = String(describing: self)
      return word.prefix(1).uppercased() + word.dropFirst()
    }
  }

  /// Returns the numeric code for a name in ``EngineError/code``, including unnamed codes such as
  /// `Location40353`.
  package static func number(of name: String) -> Int {
    if name.hasPrefix("Location"), let number = Int(name.dropFirst(8)) { return number }
    return allCases.first { $0.name == name }?.rawValue ?? ErrorCode.internalError.rawValue
  }
}

extension EngineError {
  /// Whether a driver may send the command again, to the current primary.
  ///
  /// **Source:** MongoDB specifications, "Retryable Writes".
  package var isRetryable: Bool {
    let codes: [ErrorCode] = [
      .hostUnreachable, .primarySteppedDown, .notWritablePrimary, .interruptedDueToReplStateChange,
      .notPrimaryNoSecondaryOk, .notPrimaryOrSecondary, .hostNotFound, .networkTimeout,
      .shutdownInProgress, .socketException, .interruptedAtShutdown, .exceededTimeLimit,
      .readConcernMajorityNotAvailableYet,
    ]
    return codes.contains { $0.name == code }
  }

  /// Creates a server error with a named code.
  package static func server(_ code: ErrorCode, _ message: String, hint: String? = nil)
    -> EngineError
  {
    EngineError(code.name, category(of: code), message, hint: hint)
  }

  /// Creates a server error whose code has no name.
  package static func server(_ code: Int, _ message: String, hint: String? = nil) -> EngineError {
    EngineError("Location\(code)", .usage, message, hint: hint)
  }

  /// Creates the error for a statement that exceeded its time or memory budget.
  static func stopped(_ stop: StatementBudget.Stop) -> EngineError {
    switch stop {
    case .interrupted(.statementTimeout):
      .server(.maxTimeMSExpired, "operation exceeded time limit")
    case .interrupted: .server(.interrupted, "operation was interrupted")
    case .memory(let wanted, let free):
      .server(
        .queryExceededMemoryLimitNoDiskUseAllowed,
        "the operation needs \(wanted) bytes of memory, but only \(max(0, free)) are free")
    }
  }

  private static func category(of code: ErrorCode) -> Category {
    switch code {
    case .failedToParse, .invalidPipelineOperator: .syntax
    case .namespaceNotFound, .indexNotFound, .cursorNotFound, .commandNotFound: .reference
    case .duplicateKey, .documentValidationFailure: .constraint
    case .writeConflict, .lockTimeout: .conflict
    case .bsonObjectTooLarge, .overflow, .exceededMemoryLimit: .limit
    case .queryExceededMemoryLimitNoDiskUseAllowed: .limit
    case .commandNotSupported: .unsupported
    case .interrupted, .maxTimeMSExpired: .interrupted
    default: .usage
    }
  }
}
