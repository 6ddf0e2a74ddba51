import EngineAPI
import SQLSyntax

/// Encoding of functions and procedures. A quoted body is stored as text, any other as its
/// statements.
extension ObjectCodec {
  static func append(_ routine: Routine, to bytes: inout [UInt8]) {
    bytes.append(number: routine.id)
    bytes.append(number: routine.schema)
    bytes.append(text: routine.name)
    bytes.append(flag: routine.kind == .procedure)
    bytes.append(list: routine.parameters) { append($1, to: &$0) }
    TypeCodec.append(routine.result, to: &bytes)
    bytes.append(flag: routine.returnsSet)
    bytes.append(text: routine.language.rawValue)
    bytes.append(text: routine.source)
    switch routine.body {
    case .statements(let statements):
      let texts = routine.source.isEmpty ? statements.compactMap { Deparser.text($0) } : []
      bytes.append(list: texts) { $0.append(text: $1) }
    // These bodies store no statements; the decoder rebuilds them from the source text.
    case .plpgsql, .builtin, .aggregate, .invalid:
      bytes.append(list: [String]()) { $0.append(text: $1) }
    }
    bytes.append(flag: routine.isStrict)
    switch routine.volatility {
    case .immutable: bytes.append(0)
    case .stable: bytes.append(1)
    case .volatile: bytes.append(2)
    }
    bytes.append(flag: routine.isSecurityDefiner)
    bytes.append(flag: routine.isLeakproof)
    bytes.append(list: routine.settings) { append($1, to: &$0) }
    bytes.append(optional: routine.comment) { $0.append(text: $1) }
    bytes.append(list: routine.referencedObjects.sorted()) { $0.append(number: $1) }
    if case .aggregate(let aggregate) = routine.body { append(aggregate, to: &bytes) }
    appendOptionalFields(of: routine, to: &bytes)
  }

  /// Each optional field has its own tag and is written only if set, so older records decode
  /// unchanged.
  private static func appendOptionalFields(of routine: Routine, to bytes: inout [UInt8]) {
    let texts: [(tag: UInt8, text: String?)] = [
      (1, routine.cost.map { "\($0)" }), (2, routine.rows.map { "\($0)" }),
      (3, routine.parallel == .unsafe ? nil : routine.parallel.rawValue),
    ]
    for case (let tag, let text?) in texts {
      bytes.append(tag)
      bytes.append(text: text)
    }
    if routine.isReturnBody { bytes.append(4) }
    if !routine.dependencies.isEmpty {
      bytes.append(8)
      append(routine.dependencies, to: &bytes)
    }
    guard case .aggregate(let aggregate) = routine.body else { return }
    for (option, name) in aggregate.helpers.sorted(by: { $0.key < $1.key }) {
      bytes.append(5)
      bytes.append(text: option)
      append(name, to: &bytes)
    }
    for (option, text) in aggregate.hints.sorted(by: { $0.key < $1.key }) {
      bytes.append(7)
      bytes.append(text: option)
      bytes.append(text: text)
    }
    guard let moving = aggregate.moving else { return }
    bytes.append(6)
    TypeCodec.append(moving.type, to: &bytes)
    bytes.append(optional: moving.initial) { $0.append(text: $1) }
  }

  private static func append(_ aggregate: UserAggregate, to bytes: inout [UInt8]) {
    TypeCodec.append(aggregate.stateType, to: &bytes)
    bytes.append(optional: aggregate.initial) { $0.append(text: $1) }
    append(aggregate.transition, to: &bytes)
    bytes.append(optional: aggregate.final) { append($1, to: &$0) }
  }

  private static func append(_ name: QualifiedName, to bytes: inout [UInt8]) {
    bytes.append(optional: name.schema?.text) { $0.append(text: $1) }
    bytes.append(text: name.name.text)
  }

  private static func append(_ parameter: Routine.Parameter, to bytes: inout [UInt8]) {
    bytes.append(text: parameter.name)
    switch parameter.mode {
    case .input: bytes.append(0)
    case .output: bytes.append(1)
    case .inputOutput: bytes.append(2)
    case .variadic: bytes.append(3)
    case .table: bytes.append(4)
    }
    TypeCodec.append(parameter.type, to: &bytes)
    bytes.append(optional: parameter.defaultValue) { $0.append(text: Deparser.text($1)) }
  }

  /// Encodes a routine's SET clause. Only the form that names a setting can occur in a routine.
  private static func append(_ statement: SetStatement, to bytes: inout [UInt8]) {
    switch statement.target {
    case .variable(let name, let values):
      bytes.append(0)
      bytes.append(text: name.text)
      bytes.append(list: values) { bytes, value in
        switch value {
        case .word(let text):
          bytes.append(0)
          bytes.append(text: text)
        case .string(let text), .interval(let text, _):
          bytes.append(1)
          bytes.append(text: text)
        case .number(let text):
          bytes.append(2)
          bytes.append(text: text)
        }
      }
    case .fromCurrent(let name):
      bytes.append(1)
      bytes.append(text: name.text)
    case .transaction, .snapshot, .characteristics, .sessionAuthorization: bytes.append(2)
    }
  }
}
