import EngineAPI
import SQLSyntax

/// Decoding of functions and procedures.
extension ObjectReader {
  mutating func routine() throws(RecordError) -> Routine {
    var routine = try declaration()
    while !bytes.isAtEnd { try readOptionalField(try bytes.byte(), of: &routine) }
    return routine
  }

  private mutating func readOptionalField(_ tag: UInt8, of routine: inout Routine)
    throws(RecordError)
  {
    switch tag {
    case 1: routine.cost = Double(try bytes.text())
    case 2: routine.rows = Double(try bytes.text())
    case 3: routine.parallel = Routine.Parallel(rawValue: try bytes.text()) ?? .unsafe
    case 4: routine.isReturnBody = true
    case 8: routine.dependencies = try needs()
    default: throw bytes.makeError("unknown part of a function")
    }
  }

  private mutating func declaration() throws(RecordError) -> Routine {
    let id: ObjectID = try bytes.number()
    let schema: ObjectID = try bytes.number()
    let name = try bytes.text()
    let kind: Routine.Kind = try bytes.flag() ? .procedure : .function
    let parameters = try list { (reader) throws(RecordError) in try reader.parameter() }
    let result = try sqlType()
    let returnsSet = try bytes.flag()
    guard let language = Routine.Language(rawValue: try bytes.text()) else {
      throw bytes.makeError("unknown function language")
    }
    let source = try bytes.text()
    var routine = Routine(
      id: id, schema: schema, name: name, kind: kind, parameters: parameters, result: result,
      returnsSet: returnsSet, language: language, body: try body(language, source), source: source)
    routine.isStrict = try bytes.flag()
    routine.volatility = try choice([.immutable, .stable, .volatile])
    routine.isSecurityDefiner = try bytes.flag()
    routine.isLeakproof = try bytes.flag()
    routine.settings = try list { (reader) throws(RecordError) in try reader.setting() }
      .compactMap { $0 }
    routine.comment = try optionalText()
    for _ in 0..<(try bytes.count()) { routine.referencedObjects.insert(try bytes.number()) }
    return routine
  }

  mutating func aggregate() throws(RecordError) -> Routine {
    var found = try declaration()
    found.kind = .aggregate
    var aggregate = UserAggregate(
      stateType: try sqlType(), initial: try optionalText(), transition: try name(),
      final: try optional { (reader) throws(RecordError) in try reader.name() })
    while !bytes.isAtEnd {
      switch try bytes.byte() {
      case 5:
        let option = try bytes.text()
        aggregate.helpers[option] = try name()
      case 6: aggregate.moving = (try sqlType(), try optionalText())
      case 7:
        let option = try bytes.text()
        aggregate.hints[option] = try bytes.text()
      case let tag: try readOptionalField(tag, of: &found)
      }
    }
    found.body = .aggregate(aggregate)
    return found
  }

  private mutating func name() throws(RecordError) -> QualifiedName {
    let schema = try optionalText().map { Identifier($0) }
    return QualifiedName(schema: schema, Identifier(try bytes.text()))
  }

  private mutating func parameter() throws(RecordError) -> Routine.Parameter {
    Routine.Parameter(
      name: try bytes.text(),
      mode: try choice([.input, .output, .inputOutput, .variadic, .table]),
      type: try sqlType(),
      defaultValue: try optional { (reader) throws(RecordError) in try reader.syntax() })
  }

  private mutating func body(_ language: Routine.Language, _ source: String)
    throws(RecordError) -> Routine.Body
  {
    let texts = try bytes.list { (reader) throws(RecordError) in try reader.text() }
    // A placeholder: the caller decodes the rest of an internal routine.
    if language == .internal { return .statements([]) }
    if !source.isEmpty || language == .plpgsql {
      do throws(EngineError) { return try RoutineBuilder.body(language, source) } catch {
        return .invalid(error)
      }
    }
    do throws(EngineError) {
      var statements: [Statement] = []
      for text in texts {
        statements += try SQLText.statements(text, for: session).map(\.statement)
      }
      return .statements(statements)
    } catch { throw bytes.makeError("the body of a function can't be read: \(error.message)") }
  }

  private mutating func setting() throws(RecordError) -> SetStatement? {
    switch try bytes.byte() {
    case 0:
      let name = Identifier(try bytes.text())
      let values = try list { (reader) throws(RecordError) -> SettingValue in
        let kind = try reader.bytes.byte()
        let text = try reader.bytes.text()
        return kind == 0 ? .word(text) : kind == 1 ? .string(text) : .number(text)
      }
      return SetStatement(scope: .unspecified, target: .variable(name, values))
    case 1:
      return SetStatement(
        scope: .unspecified, target: .fromCurrent(Identifier(try bytes.text())))
    default: return nil
    }
  }
}
