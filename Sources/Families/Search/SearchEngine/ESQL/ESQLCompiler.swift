import EngineAPI
import RegularExpressions

/// A compiled expression, with its column references resolved.
struct ESQLExpression {
  let type: ESQLType
  let value: ([ESQLValue]) throws(SearchError) -> ESQLValue
}

/// Compiles expressions by resolving their columns and functions.
struct ESQLCompiler {
  let columns: [ESQLTable.Column]
  let context: ESQLContext
  let lexer: ESQLLexer

  /// A verification error: the query parses but is not valid.
  static func verificationError(_ reason: String, at offset: Int, _ lexer: ESQLLexer) -> SearchError
  {
    SearchError(
      "verification_exception", "Found 1 problem\n\(lexer.position(of: offset)): \(reason)")
  }

  func verificationError(_ reason: String, at offset: Int) -> SearchError {
    Self.verificationError(reason, at: offset, lexer)
  }

  func index(of name: String, at offset: Int) throws(SearchError) -> Int {
    if let index = columns.firstIndex(where: { $0.name == name }) { return index }
    let nearest = NearestName.find(name, among: columns.map(\.name))
    throw verificationError(
      "Unknown column [\(name)]" + (nearest.map { ", did you mean [\($0)]?" } ?? ""), at: offset)
  }

  /// - Parameter isConverted: whether the node is the argument of a conversion function.
  func compile(_ node: ESQLNode, isConverted: Bool = false) throws(SearchError) -> ESQLExpression {
    switch node.kind {
    case .literal(let value, let type): return ESQLExpression(type: type) { _ in value }
    case .column(let name):
      let index = try index(of: name, at: node.range.lowerBound)
      guard isConverted || columns[index].type != .unsupported else {
        throw verificationError(
          "Cannot use field [\(name)] due to ambiguities being mapped as incompatible types; "
            + "convert it with a function such as TO_STRING", at: node.range.lowerBound)
      }
      return ESQLExpression(type: columns[index].type) { $0[index] }
    case .all: throw verificationError("[*] stands in [COUNT] only", at: node.range.lowerBound)
    case .call(let name, let arguments): return try call(name, arguments, node.range.lowerBound)
    }
  }

  private func call(_ name: String, _ nodes: [ESQLNode], _ offset: Int) throws(SearchError)
    -> ESQLExpression
  {
    if ESQLAggregate.names.contains(name) {
      throw verificationError(
        "aggregate function [\(name)] not allowed outside STATS command", at: offset)
    }
    if ["match", "match_phrase", "qstr", "kql"].contains(name) {
      throw verificationError(
        "[\(name.uppercased())] function can only be used in a WHERE directly after FROM",
        at: offset)
    }
    guard let function = ESQLFunction.all[name] else {
      let nearest = NearestName.find(name, among: ESQLFunction.all.keys.sorted())
      throw verificationError(
        "Unknown function [\(name)]" + (nearest.map { ", did you mean [\($0)]?" } ?? ""),
        at: offset)
    }
    guard nodes.count >= function.arity.least, nodes.count <= function.arity.most else {
      throw verificationError(
        "error building [\(name)]: function expects \(function.arity.least)"
          + (function.arity.most > function.arity.least ? " or more" : "") + " arguments",
        at: offset)
    }
    let arguments = try nodes.map { (node) throws(SearchError) in
      try compile(node, isConverted: ESQLFunction.conversions[name] != nil)
    }
    let types = arguments.map(\.type)
    try check(name, nodes, types, offset)
    let context = context
    let type = function.type(types)
    let takesLists = ESQLFunction.takesLists(name)
    return ESQLExpression(type: type) { (row) throws(SearchError) in
      var values: [ESQLValue] = []
      for argument in arguments {
        let value = try argument.value(row)
        if function.isStrict, value.isNull { return .null }
        if value.isList, !takesLists { return .null }
        values.append(value)
      }
      let result = try function.body(values, context)
      if type == .double, case .int(let number) = result { return .double(Double(number)) }
      // An integer overflow yields null, as it does for longs.
      if type == .integer, case .int(let number) = result, Int32(exactly: number) == nil {
        return .null
      }
      return result
    }
  }

  /// - Throws: if the operator does not support the operand types.
  private func check(_ name: String, _ nodes: [ESQLNode], _ types: [ESQLType], _ offset: Int)
    throws(SearchError)
  {
    switch name {
    case "+", "-", "*", "/", "%":
      if let index = types.firstIndex(where: { $0.isText || $0 == .boolean }) {
        throw verificationError(
          "\(index == 0 ? "first" : "second") argument of [\(name)], "
            + "[\(lexer.string(nodes[index].range))], must be [date_nanos, datetime or numeric], "
            + "found value of type [\(types[index].rawValue)]", at: offset)
      }
      guard types.contains(.date), !types.contains(.span), !types.contains(.null) else { return }
      throw verificationError(
        "[\(name)] has arguments with incompatible types [\(types[0].rawValue)] and "
          + "[\(types[1].rawValue)]", at: offset)
    case "==", "!=", "<", ">", "<=", ">=", "in":
      guard let other = types.dropFirst().first(where: { !types[0].isComparable(with: $0) }) else {
        return
      }
      let text = lexer.string(offset..<(nodes.last?.range.upperBound ?? offset))
      throw verificationError(
        "first argument of [\(text)] is [\(types[0].groupName)] so second argument must also be "
          + "[\(types[0].groupName)] but was [\(other.rawValue)]", at: offset)
    default: return
    }
  }

  /// The indexes of the columns that match a pattern, in column order.
  func indexes(matching pattern: String, at offset: Int) throws(SearchError) -> [Int] {
    guard pattern.contains("*") else { return [try index(of: pattern, at: offset)] }
    let glob = Glob(pattern)
    let found = columns.indices.filter { glob.matches(columns[$0].name) }
    guard !found.isEmpty || pattern == "*" else {
      throw verificationError("No matches found for pattern [\(pattern)]", at: offset)
    }
    return found
  }
}
