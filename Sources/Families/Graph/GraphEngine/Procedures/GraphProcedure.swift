import EngineAPI

/// A procedure invoked by CALL. It takes argument values and produces rows.
struct GraphProcedure: Sendable {
  typealias Emit = ([GraphValue]) throws(EngineError) -> Bool
  typealias Column = (name: String, type: ValueType)

  var name: String
  /// A one-line description.
  var summary: String
  var parameters: [Parameter] = []
  var columns: [Column]
  var isWriting = false
  /// False for a procedure that reads only files and its arguments.
  var readsGraph = true
  /// Gets one argument for each parameter, as ``arguments(from:)`` returns them.
  var run: @Sendable ([GraphValue], Frame, Emit) throws(EngineError) -> Void

  /// All procedures, keyed by name.
  static let all: [String: GraphProcedure] = {
    let lists = [
      catalogProcedures, metadataProcedures, indexProcedures, algorithmProcedures,
      creatingProcedures, runningProcedures, pathProcedures, fileProcedures, virtualProcedures,
      refactoringProcedures, projectionProcedures,
    ]
    return Dictionary(lists.joined().map { ($0.name, $0) }) { first, _ in first }
  }()

  var requiredCount: Int { parameters.lastIndex { $0.defaultValue == nil }.map { $0 + 1 } ?? 0 }

  /// Checks the argument types and substitutes defaults for omitted and null arguments.
  func arguments(from given: [GraphValue]) throws(EngineError) -> [GraphValue] {
    try parameters.enumerated().map { (index, parameter) throws(EngineError) in
      let value = index < given.count ? given[index] : .null
      if value.isNull, let fallback = parameter.defaultValue { return fallback }
      guard parameter.accepts(value) else {
        throw .type(
          "Type mismatch: expected \(parameter.type.name) but was \(value.typeName) for the "
            + "argument `\(parameter.name)` of \(name)")
      }
      return value
    }
  }

  /// `db.awaitIndex(indexName :: STRING, timeOutSeconds = 300 :: INTEGER)`
  var signature: String {
    let inputs = parameters.map { parameter in
      parameter.name + (parameter.defaultValue.map { " = " + ValueText.text(of: $0) } ?? "")
        + " :: " + parameter.type.signatureName
    }
    let outputs = columns.map { "\($0.name) :: \($0.type.signatureName)" }
    return "\(name)(\(inputs.joined(separator: ", ")))"
      + (outputs.isEmpty ? "" : " :: (\(outputs.joined(separator: ", ")))")
  }
}

extension GraphProcedure {
  /// One input of a procedure.
  struct Parameter: Sendable {
    var name: String
    var type: ValueType
    /// Nil if the argument is required.
    var defaultValue: GraphValue?

    init(_ name: String, _ type: ValueType, or defaultValue: GraphValue? = nil) {
      (self.name, self.type, self.defaultValue) = (name, type, defaultValue)
    }

    static func any(_ name: String) -> Parameter { Parameter(name, .any) }
    static func text(_ name: String) -> Parameter { Parameter(name, .text) }
    static func list(_ name: String) -> Parameter { Parameter(name, .list) }
    static func node(_ name: String) -> Parameter { Parameter(name, .node) }
    static func map(_ name: String) -> Parameter { Parameter(name, .map, or: .map([:])) }

    fileprivate func accepts(_ value: GraphValue) -> Bool {
      switch (type, value) {
      case (.text, .null), (.integer, .null): false
      case (.any, _), (_, .null), (.boolean, .boolean), (.integer, .integer), (.text, .text),
        (.list, .list), (.list, .bytes), (.map, .map), (.node, .node),
        (.relationship, .relationship):
        true
      // Neo4j converts an entity to the map of its properties.
      case (.map, .node), (.map, .relationship): name.lowercased().hasSuffix("props")
      default: false
      }
    }
  }
}

extension ValueType {
  /// The type's name as shown in signatures.
  var signatureName: String { self == .temporal ? "ANY" : name.uppercased() }
}
