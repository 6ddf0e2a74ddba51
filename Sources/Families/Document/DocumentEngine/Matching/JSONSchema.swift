import EngineAPI
import UnicodeText

/// A parsed `$jsonSchema`, used in filters and collection validators.
///
/// **Source:** JSON Schema, draft 4, with MongoDB's `bsonType`; MongoDB 7.0 manual, "$jsonSchema".
final class JSONSchema {
  private let types: Set<BSONType>?
  private let properties: [(name: String, schema: JSONSchema)]
  private let patternProperties: [(pattern: Pattern, schema: JSONSchema)]
  private let required: [String]
  private let allowsAdditionalProperties: Bool
  private let additionalProperties: JSONSchema?
  private let dependencies: [(name: String, fields: [String], schema: JSONSchema?)]
  private let items: JSONSchema?
  private let itemList: [JSONSchema]?
  private let allowsAdditionalItems: Bool
  private let additionalItems: JSONSchema?
  private let bounds: [Bound]
  private let values: [BSONValue]?
  private let pattern: Pattern?
  private let multipleOf: BSONNumber?
  private let isUnique: Bool
  private let all: [JSONSchema]
  private let any: [JSONSchema]
  private let one: [JSONSchema]
  private let not: JSONSchema?

  /// A minimum or maximum for a number, a string length, or a count of items or properties.
  struct Bound {
    enum Kind { case minimum, maximum, length, items, properties }

    var kind: Kind
    var isMaximum: Bool
    var isExclusive: Bool
    var value: BSONValue
  }

  /// - Throws: `FailedToParse` or `TypeMismatch` for an invalid schema.
  convenience init(_ document: BSONDocument, _ context: CommandContext, depth: Int = 0)
    throws(EngineError)
  {
    guard depth < BSONChecker.depthMax else {
      throw .server(.overflow, "$jsonSchema is nested too deeply")
    }
    try self.init(SchemaParts(document, context, depth: depth))
  }

  private init(_ parts: SchemaParts) {
    (types, properties, patternProperties) = (parts.types, parts.properties, parts.patterns)
    (required, dependencies) = (parts.required, parts.dependencies)
    (allowsAdditionalProperties, additionalProperties) = parts.additionalProperties
    (items, itemList) = (parts.items, parts.itemList)
    (allowsAdditionalItems, additionalItems) = parts.additionalItems
    (bounds, values, pattern) = (parts.bounds, parts.values, parts.pattern)
    (multipleOf, isUnique) = (parts.multipleOf, parts.isUnique)
    (all, any, one, not) = (parts.all, parts.any, parts.one, parts.not)
  }

  // MARK: - Validation

  func accepts(_ document: UnsafeRawPointer) throws(EngineError) -> Bool {
    try validationError(BSONView(.document, document)) == nil
  }

  /// Describes the first rule that a value violates, or returns nil if the value is valid.
  func validationError(_ view: BSONView, at path: String = "") throws(EngineError) -> String? {
    let location = path.isEmpty ? "the document" : "'\(path)'"
    if let types, !types.contains(view.type) {
      return "\(location) is of type \(view.type.name), not "
        + types.map(\.name).sorted().joined(separator: " or ")
    }
    if let values, !values.contains(where: { BSONOrder.compare($0, view.value) == 0 }) {
      return "\(location) is not one of the values in 'enum'"
    }
    if let broken = boundError(view, location) { return broken }
    if view.type == .string, let pattern, try !pattern.matches(view.utf8) {
      return "\(location) does not match '\(pattern.source)'"
    }
    if let multipleOf, view.type.isNumber, !Self.isMultiple(view.value, of: multipleOf.value) {
      return "\(location) is not a multiple of \(ExtendedJSONWriter.text(of: multipleOf.value))"
    }
    if view.type == .document, let broken = try fieldError(view, path) { return broken }
    if view.type == .array, let broken = try itemError(view, path) { return broken }
    for schema in all {
      if let broken = try schema.validationError(view, at: path) { return broken }
    }
    func fittingCount(_ schemas: [JSONSchema]) throws(EngineError) -> Int {
      var count = 0
      for schema in schemas where try schema.validationError(view) == nil { count += 1 }
      return count
    }
    if !any.isEmpty, try fittingCount(any) == 0 {
      return "\(location) matches no schema in 'anyOf'"
    }
    if !one.isEmpty, try fittingCount(one) != 1 {
      return "\(location) does not match exactly one schema in 'oneOf'"
    }
    if let not, try not.validationError(view) == nil {
      return "\(location) matches the schema in 'not'"
    }
    return nil
  }

