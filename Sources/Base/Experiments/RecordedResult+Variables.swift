import EngineAPI

extension RecordedResult {
  /// Variables by name. A NULL has no value.
  package typealias NamedValues = [(name: String, value: VariableValue?)]

  /// The variables that `\gset` sets: one for each column or field, or else the prefix itself.
  /// - Returns: nil if the statement has failed or found nothing.
  package func namedValues(prefix: String, in family: Family) throws(EngineError) -> NamedValues? {
    try values(family.outcomeSupport, hasName: !prefix.isEmpty)?.map { name, found in
      var value = found
      value?.family = family.name
      return (prefix + name, value)
    }
  }

  private func values(_ support: OutcomeSupport, hasName: Bool) throws(EngineError) -> NamedValues?
  {
    func variable(_ value: Value) -> VariableValue? {
      support.variable(value) ?? RecordedValue(value).scalars.first.map { VariableValue($0) }
    }
    func fields(of document: Value) -> NamedValues? {
      switch document {
      case .encoded(let encoded): fields(of: encoded.document.decoded)
      case .document(let fields): fields.map { ($0.name, variable($0.value)) }
      default: nil
      }
    }
    switch makeOutcome?() {
    case nil, .value(.null)?: return nil
    case .rows(let source)?:
      guard value.rows.count <= 1 else { throw Self.error("more than one row returned for \\gset") }
      return try Self.cells(of: source)
    case .response(let response)?:
      guard response.status < 400, let json = try? JSON(parsing: response.body) else { return nil }
      return Self.fields(of: json)
    case .value(let single)?:
      if let found = fields(of: single) { return found }
      if hasName { return [("", variable(single))] }
    case .documents(let source)?:
      guard value.rows.count <= 1 else {
        throw Self.error("more than one document returned for \\gset")
      }
      return try source.nextBatch()?.first.flatMap(fields)
    case .reply(.bulk(let bytes))? where String(validating: bytes, as: UTF8.self) == nil:
      throw Self.error("a variable holds text, but the value is not UTF-8")
    case .reply(.map)?: return value.rows.isEmpty ? nil : Self.pairs(in: value)
    case .records(let records)? where records.count == 1 && value.scalars.count > 1:
      return Self.pairs(in: value.rows[0].rows[0])
    default:
      guard hasName, value.scalars.count <= 1 else { break }
      return value.scalars.first.map { [("", VariableValue($0))] }
    }
    throw Self.error(
      "\\gset needs one row or document, or a single value and a name for it, as in `\\gset n`")
  }

  private static func error(_ message: String) -> EngineError {
    EngineError("usage", .usage, message)
  }

  private static func cells(of source: any RowSource) throws(EngineError) -> NamedValues? {
    guard let batch = try source.nextBatch(), batch.rowCount > 0 else { return nil }
    return source.columns.enumerated().map { index, column in
      (column.name, batch.cell(row: 0, column: index).map { value(of: $0, in: column) })
    }
  }

  private static func value(of cell: ArraySlice<UInt8>, in column: Column) -> VariableValue {
    let shown = RecordedValue(bytes: cell).scalars.joined()
    guard column.holdsLiterals || column.kind == .quoted || column.shape != nil,
      let json = try? JSON(parsing: column.holdsLiterals ? PlainRows.json(of: cell) : Array(cell))
    else { return VariableValue(shown) }
    guard column.holdsLiterals else {
      return VariableValue(json.stringValue ?? shown, literal: column.shape?.text(of: json))
    }
    return VariableValue(
      json.stringValue ?? json.serialized(spaced: true),
      literal: column.constructor.map { "\($0)(\(shown))" } ?? shown,
      isOpaque: column.constructor != nil)
  }

  /// A recorded map has its names and values in turn. Arrays and maps in it are left out.
  private static func pairs(in map: RecordedValue) -> NamedValues {
    stride(from: 1, to: map.rows.count, by: 2).compactMap { index in
      guard case .scalar(let name?) = map.rows[index - 1], case .scalar(let text) = map.rows[index]
      else { return nil }
      return (name, text.map { VariableValue($0) })
    }
  }

  /// The outer fields come last, so that they replace nested ones with the same name.
  private static func fields(of json: JSON) -> NamedValues {
    guard case .object(let members) = json else { return [] }
    return members.flatMap { fields(of: $0.value) }
      + members.map { ($0.name, VariableValue($0.value.stringValue ?? $0.value.serialized())) }
  }
}
