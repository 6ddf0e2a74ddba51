import EngineAPI

/// The fields of an error or notice that only drivers receive, such as the violated constraint.
///
/// A notice is a text, and so is each of the notices that an error carries. The fields are appended
/// to such a text, each as a zero byte, its letter and its value. No SQL text contains a zero byte.
/// An error keeps its own fields in a last notice that has no text.
///
/// **Source:** PostgreSQL 15, manual, "Error and Notice Message Fields".
package struct DiagnosticFields: ExpressibleByDictionaryLiteral {
  /// The raw value is the field's letter in the protocol. Fields are sent in this order.
  package enum Field: String, CaseIterable {
    case code = "C"
    case message = "M"
    case detail = "D"
    case hint = "H"
    case position = "P"
    case context = "W"
    case internalPosition = "p"
    case internalQuery = "q"
    case schema = "s"
    case table = "t"
    case column = "c"
    case dataType = "d"
    case constraint = "n"
    /// The location in Loupe's source code.
    case file = "F"
    case line = "L"
    /// The function of PostgreSQL that reports the condition. Drivers use it to tell apart
    /// conditions that share an SQLSTATE.
    case routine = "R"
  }

  private var values: [Field: String] = [:]

  package init(dictionaryLiteral elements: (Field, String?)...) {
    for (field, value) in elements { values[field] = value }
  }

  /// Reads the fields that follow the text of a notice.
  package init(of notice: String) {
    for part in notice.utf8.split(separator: 0, omittingEmptySubsequences: false).dropFirst() {
      guard let field = Field(rawValue: String(decoding: part.prefix(1), as: UTF8.self)) else {
        continue
      }
      values[field] = String(decoding: part.dropFirst(), as: UTF8.self)
    }
  }

  package subscript(field: Field) -> String? {
    get { values[field] }
    set { values[field] = newValue }
  }

  /// The fields that are set, in the protocol's order.
  package var sorted: [(field: Field, value: String)] {
    Field.allCases.compactMap { field in values[field].map { (field, $0) } }
  }

  /// The text to append to a notice.
  var suffix: String { sorted.map { "\0\($0.field.rawValue)\($0.value)" }.joined() }
}

extension EngineError {
  package var fields: DiagnosticFields {
    get { hasFields ? DiagnosticFields(of: notices[notices.count - 1]) : [:] }
    set {
      let suffix = newValue.suffix
      notices = precedingNotices + (suffix.isEmpty ? [] : [suffix])
    }
  }

  /// The notices that the statement raised before it failed.
  package var precedingNotices: [String] { hasFields ? notices.dropLast() : notices }

  private var hasFields: Bool { notices.last?.utf8.first == 0 }

  /// The error with more fields.
  package func with(_ added: DiagnosticFields) -> EngineError {
    var (error, fields) = (self, fields)
    for (field, value) in added.sorted { fields[field] = value }
    error.fields = fields
    return error
  }

  /// The error with the schema and name of the table that it is about.
  func about(
    _ table: Relation, in session: SQLSession, column: String? = nil, constraint: String? = nil
  ) -> EngineError {
    with([
      .schema: session.catalog.schemaName(table.schema), .table: table.name, .column: column,
      .constraint: constraint,
    ])
  }

  /// The error with the schema and name of the domain that it is about.
  func about(_ domain: UserType, in session: SQLSession, constraint: String? = nil) -> EngineError {
    with([
      .schema: session.catalog.schemaName(domain.schema), .dataType: domain.name,
      .constraint: constraint,
    ])
  }

  /// Turns the error's position into a position in a query that a routine runs.
  /// - Parameter prefixSizeBytes: of the text that was put before the query to parse it.
  func inInternalQuery(_ query: String, prefixSizeBytes: Int = 0) -> EngineError {
    guard let span, span.start >= prefixSizeBytes else { return withoutPlace }
    let before = query.utf8.prefix(span.start - prefixSizeBytes)
    let position = String(decoding: before, as: UTF8.self).unicodeScalars.count + 1
    return withoutPlace.with([.internalQuery: query, .internalPosition: "\(position)"])
  }
}

extension SQLSession {
  /// Whether the client is a driver, and not the prompt or a script.
  var isDriver: Bool { settings.values[SettingNames.client] != nil }

  /// An error as it leaves the engine: with its context, and with its fields only for a driver.
  func reported(_ error: EngineError, after notices: [String] = []) -> EngineError {
    var failure = routines.placed(error)
    failure.notices = notices
    if isDriver { failure.fields = error.fields }
    return failure
  }
}
