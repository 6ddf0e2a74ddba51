import EngineAPI

/// The SQLSTATE codes that Loupe reports, by PostgreSQL's condition names. The first two characters
/// of a code are its class.
///
/// **Source:** PostgreSQL 15, manual, appendix A.
package enum SQLState: String, CaseIterable, Sendable {
  case successfulCompletion = "00000"

  case warning = "01000"
  case privilegeNotRevoked = "01006"
  case privilegeNotGranted = "01007"

  case sqlclientUnableToEstablishSqlconnection = "08001"
  case connectionFailure = "08006"
  case protocolViolation = "08P01"

  case featureNotSupported = "0A000"

  case invalidGrantOperation = "0LP01"

  case stackedDiagnosticsAccessedWithoutActiveHandler = "0Z002"

  case caseNotFound = "20000"

  case cardinalityViolation = "21000"

  case dataException = "22000"
  case stringDataRightTruncation = "22001"
  case numericValueOutOfRange = "22003"
  case nullValueNotAllowed = "22004"
  case errorInAssignment = "22005"
  case invalidDatetimeFormat = "22007"
  case datetimeFieldOverflow = "22008"
  case invalidTimeZoneDisplacementValue = "22009"
  case invalidUseOfEscapeCharacter = "2200C"
  case sequenceGeneratorLimitExceeded = "2200H"
  case invalidXMLDocument = "2200M"
  case invalidXMLContent = "2200N"
  case substringError = "22011"
  case divisionByZero = "22012"
  case invalidPrecedingOrFollowingSize = "22013"
  case invalidArgumentForNtileFunction = "22014"
  case intervalFieldOverflow = "22015"
  case invalidArgumentForNthValueFunction = "22016"
  case invalidRegularExpression = "2201B"
  case invalidArgumentForLogarithm = "2201E"
  case invalidArgumentForPowerFunction = "2201F"
  case invalidArgumentForWidthBucketFunction = "2201G"
  case invalidRowCountInLimitClause = "2201W"
  case invalidRowCountInResultOffsetClause = "2201X"
  case characterNotInRepertoire = "22021"
  case invalidParameterValue = "22023"
  case invalidEscapeSequence = "22025"
  case stringDataLengthMismatch = "22026"
  case arraySubscriptError = "2202E"
  case invalidTablesampleRepeat = "2202G"
  case invalidTablesampleArgument = "2202H"
  case invalidArgumentForSQLJSONDatetimeFunction = "22031"
  case invalidSQLJSONSubscript = "22033"
  case nonNumericSQLJSONItem = "22036"
  case singletonSQLJSONItemRequired = "22038"
  case sqlJSONArrayNotFound = "22039"
  case sqlJSONMemberNotFound = "2203A"
  case sqlJSONNumberNotFound = "2203B"
  case sqlJSONObjectNotFound = "2203C"
  case invalidTextRepresentation = "22P02"
  case invalidBinaryRepresentation = "22P03"
  case badCopyFileFormat = "22P04"
  case untranslatableCharacter = "22P05"

  case integrityConstraintViolation = "23000"
  case notNullViolation = "23502"
  case foreignKeyViolation = "23503"
  case uniqueViolation = "23505"
  case checkViolation = "23514"
  case exclusionViolation = "23P01"

  case invalidCursorState = "24000"

  case activeSQLTransaction = "25001"
  case readOnlySQLTransaction = "25006"
  case noActiveSQLTransaction = "25P01"
  case inFailedSQLTransaction = "25P02"
  case idleInTransactionSessionTimeout = "25P03"

  case invalidSQLStatementName = "26000"

  case triggeredDataChangeViolation = "27000"

  case invalidAuthorizationSpecification = "28000"
  case invalidPassword = "28P01"

  case dependentObjectsStillExist = "2BP01"

  case invalidTransactionTermination = "2D000"

  case functionExecutedNoReturnStatement = "2F005"

  case invalidCursorName = "34000"

  case externalRoutineInvocationException = "39000"
  case triggerProtocolViolated = "39P01"

  case invalidSavepointSpecification = "3B001"

  case invalidCatalogName = "3D000"

  case invalidSchemaName = "3F000"

  case serializationFailure = "40001"
  case statementCompletionUnknown = "40003"
  case deadlockDetected = "40P01"

  case insufficientPrivilege = "42501"
  case syntaxError = "42601"
  case invalidName = "42602"
  case invalidColumnDefinition = "42611"
  case nameTooLong = "42622"
  case duplicateColumn = "42701"
  case ambiguousColumn = "42702"
  case undefinedColumn = "42703"
  case undefinedObject = "42704"
  case duplicateObject = "42710"
  case duplicateAlias = "42712"
  case duplicateFunction = "42723"
  case ambiguousFunction = "42725"
  case groupingError = "42803"
  case datatypeMismatch = "42804"
  case wrongObjectType = "42809"
  case invalidForeignKey = "42830"
  case cannotCoerce = "42846"
  case undefinedFunction = "42883"
  case generatedAlways = "428C9"
  case reservedName = "42939"
  case undefinedTable = "42P01"
  case undefinedParameter = "42P02"
  case duplicateCursor = "42P03"
  case duplicateDatabase = "42P04"
  case duplicatePreparedStatement = "42P05"
  case duplicateSchema = "42P06"
  case duplicateTable = "42P07"
  case ambiguousAlias = "42P09"
  case invalidColumnReference = "42P10"
  case invalidCursorDefinition = "42P11"
  case invalidFunctionDefinition = "42P13"
  case invalidTableDefinition = "42P16"
  case invalidObjectDefinition = "42P17"
  case indeterminateDatatype = "42P18"
  case invalidRecursion = "42P19"
  case windowingError = "42P20"
  case collationMismatch = "42P21"
  case indeterminateCollation = "42P22"

  case withCheckOptionViolation = "44000"

  case diskFull = "53100"
  case outOfMemory = "53200"
  case tooManyConnections = "53300"
  case configurationLimitExceeded = "53400"

  case programLimitExceeded = "54000"
  case statementTooComplex = "54001"
  case tooManyColumns = "54011"
  case tooManyArguments = "54023"

  case objectNotInPrerequisiteState = "55000"
  case objectInUse = "55006"
  case cantChangeRuntimeParam = "55P02"
  case lockNotAvailable = "55P03"
  case unsafeNewEnumValueUsage = "55P04"

  case queryCanceled = "57014"
  case adminShutdown = "57P01"
  case cannotConnectNow = "57P03"
  case idleSessionTimeout = "57P05"

  case ioError = "58030"
  case undefinedFile = "58P01"

  case raiseException = "P0001"
  case noDataFound = "P0002"
  case tooManyRows = "P0003"
  case assertFailure = "P0004"

  case internalError = "XX000"
  case dataCorrupted = "XX001"
}

extension EngineError {
  package init(
    _ state: SQLState, _ category: Category, _ message: String, at span: SourceSpan? = nil,
    hint: String? = nil, detail: String? = nil
  ) {
    self.init(state.rawValue, category, message, at: span, hint: hint, detail: detail)
  }

  /// Nil for any other code, such as one that a PL/pgSQL function made up.
  package var sqlState: SQLState? { SQLState(rawValue: code) }
}