  private static func isMultiple(_ value: BSONValue, of unit: BSONValue) -> Bool {
    let rest = try? ExpressionLibrary.remainder(value, unit)
    return rest?.double == 0
  }

  private func boundError(_ view: BSONView, _ location: String) -> String? {
    for bound in bounds {
      let found: BSONValue
      switch bound.kind {
      case .minimum, .maximum:
        guard view.type.isNumber else { continue }
        found = view.value
      case .length:
        guard view.type == .string else { continue }
        found = .integer(view.string.unicodeScalars.count)
      case .items, .properties:
        guard view.type == (bound.kind == .items ? .array : .document) else { continue }
        found = .integer(BSONDocument(copying: view.start).count)
      }
      let order = BSONOrder.compare(found, bound.value) * (bound.isMaximum ? -1 : 1)
      if order < 0 || order == 0 && bound.isExclusive {
        let limit = ExtendedJSONWriter.text(of: bound.value)
        return "\(location) is beyond its \(bound.isMaximum ? "maximum" : "minimum") of \(limit)"
      }
    }
    return nil
  }

  private func fieldError(_ view: BSONView, _ path: String) throws(EngineError) -> String? {
    var names: Set<ExactText> = []
    var elements = view.elements
    while let element = elements.next() {
      let name = element.name
      names.insert(ExactText(name))
      let inner = path.isEmpty ? name : path + "." + name
      var isKnown = false
      if let property = properties.first(where: { ExactText($0.name) == ExactText(name) }) {
        isKnown = true
        if let broken = try property.schema.validationError(element.view, at: inner) {
          return broken
        }
      }
      for (pattern, schema) in patternProperties where try pattern.matches(element.nameBytes) {
        isKnown = true
        if let broken = try schema.validationError(element.view, at: inner) { return broken }
      }
      if isKnown { continue }
      if !allowsAdditionalProperties {
        return "'\(inner)' is not allowed by 'additionalProperties'"
      }
      if let broken = try additionalProperties?.validationError(element.view, at: inner) {
        return broken
      }
    }
    if let missing = required.first(where: { !names.contains(ExactText($0)) }) {
      return "'\(path.isEmpty ? missing : path + "." + missing)' is missing"
    }
    for (name, fields, schema) in dependencies where names.contains(ExactText(name)) {
      if let missing = fields.first(where: { !names.contains(ExactText($0)) }) {
        return "'\(name)' requires the field '\(missing)'"
      }
      if let broken = try schema?.validationError(view, at: path) { return broken }
    }
    return nil
  }

  private func itemError(_ view: BSONView, _ path: String) throws(EngineError) -> String? {
    var elements = view.elements
    var index = 0
    var seen = ValueSet()
    while let element = elements.next() {
      let inner = "\(path).\(index)"
      if isUnique, !seen.insert(element.view.value) {
        return "'\(inner)' is a duplicate, which 'uniqueItems' forbids"
      }
      if let broken = try items?.validationError(element.view, at: inner) { return broken }
      if let itemList {
        if index < itemList.count {
          if let broken = try itemList[index].validationError(element.view, at: inner) {
            return broken
          }
        } else if !allowsAdditionalItems {
          return "'\(inner)' is not allowed by 'additionalItems'"
        } else if let broken = try additionalItems?.validationError(element.view, at: inner) {
          return broken
        }
      }
      index += 1
    }
    return nil
  }
}
