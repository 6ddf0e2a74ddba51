import EngineAPI

/// The fields of an error or notice that only drivers receive, such as the violated constraint.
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
    /// The PostgreSQL function that reports the condition. Drivers use it to distinguish conditions
    /// that share an SQLSTATE.
    case routine = "R"
  }

  /// The values keyed by field letter, as ``EngineError/driverFields`` stores them.
  fileprivate var values: [String: String] = [:]

  package init(dictionaryLiteral elements: (Field, String?)...) {
    for (field, value) in elements { self[field] = value }
  }

  package subscript(field: Field) -> String? {
    get { values[field.rawValue] }
    set { values[field.rawValue] = newValue }
  }

  /// The fields that are set, in the protocol's order.
  package var sorted: [(field: Field, value: String)] {
    Field.allCases.compactMap { field in self[field].map { (field, $0) } }
  }
}

extension EngineError {
  package var fields: DiagnosticFields {
    var fields: DiagnosticFields = [:]
    fields.values = driverFields
    return fields
  }

  /// The error with more fields.
  package func with(_ added: DiagnosticFields) -> EngineError {
    var error = self
    error.driverFields.merge(added.values) { $1 }
    return error
  }

  /// Turns the error's position into a position in a query that a routine runs.
  /// - Parameter prefixSizeBytes: the length of the text that was prepended to parse the query.
  func inInternalQuery(_ query: String, prefixSizeBytes: Int = 0) -> EngineError {
    guard let span, span.start >= prefixSizeBytes else { return withoutPosition }
    let before = query.utf8.prefix(span.start - prefixSizeBytes)
    let position = String(decoding: before, as: UTF8.self).unicodeScalars.count + 1
    return withoutPosition.with([.internalQuery: query, .internalPosition: "\(position)"])
  }
}

extension Notice {
  package var fields: DiagnosticFields {
    var fields: DiagnosticFields = [:]
    fields.values = driverFields
    return fields
  }
}
