import SQLSyntax

/// Printing of function, procedure and aggregate definitions.
extension DefinitionPrinter {
  func functionDefinition(of routine: Routine) -> String {
    if case .aggregate(let aggregate) = routine.body {
      return aggregateDefinition(of: routine, aggregate)
    }
    let word = routine.kind.displayName
    var text =
      "CREATE OR REPLACE \(word.uppercased()) "
      + "\(qualifiedName(.routine(routine)))(\(argumentsText(of: routine)))\n"
    if routine.kind != .procedure { text += " RETURNS \(resultText(of: routine))\n" }
    text += " LANGUAGE \(routine.language.rawValue)\n"
    let attributes = attributes(of: routine)
    if !attributes.isEmpty { text += " " + attributes.joined(separator: " ") + "\n" }
    for (name, values) in routine.configuration {
      let items = Routine.quotesEachValue(name) ? values : [values.joined(separator: ", ")]
      text += " SET \(Deparser.quoted(name)) TO "
      text += items.map { Deparser.literal($0) }.joined(separator: ", ") + "\n"
    }
    if let body = sqlBody(of: routine) { return text + body + "\n" }
    var tag = "$" + word
    while routine.source.contains(tag) { tag += "x" }
    return text + "AS \(tag)$\(routine.source)\(tag)$\n"
  }

  private func attributes(of routine: Routine) -> [String] {
    func number(_ value: Double) -> String {
      Int(exactly: value).map { "\($0)" } ?? "\(Float(value))"
    }
    var words: [String] = []
    switch routine.volatility {
    case .immutable: words.append("IMMUTABLE")
    case .stable: words.append("STABLE")
    case .volatile: break
    }
    if routine.parallel != .unsafe {
      words.append("PARALLEL " + routine.parallel.rawValue.uppercased())
    }
    if routine.isStrict { words.append("STRICT") }
    if routine.isSecurityDefiner { words.append("SECURITY DEFINER") }
    if routine.isLeakproof { words.append("LEAKPROOF") }
    if let cost = routine.cost, cost != 100 { words.append("COST " + number(cost)) }
    if let rows = routine.rows, rows != 1000 { words.append("ROWS " + number(rows)) }
    return words
  }

  /// The parameter list of CREATE FUNCTION, or without the defaults that of ALTER FUNCTION.
  func argumentsText(of routine: Routine, withDefaults: Bool = true) -> String {
    routine.parameters.filter { $0.mode != .table }.map { parameter in
      var text: String =
        switch parameter.mode {
        case .input, .table: routine.kind == .procedure ? "IN " : ""
        case .output: "OUT "
        case .inputOutput: "INOUT "
        case .variadic: "VARIADIC "
        }
      if !parameter.name.isEmpty { text += Deparser.quoted(parameter.name) + " " }
      text += typeText(parameter.type)
      if withDefaults, let value = defaultText(of: parameter, in: routine) {
        text += " DEFAULT " + value
      }
      return text
    }.joined(separator: ", ")
  }

  private func typeText(_ type: SQLType) -> String {
    TypeNames.display(SQLType(type.id), session.access)
  }

  /// The text that follows RETURNS.
  func resultText(of routine: Routine) -> String {
    let columns = routine.parameters.filter { $0.mode == .table }
    guard columns.isEmpty else {
      let parts = columns.map {
        "\(Deparser.quoted($0.name)) \(typeText($0.type))"
      }
      return "TABLE(\(parts.joined(separator: ", ")))"
    }
    return (routine.returnsSet ? "SETOF " : "") + typeText(routine.result)
  }

  private func aggregateDefinition(of routine: Routine, _ aggregate: UserAggregate) -> String {
    var settings = [
      "SFUNC = \(Deparser.text(aggregate.transition))",
      "STYPE = \(typeText(aggregate.stateType))",
    ]
    if let final = aggregate.final { settings.append("FINALFUNC = \(Deparser.text(final))") }
    if let initial = aggregate.initial {
      settings.append("INITCOND = \(Deparser.literal(initial))")
    }
    for (option, name) in aggregate.helpers.sorted(by: { $0.key < $1.key }) {
      settings.append("\(option.uppercased()) = \(Deparser.text(name))")
    }
    for (option, text) in aggregate.hints.sorted(by: { $0.key < $1.key }) {
      settings.append("\(option.uppercased()) = \(text)")
    }
    if let moving = aggregate.moving {
      settings.append("MSTYPE = \(typeText(moving.type))")
      if let initial = moving.initial {
        settings.append("MINITCOND = " + Deparser.literal(initial))
      }
    }
    if routine.parallel != .unsafe { settings.append("PARALLEL = " + routine.parallel.rawValue) }
    return "CREATE AGGREGATE \(qualifiedName(.routine(routine)))"
      + "(\(routine.parameters.isEmpty ? "*" : argumentsText(of: routine))) (\n    "
      + settings.joined(separator: ",\n    ") + "\n)"
  }
}

extension Routine {
  /// The settings of its SET clauses, each with its values.
  var configuration: [(name: String, values: [String])] {
    settings.compactMap { setting in
      guard case .variable(let name, let values) = setting.target, !values.isEmpty else {
        return nil
      }
      let spelled = ["TimeZone", "DateStyle", "IntervalStyle"].first {
        $0.lowercased() == name.text.lowercased()
      }
      return (spelled ?? name.text, values.map(\.text))
    }
  }

  /// Whether a setting is a list of identifiers.
  static func quotesEachValue(_ setting: String) -> Bool {
    ["search_path", "temp_tablespaces"].contains(setting)
  }
}
